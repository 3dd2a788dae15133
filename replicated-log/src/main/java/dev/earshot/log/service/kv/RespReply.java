package dev.earshot.log.service.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A reply, which the store gives in RESP2. A character of a string stands for one byte.
 *
 * @param parts its bytes in order; values are not copied, so a reply can be measured before it takes memory
 */
public record RespReply(List<byte[]> parts, long size) {
    private static final byte[] LINE_END = {'\r', '\n'};

    public static final RespReply OK = line("+OK");
    public static final RespReply NIL = line("$-1");
    public static final RespReply NIL_ARRAY = line("*-1");
    public static final RespReply NO_INTEGER = error("ERR value is not an integer or out of range");

    private static final RespReply NULL = line("_");

    /** A reply that is encoded already. */
    public static RespReply of(byte[] encoded) {
        return new RespReply(List.of(encoded), encoded.length);
    }

    /** One line, with the character of its type. */
    public static RespReply line(String text) {
        return of((text + "\r\n").getBytes(ISO_8859_1));
    }

    /** An error, whose first word is its code. Line breaks in a client's text cannot end it. */
    public static RespReply error(String text) {
        return line("-" + text.replace('\r', ' ').replace('\n', ' '));
    }

    public static RespReply integer(long value) {
        return line(":" + value);
    }

    public static RespReply bulk(@Nullable String text) {
        return text == null ? NIL : bulk(text.getBytes(ISO_8859_1));
    }

    public static RespReply bulk(byte[] value) {
        byte[] header = ("$" + value.length + "\r\n").getBytes(ISO_8859_1);
        return new RespReply(List.of(header, value, LINE_END), (long) header.length + value.length + LINE_END.length);
    }

    public static RespReply array(List<RespReply> elements) {
        return joined("*" + elements.size(), elements);
    }

    /** A first line, and what follows it. */
    public static RespReply joined(String first, List<RespReply> elements) {
        RespReply header = line(first);
        List<byte[]> parts = new ArrayList<>(header.parts);
        long size = header.size;
        for (RespReply element : elements) {
            parts.addAll(element.parts);
            size += element.size;
        }
        return new RespReply(parts, size);
    }

    public boolean isError() {
        return type() == '-';
    }

    public boolean isNil() {
        return (type() == '$' || type() == '*') && parts.get(0)[1] == '-';
    }

    private int type() {
        return size == 0 ? 0 : parts.get(0)[0];
    }

    /** The value of an integer. */
    public long number() {
        return numberAt(parts.get(0), 0);
    }

    /** The elements of an array. */
    public List<RespReply> elements() {
        byte[] all = bytes();
        List<RespReply> elements = new ArrayList<>();
        for (int at = afterToken(all, 0); at < all.length; ) {
            int start = at;
            for (long missing = 1; missing > 0; missing--) {
                missing += all[at] == '*' ? Math.max(0, numberAt(all, at)) : 0;
                at = afterToken(all, at);
            }
            elements.add(of(Arrays.copyOfRange(all, start, at)));
        }
        return elements;
    }

    /** This reply with the nulls of RESP3. */
    public RespReply inResp3() {
        if (type() != '*') {
            return isNil() ? NULL : this;
        }
        // a part is whole tokens, or lies within the string that an earlier one announces
        List<byte[]> converted = new ArrayList<>();
        long length = 0;
        int start = 0;
        for (byte[] part : parts) {
            int end = start;
            boolean hasNil = false;
            for (; end < part.length; end = afterToken(part, end)) {
                hasNil |= isNilAt(part, end);
            }
            byte[] next = hasNil ? withNulls(part) : part;
            converted.add(next);
            length += next.length;
            start = end - part.length;
        }
        return new RespReply(converted, length);
    }

    private static boolean isNilAt(byte[] all, int at) {
        return (all[at] == '$' || all[at] == '*') && all[at + 1] == '-';
    }

    private static byte[] withNulls(byte[] all) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(all.length);
        for (int at = 0; at < all.length; ) {
            int next = afterToken(all, at);
            if (isNilAt(all, at)) {
                out.writeBytes(NULL.parts.get(0));
            } else {
                out.write(all, at, next - at);
            }
            at = next;
        }
        return out.toByteArray();
    }

    private byte[] bytes() {
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(size));
        parts.forEach(all::put);
        return all.array();
    }

    /** A token is a line, with the string that it announces. */
    private static int afterToken(byte[] all, int at) {
        int length = all[at] == '$' || all[at] == '=' ? (int) numberAt(all, at) : -1;
        return lineEnd(all, at) + LINE_END.length + (length < 0 ? 0 : length + LINE_END.length);
    }

    private static long numberAt(byte[] all, int at) {
        return Long.parseLong(new String(all, at + 1, lineEnd(all, at) - at - 1, ISO_8859_1));
    }

    private static int lineEnd(byte[] all, int from) {
        int at = from;
        while (all[at] != '\r') {
            at++;
        }
        return at;
    }
}
