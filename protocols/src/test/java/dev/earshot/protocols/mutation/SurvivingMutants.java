package dev.earshot.protocols.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Golden;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The file {@code mutants/NAME.txt}: the mutants of one algorithm that are not refuted, each with its reason. */
final class SurvivingMutants {
    private static final String PROVED = "proved   ";
    private static final String VACUOUS = "vacuous  ";
    private static final String UNKNOWN = "unknown  ";
    private static final String BECAUSE = "    because ";

    private final String file;

    /** By mutant, its lines in the file. */
    private final Map<String, String> records = new HashMap<>();

    SurvivingMutants(String algorithm) {
        file = "mutants/" + algorithm + ".txt";
        String mutant = "";
        for (String line : Golden.exists(file) ? Golden.lines(file) : List.<String>of()) {
            if (line.startsWith(PROVED) || line.startsWith(VACUOUS) || line.startsWith(UNKNOWN)) {
                mutant = line.substring(PROVED.length());
                records.put(mutant, line + "\n");
            } else {
                records.computeIfPresent(mutant, (name, lines) -> lines + line + "\n");
            }
        }
    }

    boolean isProved(String mutant) {
        return records.getOrDefault(mutant, "").startsWith(PROVED);
    }

    boolean isUnknown(String mutant) {
        return records.getOrDefault(mutant, "").startsWith(UNKNOWN);
    }

    /** Replaces the record of a mutant in memory. Its reason is retained. */
    void put(String mutant, Fate fate) {
        String reason = records.getOrDefault(mutant, "")
                .lines()
                .filter(line -> line.startsWith(BECAUSE))
                .findFirst()
                .orElse(BECAUSE + "?");
        if (fate instanceof Fate.Proved) {
            records.put(mutant, PROVED + mutant + "\n" + reason + "\n");
        } else if (fate instanceof Fate.Vacuous) {
            records.put(mutant, VACUOUS + mutant + "\n");
        } else if (fate instanceof Fate.Unknown unknown) {
            records.put(mutant, UNKNOWN + mutant + "\n    at " + unknown.obligation() + "\n" + reason + "\n");
        } else {
            records.remove(mutant);
        }
    }

    /** The file has exactly the records of these mutants, and none lacks its reason. */
    void assertSameAsFile(List<Mutant> all) {
        List<String> texts = all.stream()
                .map(mutant -> records.getOrDefault(mutant.name(), ""))
                .toList();
        String text = "%d refuted, %d proved, %d vacuous, %d unknown\n"
                        .formatted(
                                texts.stream().filter(String::isEmpty).count(),
                                count(texts, PROVED),
                                count(texts, VACUOUS),
                                count(texts, UNKNOWN))
                + String.join("", texts);

        Golden.assertSame(file, text);
        assertThat(text).doesNotContain(BECAUSE + "?");
    }

    private static long count(List<String> texts, String fate) {
        return texts.stream().filter(text -> text.startsWith(fate)).count();
    }
}
