package dev.earshot.log.service.kv;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One request to the store, with its syntax checked.
 *
 * @param flags its options
 * @param number an increment, a time in milliseconds, a cursor or a revision; see docs/formats/key-value.md
 * @param arguments keys and values
 */
public record KeyValueOperation(Kind kind, int flags, long number, List<byte[]> arguments) {
    public static final int NX = 1;
    public static final int XX = 2;
    public static final int GET = 4;
    public static final int KEEP_TTL = 8;
    /** The time counts from 1970. */
    public static final int AT = 16;
    /** The value has to equal the last argument. */
    public static final int IF_EQUAL = 32;

    public static final int IF_UNEQUAL = 64;
    /** EXPIRE compares deadlines with the bits with which others compare values. */
    public static final int IF_LATER = 32;

    public static final int IF_EARLIER = 64;

    static final int FLAGS_OF_VERSION_1 = NX | XX | GET;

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
        APPEND,
        STRLEN,
        KEYS,
        SCAN,
        WATCH,
        SETIF,
        DELIF,
        GETDEL,
        GETEX,
        EXPIRE,
        PERSIST,
        FLUSHALL,
        EXEC,
        /** Records how far the log's time is ahead of the members' clocks. */
        SKEW;

        public boolean writes() {
            return switch (this) {
                case GET, MGET, EXISTS, DBSIZE, TTL, PTTL, STRLEN, KEYS, SCAN, WATCH -> false;
                case SET,
                        MSET,
                        DEL,
                        INCRBY,
                        APPEND,
                        SETIF,
                        DELIF,
                        GETDEL,
                        GETEX,
                        EXPIRE,
                        PERSIST,
                        FLUSHALL,
                        EXEC,
                        SKEW -> true;
            };
        }

        /** Whether it can make the store larger. That of a transaction depends on its operations. */
        public boolean grows() {
            return this == SET || this == MSET || this == INCRBY || this == APPEND || this == SETIF;
        }

        /** Whether its reply is a copy of many keys. */
        public boolean lists() {
            return this == KEYS || this == SCAN;
        }

        /** Whether it can have this many arguments. */
        public boolean takes(int count) {
            return switch (this) {
                case DBSIZE, FLUSHALL, SKEW -> count == 0;
                case GET, TTL, PTTL, INCRBY, STRLEN, KEYS, GETDEL, GETEX, EXPIRE, PERSIST, EXEC -> count == 1;
                case SET, APPEND, DELIF, SCAN -> count == 2;
                case SETIF -> count == 3;
                case MGET, EXISTS, DEL, WATCH -> count > 0;
                case MSET -> count > 0 && count % 2 == 0;
            };
        }
    }

    /** The first version of the command format that has it. */
    public int version() {
        return kind.compareTo(Kind.APPEND) <= 0 && (flags & ~FLAGS_OF_VERSION_1) == 0 ? 1 : 2;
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

    Stream<String> keys() {
        return IntStream.range(0, arguments.size()).mapToObj(this::key);
    }
}
