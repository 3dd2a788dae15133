package dev.earshot.cli.shard;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * The lines of one shard file, written or read in order. Each ends in a checksum of all lines so far, so a line that is
 * torn, changed, lost or moved is noticed.
 */
final class ShardLines {
    static final String FORMAT = "earshot-shard/";

    /**
     * The newest version. Each earlier one lacks what the next lacks, and more:
     *
     * <ul>
     *   <li>6: the window of a run, and the traits of its setting;
     *   <li>5: the length of a run, and the fact {@code rules by default};
     *   <li>4: the excluded stragglers, and the longest gap;
     *   <li>3: the count of overridden instances;
     *   <li>2: the origins of results, and the count of fallbacks;
     *   <li>1: the records {@code rows}, and the metrics after {@code cold}.
     * </ul>
     *
     * <p>A shard that does not name them has the rules {@code 0.5}, the catch-up {@code first}, the timeout {@code
     * backoff(100ms, factor 2, cap 2s)} and the warm-up rule {@code within}.
     */
    static final int VERSION = 7;

    static final String FIRST_LINE = FORMAT + VERSION;

    static final String SHARD = "shard";
    static final String STUDY = "study";
    static final String BEGIN = "begin";
    static final String END = "end";

    /** The limits of the reader of lines. */
    static final long MAX_BYTES = 2_000_000_000;

    static final int MAX_LINE = 4_000_000;

    private static final HexFormat HEX = HexFormat.of();
    private static final Pattern ESCAPE = Pattern.compile("\\\\u([0-9a-f]{4})");

    private final CRC32 checksum = new CRC32();

    /** The next line, without its end. */
    String write(List<String> fields) {
        String content = fields.stream().map(ShardLines::escaped).collect(Collectors.joining("\t"));
        return content + "\t" + next(content);
    }

    /** The fields of the next line; empty if its checksum is wrong. */
    Optional<List<String>> read(String line) {
        int last = line.lastIndexOf('\t');
        String content = line.substring(0, Math.max(0, last));
        return last > 0 && line.substring(last + 1).equals(next(content))
                ? Optional.of(Stream.of(content.split("\t", -1))
                        .map(ShardLines::unescaped)
                        .toList())
                : Optional.empty();
    }

    private String next(String content) {
        checksum.update((content + "\n").getBytes(StandardCharsets.UTF_8));
        return HEX.toHexDigits((int) checksum.getValue());
    }

    private static String escaped(String field) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < field.length(); i++) {
            char c = field.charAt(i);
            if (c < ' ' || c == '\\' || Character.isSurrogate(c)) {
                text.append("\\u").append(HEX.toHexDigits(c));
            } else {
                text.append(c);
            }
        }
        return text.toString();
    }

    private static String unescaped(String field) {
        return field.indexOf('\\') < 0
                ? field
                : ESCAPE.matcher(field)
                        .replaceAll(escape ->
                                Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(escape.group(1), 16))));
    }
}
