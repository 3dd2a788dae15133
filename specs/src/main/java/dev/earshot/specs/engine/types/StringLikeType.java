package dev.earshot.specs.engine.types;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/**
 * The immutable classes of the JDK whose values are stored, sent and read like strings. Their kind is
 * {@link ValueKind#OTHER}, so a proof knows them only as values of a type variable.
 */
public enum StringLikeType {
    IDENTIFIER,
    INSTANT;

    /** Sets the samples apart from the constants of an algorithm. Identities depend on it. */
    private static final int MARK = 0x2ea5_4000;

    /** Empty for any other class. */
    public static Optional<StringLikeType> of(Class<?> type) {
        return Optional.ofNullable(type == UUID.class ? IDENTIFIER : type == Instant.class ? INSTANT : null);
    }

    /** A value for each number, in the order of the numbers. */
    public Object sample(int number) {
        return this == IDENTIFIER ? new UUID(MARK, number) : Instant.ofEpochSecond(number, MARK);
    }

    /** Whether the value has the mark of a {@link #sample}. */
    @SuppressWarnings("JavaInstantGetSecondsGetNano") // the mark is in the fraction alone
    public static boolean isSample(Object value) {
        return (value instanceof UUID id && id.getMostSignificantBits() == MARK)
                || (value instanceof Instant time && time.getNano() == MARK);
    }

    /**
     * The inverse of {@code toString}.
     *
     * @throws IllegalArgumentException if the text denotes no value
     */
    public Object parse(String text) {
        try {
            return this == IDENTIFIER ? identifier(text) : Instant.parse(text);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a " + sample(0).getClass().getSimpleName() + " such as " + sample(0), e);
        }
    }

    /** The JDK pads or cuts a group that has the wrong length. */
    private static UUID identifier(String text) {
        UUID id = UUID.fromString(text);
        if (!id.toString().equalsIgnoreCase(text)) {
            throw new IllegalArgumentException("its groups must have 8, 4, 4, 4 and 12 digits");
        }
        return id;
    }
}
