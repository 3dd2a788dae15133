package dev.earshot.log.history;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A call on one key, with its sequential meaning. A missing key has the value {@code null}.
 *
 * @param expected what a compare-and-set expects
 * @param argument what is written, added or appended
 */
public record Call(
        Kind kind,
        String key,
        @Nullable String expected,
        @Nullable String argument) {
    /** What a call does. Results are those of Redis, as text. */
    public enum Kind {
        /** Returns the value. */
        READ,
        /** Returns {@code null}. Writing {@code null} deletes the key. */
        WRITE,
        /** Returns {@code "1"} if it found what it expected and wrote, and otherwise {@code "0"}. */
        COMPARE_AND_SET,
        /** Returns the sum; a missing key counts as 0. If the value is no number, it stays and the result is null. */
        INCREMENT,
        /** Returns the new length. */
        APPEND
    }

    /** The value of the key after a call, and the call's result. */
    public record Effect(@Nullable String value, @Nullable String result) {}

    public static Call read(String key) {
        return new Call(Kind.READ, key, null, null);
    }

    public static Call write(String key, @Nullable String value) {
        return new Call(Kind.WRITE, key, null, value);
    }

    public static Call compareAndSet(String key, @Nullable String expected, String value) {
        return new Call(Kind.COMPARE_AND_SET, key, expected, value);
    }

    public static Call increment(String key, long by) {
        return new Call(Kind.INCREMENT, key, null, Long.toString(by));
    }

    public static Call append(String key, String suffix) {
        return new Call(Kind.APPEND, key, null, suffix);
    }

    /** What the call does to a key with this value. */
    public Effect on(@Nullable String value) {
        return switch (kind) {
            case READ -> new Effect(value, value);
            case WRITE -> new Effect(argument, null);
            case COMPARE_AND_SET ->
                Objects.equals(value, expected) ? new Effect(argument, "1") : new Effect(value, "0");
            case INCREMENT -> incremented(value);
            case APPEND -> {
                String longer = value == null ? argument : value + argument;
                yield new Effect(longer, Integer.toString(longer.length()));
            }
        };
    }

    private Effect incremented(@Nullable String value) {
        try {
            String sum = Long.toString((value == null ? 0 : Long.parseLong(value)) + Long.parseLong(argument));
            return new Effect(sum, sum);
        } catch (NumberFormatException noNumber) {
            return new Effect(value, null);
        }
    }

    @Override
    public String toString() {
        return switch (kind) {
            case READ -> "read " + key;
            case WRITE -> "write " + key + " " + argument;
            case COMPARE_AND_SET -> "cas " + key + " " + expected + " " + argument;
            case INCREMENT -> "increment " + key + " " + argument;
            case APPEND -> "append " + key + " " + argument;
        };
    }
}
