package dev.earshot.specs.engine.types;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Currency;
import java.util.IllformedLocaleException;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * The immutable types of libraries that are values without parts. They have no {@link ValueKind} of their own, so a
 * proof knows them only as values of a type variable. A row includes the subtypes of its type, unless that is
 * {@linkplain #isExtensibleNumber a number}.
 */
public enum Atom {
    IDENTIFIER("java.util.UUID"),
    INSTANT("java.time.Instant"),
    DURATION("java.time.Duration"),
    PERIOD("java.time.Period"),
    DATE("java.time.LocalDate"),
    TIME("java.time.LocalTime"),
    DATE_TIME("java.time.LocalDateTime"),
    OFFSET_TIME("java.time.OffsetTime"),
    OFFSET_DATE_TIME("java.time.OffsetDateTime"),
    ZONED_DATE_TIME("java.time.ZonedDateTime"),
    YEAR("java.time.Year"),
    YEAR_MONTH("java.time.YearMonth"),
    MONTH_DAY("java.time.MonthDay"),
    ZONE("java.time.ZoneId"),
    DECIMAL("java.math.BigDecimal"),
    CURRENCY("java.util.Currency"),
    LOCALE("java.util.Locale"),
    RESOURCE("java.net.URI"),
    ADDRESS("java.net.InetAddress"),
    PATH("java.nio.file.Path"),
    CLASS("java.lang.Class"),
    ACTOR("akka.actor.typed.ActorRef"),
    CLASSIC_ACTOR("akka.actor.ActorRef");

    /** Sets the samples apart from the constants of an algorithm. Identities depend on it. */
    private static final int MARK = 0x2ea5_4000;

    private static final ClassValue<Optional<Atom>> OF_CLASS = new ClassValue<>() {
        @Override
        protected Optional<Atom> computeValue(Class<?> type) {
            for (Atom atom : values()) {
                if (atom.typeName.equals(type.getName())) {
                    return Optional.of(atom);
                }
            }
            for (Class<?> implemented : type.getInterfaces()) {
                if (get(implemented).isPresent()) {
                    return get(implemented);
                }
            }
            Class<?> parent = type.getSuperclass();
            return parent == null || isExtensibleNumber(parent) ? Optional.empty() : get(parent);
        }
    };

    private final String typeName;

    Atom(String typeName) {
        this.typeName = typeName;
    }

    /** Empty for any other class. */
    public static Optional<Atom> of(Class<?> type) {
        return OF_CLASS.get(type);
    }

    /**
     * Whether it is {@code BigDecimal} or {@code BigInteger}. Anybody can extend these, and add what changes. An object of such
     * a subclass is no value, so each object in a place of that type must be looked at.
     */
    public static boolean isExtensibleNumber(Class<?> type) {
        return type == BigDecimal.class || type == BigInteger.class;
    }

    /** Whether Earshot generates such values, and writes them as bytes. */
    public boolean hasSamples() {
        return this == IDENTIFIER || this == INSTANT;
    }

    /** A value for each number, in the order of the numbers; only if it {@link #hasSamples}. */
    public Object sample(int number) {
        return this == IDENTIFIER ? new UUID(MARK, number) : Instant.ofEpochSecond(number, MARK);
    }

    /** Whether the value has the mark of a {@link #sample}. */
    @SuppressWarnings("JavaInstantGetSecondsGetNano") // the mark is in the fraction alone
    public static boolean isSample(Object value) {
        return (value instanceof UUID id && id.getMostSignificantBits() == MARK)
                || (value instanceof Instant time && time.getNano() == MARK);
    }

    /** All that code can observe of such a value. */
    public static String text(Object value) {
        // an ill-formed locale has no tag, and its text is refused when it is read
        return value instanceof Locale locale
                        && Locale.forLanguageTag(locale.toLanguageTag()).equals(locale)
                ? locale.toLanguageTag()
                : value.toString();
    }

    /**
     * The inverse of {@link #text}.
     *
     * @throws IllegalArgumentException if the text denotes no value, or such values exist only in their JVM
     */
    public Object parse(String text) {
        try {
            return switch (this) {
                case IDENTIFIER -> identifier(text);
                case INSTANT -> Instant.parse(text);
                case DURATION -> Duration.parse(text);
                case PERIOD -> Period.parse(text);
                case DATE -> LocalDate.parse(text);
                case TIME -> LocalTime.parse(text);
                case DATE_TIME -> LocalDateTime.parse(text);
                case OFFSET_TIME -> OffsetTime.parse(text);
                case OFFSET_DATE_TIME -> OffsetDateTime.parse(text);
                case ZONED_DATE_TIME -> ZonedDateTime.parse(text);
                case YEAR -> Year.of(Integer.parseInt(text));
                case YEAR_MONTH -> YearMonth.parse(text);
                case MONTH_DAY -> MonthDay.parse(text);
                case ZONE -> ZoneId.of(text);
                case DECIMAL -> new BigDecimal(text);
                case CURRENCY -> Currency.getInstance(text);
                case LOCALE -> new Locale.Builder().setLanguageTag(text).build();
                case RESOURCE -> URI.create(text);
                case ADDRESS -> address(text);
                case PATH -> Path.of(text);
                case CLASS, ACTOR, CLASSIC_ACTOR -> throw new UnsupportedOperationException();
            };
        } catch (UnsupportedOperationException e) {
            throw new IllegalArgumentException(
                    "a " + typeName + " cannot be read from text; use a name or a number in its place", e);
        } catch (IllegalArgumentException | IllformedLocaleException | DateTimeException | UnknownHostException e) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" is not a " + typeName.substring(typeName.lastIndexOf('.') + 1)
                            + (hasSamples() ? " such as " + sample(0) : ""),
                    e);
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

    /** As in {@code localhost/127.0.0.1}. The JDK asks no name server about what stands in brackets. */
    @SuppressWarnings("AddressSelection") // a literal has one address
    private static InetAddress address(String text) throws UnknownHostException {
        int slash = text.indexOf('/');
        String literal = text.substring(slash + 1);
        InetAddress bare = InetAddress.getByName((literal.contains(":") ? "[" : "[::ffff:") + literal + "]");
        return slash > 0 ? InetAddress.getByAddress(text.substring(0, slash), bare.getAddress()) : bare;
    }
}
