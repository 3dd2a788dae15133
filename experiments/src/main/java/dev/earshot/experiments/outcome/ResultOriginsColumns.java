package dev.earshot.experiments.outcome;

import dev.earshot.specs.PidSet;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The stored form of {@link ResultOrigins}, in {@code runs.csv} and in shards. A set is written as in {@code 0-2 5}. */
@NullMarked
public final class ResultOriginsColumns {
    /** The names of the columns. */
    public static final List<String> NAMES = List.of(
            "computed",
            "told",
            "computed_by",
            "told_to",
            "fell_back",
            "overridden",
            "sidelined",
            "sidelined_processes");

    /** The columns that release 0.8.0 stored. Its runs sidelined nobody, as did those of every earlier release. */
    public static final List<String> WITHOUT_SIDELINED = NAMES.subList(0, NAMES.indexOf("sidelined"));

    /** The columns that release 0.7.0 stored. */
    public static final List<String> WITHOUT_OVERRIDES = NAMES.subList(0, NAMES.indexOf("overridden"));

    /** Six digits are more than any group has, and bound the memory that a damaged file can ask for. */
    private static final Pattern RANGE = Pattern.compile("([0-9]{1,6})(?:-([0-9]{1,6}))?");

    private static final List<String> UNCOUNTED = Collections.nCopies(NAMES.size(), "");

    private ResultOriginsColumns() {}

    /** A text for each column. All are empty unless every run was counted. */
    public static List<String> texts(ResultOrigins origins) {
        return origins.isComplete()
                ? List.of(
                        Long.toString(origins.computed()),
                        Long.toString(origins.told()),
                        ranges(origins.computedBy()),
                        ranges(origins.toldTo()),
                        Long.toString(origins.fellBack()),
                        origins.countsOverrides() ? Long.toString(origins.overridden()) : "",
                        Long.toString(origins.sidelined().instances()),
                        ranges(origins.sidelined().members()))
                : UNCOUNTED;
    }

    /**
     * Reads the {@link #texts}, or those {@link #WITHOUT_SIDELINED} or {@link #WITHOUT_OVERRIDES}.
     *
     * @throws NumberFormatException if a text does not fit its column
     */
    public static ResultOrigins parse(List<String> texts) {
        String overridden = textOrEmpty(texts, 5);
        return texts.stream().allMatch(String::isEmpty)
                ? ResultOrigins.UNCOUNTED_RUN
                : new ResultOrigins(
                        count(texts.get(0)),
                        count(texts.get(1)),
                        processes(texts.get(2)),
                        processes(texts.get(3)),
                        count(texts.get(4)),
                        overridden.isEmpty() ? 0 : count(overridden),
                        sidelined(textOrEmpty(texts, 6), textOrEmpty(texts, 7)),
                        overridden.isEmpty() ? 1 : 0,
                        0);
    }

    private static String textOrEmpty(List<String> texts, int column) {
        return column < texts.size() ? texts.get(column) : "";
    }

    private static SidelinedCount sidelined(String instances, String members) {
        return instances.isEmpty() && members.isEmpty()
                ? SidelinedCount.NONE
                : new SidelinedCount(processes(members), count(instances));
    }

    private static long count(String text) {
        long count = Long.parseLong(text);
        if (count < 0) {
            throw new NumberFormatException("'" + text + "' is no number of results");
        }
        return count;
    }

    private static String ranges(PidSet processes) {
        StringJoiner text = new StringJoiner(" ");
        for (int first = 0; first < processes.bound(); first++) {
            if (processes.contains(first) && (first == 0 || !processes.contains(first - 1))) {
                int last = first;
                while (processes.contains(last + 1)) {
                    last++;
                }
                text.add(last == first ? "" + first : first + "-" + last);
            }
        }
        return text.toString();
    }

    private static PidSet processes(String text) {
        BitSet members = new BitSet();
        for (String word : text.isEmpty() ? new String[0] : text.split(" ", -1)) {
            Matcher range = RANGE.matcher(word);
            if (!range.matches()) {
                throw noRange(word);
            }
            int first = Integer.parseInt(range.group(1));
            int last = range.group(2) == null ? first : Integer.parseInt(range.group(2));
            if (last < first) {
                throw noRange(word);
            }
            members.set(first, last + 1);
        }
        return PidSet.ofWords(members.toLongArray());
    }

    private static NumberFormatException noRange(String word) {
        return new NumberFormatException("'" + word + "' is no range of processes");
    }
}
