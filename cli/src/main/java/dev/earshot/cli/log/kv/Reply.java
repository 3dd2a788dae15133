package dev.earshot.cli.log.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reply in RESP2. A character of a string stands for one byte.
 *
 * @param parts its bytes in order; values are not copied, so a reply can be measured before it takes memory
 */
public record Reply(List<byte[]> parts, long size) {
    private static final byte[] LINE_END = {'\r', '\n'};

    public static final Reply OK = line("+OK");
    public static final Reply NIL = line("$-1");
    public static final Reply NO_INTEGER = error("ERR value is not an integer or out of range");

    /** A reply that is encoded already. */
    public static Reply of(byte[] encoded) {
        return new Reply(List.of(encoded), encoded.length);
    }

    /** One line, with the character of its type. */
    public static Reply line(String text) {
        return of((text + "\r\n").getBytes(ISO_8859_1));
    }

    /** An error, whose first word is its code. Line breaks in a client's text cannot end it. */
    public static Reply error(String text) {
        return line("-" + text.replace('\r', ' ').replace('\n', ' '));
    }

    public static Reply integer(long value) {
        return line(":" + value);
    }

    public static Reply bulk(@Nullable String text) {
        return text == null ? NIL : bulk(text.getBytes(ISO_8859_1));
    }

    public static Reply bulk(byte[] value) {
        byte[] header = ("$" + value.length + "\r\n").getBytes(ISO_8859_1);
        return new Reply(List.of(header, value, LINE_END), (long) header.length + value.length + LINE_END.length);
    }

    public static Reply array(List<Reply> elements) {
        Reply header = line("*" + elements.size());
        List<byte[]> parts = new ArrayList<>(header.parts);
        long size = header.size;
        for (Reply element : elements) {
            parts.addAll(element.parts);
            size += element.size;
        }
        return new Reply(parts, size);
    }
}
