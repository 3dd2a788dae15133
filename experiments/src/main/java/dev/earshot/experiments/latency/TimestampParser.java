package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.runtime.notation.QuantityNormaliser;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the times of one trace in the order of its rows: numbers, dates with a time, or times of day. */
@NullMarked
final class TimestampParser {
    private static final long SECOND = 1_000_000_000;
    private static final long DAY = 86_400 * SECOND;
    private static final int MAX_LENGTH = 100;

    private static final Pattern TIMESTAMP = Pattern.compile("(?i)\\[?(?:(?<date>.*?[0-9].*?)(?:[T_]|,?\\h+))??"
            + "(?<hour>[0-9]{1,2}):(?<minute>[0-9]{2})(?::(?<second>[0-9]{2})(?:[.,](?<fraction>[0-9]{1,12}))?)?"
            + "(?:\\h?(?<half>[AP])M)?\\h?(?:(?:UTC|GMT)?(?<offset>[-+][0-9]{2}(?::?[0-9]{2})?)(?:\\h\\p{L}{3,5}|\\[.*])?"
            + "|(?<utc>Z|UTC|GMT)(?:\\[.*])?|(?<zone>\\p{L}{3,5}))?]?");
    private static final List<Pattern> DATES = List.of(
            Pattern.compile("(?<year>[0-9]{4})[-/.](?<month>[0-9]{1,2})[-/.](?<day>[0-9]{1,2})"),
            Pattern.compile("(?<day>[0-9]{1,2})\\.(?<month>[0-9]{1,2})\\.(?<year>[0-9]{4})"));

    /**
     * A time in nanoseconds.
     *
     * @param frame what it is counted from; only times with equal frames can be compared
     */
    private record Time(BigDecimal nanos, String frame) {}

    private final DelayFileOptions options;
    private final CellNumberParser numbers;
    private Optional<DelayUnit> unit;
    private @Nullable Time first;
    private long lastTimeOfDay = Long.MIN_VALUE;

    /** For the cells under this name, which may state their unit. */
    TimestampParser(DelayFileOptions options, String name, CellNumberParser numbers) {
        this.options = options;
        this.numbers = numbers;
        this.unit = options.timeUnit().or(() -> DelayUnit.inColumnName(name).flatMap(DelayUnit::of));
    }

    /** Whether the cell has a time of day or a Unix time. */
    static boolean isTimestamp(String cell) {
        return timestamp(cell).isPresent()
                || unixUnit(CellNumberParser.estimate(cell)).isPresent();
    }

    /** The nanoseconds from the first cell that was read to this one. */
    double sinceFirst(String cell, long line) {
        try {
            Time time = CellNumberParser.isNumber(cell) ? number(cell) : dateAndTime(cell);
            first = first == null ? time : first;
            if (!time.frame().equals(first.frame())) {
                throw new IllegalArgumentException("'" + cell + "' cannot be compared with the first time;"
                        + " write all times in one form, such as 2026-01-31T10:00:00Z");
            }
            return time.nanos().subtract(first.nanos()).doubleValue();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(options.file() + ":" + line + ": " + e.getMessage(), e);
        }
    }

    private Time number(String cell) {
        CellNumberParser.Quantity quantity = numbers.parse(cell);
        if (!Double.isFinite(quantity.value())) {
            throw noTime(cell);
        }
        double nanos = quantity.unit().isEmpty()
                ? unitOf(quantity.value(), cell)
                : (double) QuantityNormaliser.nanos(quantity.unit());
        // in decimals, since the difference of two Unix times would lose digits as a double
        return new Time(BigDecimal.valueOf(quantity.value()).multiply(BigDecimal.valueOf(nanos)), "number");
    }

    private double unitOf(double value, String cell) {
        if (unit.isEmpty()) {
            unit = unixUnit(value);
        }
        DelayUnit found = unit.orElseThrow(() -> new IllegalArgumentException(
                "the time '" + cell + "' has no unit; add an option such as 'times in s' or 'times in ms'"));
        if (first == null) {
            options.noteTimeUnit(found);
        }
        return found.nanos();
    }

    /** The unit in which the number is a Unix time of the years 2001 to 2096. */
    private static Optional<DelayUnit> unixUnit(double value) {
        return List.of("s", "ms", "us", "ns").stream()
                .map(symbol -> new DelayUnit(BigDecimal.ONE, symbol))
                .filter(unit -> value * unit.nanos() >= 1e18 && value * unit.nanos() < 4e18)
                .findFirst();
    }

    /** Without a date or seconds, 10:30 may be hours or minutes. */
    private static Optional<Matcher> timestamp(String cell) {
        return Optional.of(TIMESTAMP.matcher(cell))
                .filter(parts -> cell.length() <= MAX_LENGTH && parts.matches())
                .filter(parts -> parts.group("date") != null || parts.group("second") != null);
    }

    private Time dateAndTime(String cell) {
        Matcher parts = timestamp(cell).orElseThrow(() -> noTime(cell));
        try {
            String date = Objects.requireNonNullElse(parts.group("date"), "");
            boolean isZoned = parts.group("offset") != null || parts.group("utc") != null;
            long offset = ZoneOffset.of(Objects.requireNonNullElse(parts.group("offset"), "Z"))
                    .getTotalSeconds();
            long inDay = timeOfDay(parts) - offset * SECOND;
            String zone = isZoned ? "UTC" : Objects.requireNonNullElse(parts.group("zone"), "local");
            // a date such as 01/02/2026 is not interpreted, so it must not change
            return day(date)
                    .map(day -> new Time(
                            BigDecimal.valueOf(day.toEpochDay())
                                    .multiply(BigDecimal.valueOf(DAY))
                                    .add(BigDecimal.valueOf(inDay)),
                            zone))
                    .orElseGet(() -> new Time(
                            BigDecimal.valueOf(date.isEmpty() ? acrossMidnight(inDay) : inDay), zone + " on " + date));
        } catch (DateTimeException e) {
            throw noTime(cell);
        }
    }

    private static Optional<LocalDate> day(String text) {
        return DATES.stream()
                .map(form -> form.matcher(text))
                .filter(Matcher::matches)
                .findFirst()
                .map(parts -> LocalDate.of(field(parts, "year"), field(parts, "month"), field(parts, "day")));
    }

    private static long timeOfDay(Matcher parts) {
        String half = parts.group("half");
        int hour =
                half == null ? field(parts, "hour") : field(parts, "hour") % 12 + (half.equalsIgnoreCase("P") ? 12 : 0);
        String fraction = Objects.requireNonNullElse(parts.group("fraction"), "") + "000000000";
        return LocalTime.of(
                        hour,
                        field(parts, "minute"),
                        field(parts, "second"),
                        Integer.parseInt(fraction.substring(0, 9)))
                .toNanoOfDay();
    }

    /** The time on the day that puts it nearest to the time before. */
    private long acrossMidnight(long inDay) {
        lastTimeOfDay = lastTimeOfDay == Long.MIN_VALUE
                ? inDay
                : lastTimeOfDay + Math.floorMod(inDay - lastTimeOfDay + DAY / 2, DAY) - DAY / 2;
        return lastTimeOfDay;
    }

    private static int field(Matcher parts, String name) {
        return Integer.parseInt(Objects.requireNonNullElse(parts.group(name), "0"));
    }

    private static IllegalArgumentException noTime(String cell) {
        return new IllegalArgumentException("'" + CellNumberParser.shorten(cell)
                + "' is not a time; expected a number, 10:00:00.5 or 2026-01-31T10:00:00.5Z");
    }
}
