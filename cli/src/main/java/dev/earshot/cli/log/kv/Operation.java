package dev.earshot.cli.log.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.OptionalLong;

/**
 * One request to the store, with its syntax checked.
 *
 * @param flags the options of SET
 * @param number what INCRBY adds, or the time to live of SET in milliseconds, 0 for none
 * @param arguments keys and values
 */
public record Operation(Kind kind, int flags, long number, List<byte[]> arguments) {
    public static final int NX = 1;
    public static final int XX = 2;
    public static final int GET = 4;

    private static final int LONGEST_INTEGER = 20;

    /** The ordinal is the code in a command, so add at the end only. */
    public enum Kind {
        GET,
        MGET,
        EXISTS,
        DBSIZE,
        TTL,
        PTTL,
        SET,
        MSET,
        DEL,
        INCRBY,
        APPEND;

        public boolean writes() {
            return switch (this) {
                case GET, MGET, EXISTS, DBSIZE, TTL, PTTL -> false;
                case SET, MSET, DEL, INCRBY, APPEND -> true;
            };
        }

        /** Whether it can have this many arguments. */
        public boolean takes(int count) {
            return switch (this) {
                case DBSIZE -> count == 0;
                case GET, TTL, PTTL, INCRBY -> count == 1;
                case SET, APPEND -> count == 2;
                case MGET, EXISTS, DEL -> count > 0;
                case MSET -> count > 0 && count % 2 == 0;
            };
        }
    }

    /** The integer of 64 bits that is spelt exactly so: as in Redis, without a plus, blanks or leading zeros. */
    public static OptionalLong integer(byte[] digits) {
        if (digits.length > LONGEST_INTEGER) {
            return OptionalLong.empty();
        }
        String text = new String(digits, ISO_8859_1);
        try {
            long value = Long.parseLong(text);
            return text.equals(Long.toString(value)) ? OptionalLong.of(value) : OptionalLong.empty();
        } catch (NumberFormatException e) {
            return OptionalLong.empty();
        }
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    /** An argument as a key, with one character for each byte. */
    String key(int index) {
        return new String(arguments.get(index), ISO_8859_1);
    }
}
