package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names of columns and places, compared without regard to case, accents, punctuation and the colours of a terminal. */
final class LabelMatcher {
    private static final int SHOWN = 12;
    private static final Pattern CAMEL_CASE = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern MARKS = Pattern.compile("\\p{M}|\\e\\[[0-9;]*m");
    private static final Pattern PUNCTUATION = Pattern.compile("[^\\p{L}\\p{N}]+");

    private LabelMatcher() {}

    /** The words of the name in lower case, with a space between two. */
    static String key(String name) {
        String plain =
                MARKS.matcher(Normalizer.normalize(name, Normalizer.Form.NFKD)).replaceAll("");
        return PUNCTUATION
                .matcher(plain.toLowerCase(Locale.ROOT))
                .replaceAll(" ")
                .strip();
    }

    /** Like {@link #key}, but {@code rttAvg} counts as two words. */
    static String words(String name) {
        return key(CAMEL_CASE.matcher(name).replaceAll(" "));
    }

    /** The first few, for a message. */
    static String list(List<String> names) {
        return names.stream().limit(SHOWN).map(CellNumberParser::shorten).collect(Collectors.joining(", "))
                + (names.size() > SHOWN ? " and " + (names.size() - SHOWN) + " more" : "");
    }

    /** A number with its noun. */
    static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
