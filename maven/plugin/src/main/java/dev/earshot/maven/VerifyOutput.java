package dev.earshot.maven;

import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.report.ClosingSentence;
import dev.earshot.verifier.report.Reports;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * What {@code earshot verify} printed, divided for a build's log. It decides where a line is logged; only the exit
 * code decides whether the build fails.
 *
 * @param passing the reports on protocols that hold
 * @param failing the reports on the others
 * @param result the sentences on what is proved and the {@code RESULT} line, unless the command ended early
 * @param failures the cause for each protocol that fails, the worst first
 */
@NullMarked
record VerifyOutput(List<String> passing, List<String> failing, List<String> result, List<String> failures) {
    /** The first line of the report on a protocol, which begins with its name. */
    private static final Pattern TITLE = Pattern.compile("(\\S+) {3}[\\d,]+ obligations?, .*");

    /** How a run begins that is printed before the title of its report. */
    private static final String EARLY_RUN = "REFUTED  ";

    /** The first line of a refusal, which is printed before the title too. */
    private static final Pattern REFUSAL = Pattern.compile("\\S+: error: .*");

    static VerifyOutput of(String text) {
        List<String> lines = text.lines().toList();
        int result = Math.max(0, lines.size() - 1);
        int end = result;
        while (end > 0 && lines.get(end - 1).startsWith(Reports.FAILED)) {
            end--;
        }
        List<String> failures = lines.subList(end, result).stream()
                .map(line -> line.substring(Reports.FAILED.length()))
                .toList();
        int firstFailure = end;
        while (end > 0 && isClosingSentence(lines.get(end - 1))) {
            end--;
        }
        List<String> closing = new ArrayList<>(lines.subList(end, firstFailure));
        closing.addAll(lines.subList(result, lines.size()));
        List<String> passing = new ArrayList<>();
        List<String> failing = new ArrayList<>();
        List<String> current = passing;
        for (String line : lines.subList(0, end)) {
            Matcher title = TITLE.matcher(line);
            if (title.matches()) {
                current = isNamed(title.group(1), failures) ? failing : passing;
            } else if (line.startsWith(EARLY_RUN) || REFUSAL.matcher(line).matches()) {
                current = failing;
            }
            current.add(line);
        }
        return new VerifyOutput(passing, failing, closing, failures);
    }

    /** Whether the line of a report warns of a round that can close too early. */
    static boolean isWarning(String line) {
        return line.startsWith(LivenessRequirements.Warning.PREFIX);
    }

    private static boolean isClosingSentence(String line) {
        return line.startsWith(ClosingSentence.PROVED) || line.startsWith(ClosingSentence.REACHED);
    }

    private static boolean isNamed(String protocol, List<String> failures) {
        return failures.stream().anyMatch(line -> line.split("[. :]", 2)[0].equals(protocol));
    }
}
