package dev.earshot.experiments.latency;

import dev.earshot.experiments.latency.DelayFileOptions.Direction;
import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.runtime.notation.QuantityNormaliser;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Turns the cells of one file into one-way delays in nanoseconds, and keeps their range. */
final class DelayConverter {
    private static final Pattern ROUND_TRIP = Pattern.compile("(?<![a-z])(s?rtts?|round ?trips?)(?![a-z])");
    private static final Pattern ONE_WAY = Pattern.compile("(?<![a-z])(one ?way|owd)(?![a-z])");

    /** As in "half RTT", "RTT/2" or "not round trips", which name a direction that the numbers do not have. */
    private static final Pattern QUALIFIED = Pattern.compile(
            "\\b(hal[fvb]\\w*|divided|twice|doubled?|no|not|(rtt|trips?)( \\w+)? 2|(0 5|2)( x)? (rtt|round|owd))\\b");

    private final DelayFileOptions options;
    private final CellNumberParser numbers;
    private final @Nullable DelayUnit given;
    private final boolean halved;

    private final LongSummaryStatistics range = new LongSummaryStatistics();
    /** The nanoseconds of a 1 without a unit; NaN if nothing says it. */
    private final double bare;

    /**
     * For cells under a header.
     *
     * @param stated the symbol of the unit that the header or the title states
     * @param heading the {@linkplain LabelMatcher#words words} that may name the direction of the numbers
     */
    DelayConverter(DelayFileOptions options, CellNumberParser numbers, Optional<String> stated, String heading) {
        this.options = options;
        this.numbers = numbers;
        this.given = options.unit().orElse(null);
        Direction direction = direction(options, heading);
        this.halved = direction == Direction.ROUND_TRIP;
        if (given != null
                && !options.isUnitForced()
                && !stated.orElse(given.symbol()).equals(given.symbol())) {
            throw new IllegalArgumentException("the header of " + options.file() + " says " + stated.orElseThrow()
                    + ", but the unit given is " + given + "; write " + stated.orElseThrow() + ", or 'unit " + given
                    + "' to overrule the header");
        }
        this.bare = given != null
                ? given.nanos()
                : stated.map(symbol -> (double) QuantityNormaliser.nanos(symbol))
                        .orElse(Double.NaN);
        stated.ifPresent(options::noteUnit);
        options.noteDirection(direction);
    }

    /** That of the option, or else the one that the file names. A unit such as 0.5ms may have halved the numbers already. */
    private static Direction direction(DelayFileOptions options, String heading) {
        boolean isRoundTrip = ROUND_TRIP.matcher(heading).find();
        if (options.direction().isPresent()) {
            return options.direction().get();
        } else if (isRoundTrip == ONE_WAY.matcher(heading).find()
                || QUALIFIED.matcher(heading).find()) {
            options.doubt(
                    "it does not say whether its numbers are round trips; add the option 'round trip' to halve them, or 'one way'");
        } else if (isRoundTrip && options.unit().filter(DelayUnit::isScaled).isPresent()) {
            options.doubt("it has round trips, which the unit " + options.unit().orElseThrow()
                    + " may halve already; add the option 'one way' if it does, or else 'round trip'");
        } else if (isRoundTrip) {
            return Direction.ROUND_TRIP;
        }
        return Direction.ONE_WAY;
    }

    /**
     * The delay in a cell.
     *
     * @throws IllegalArgumentException if it is none; the message names the line
     */
    long nanos(String cell, String file, long line) {
        double nanos = unchecked(cell, file, line);
        if (!(nanos >= 0 && nanos <= 1e15)) {
            throw new IllegalArgumentException(
                    file + ":" + line + ": '" + cell + "' is no delay, from 0 to a million seconds");
        }
        return oneWay(nanos);
    }

    /** The delay of a message for a time in the terms of the file. */
    long oneWay(double nanos) {
        long rounded = Math.round(halved ? nanos / 2 : nanos);
        if (rounded > 0 || !options.zerosAreLost()) {
            range.accept(rounded);
        }
        return rounded;
    }

    /** The nanoseconds in a cell, of any size and not halved. They are left out of the summary. */
    double unchecked(String cell, String file, long line) {
        try {
            CellNumberParser.Quantity quantity = numbers.parse(cell);
            return quantity.value() * unit(quantity.unit(), cell);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file + ":" + line + ": " + e.getMessage(), e);
        }
    }

    private double unit(String own, String cell) {
        if (own.isEmpty()) {
            if (Double.isNaN(bare)) {
                throw new IllegalArgumentException("'" + cell + "' has no unit; give one after the file, such as ms");
            }
            return bare;
        } else if (given == null || !given.isScaled()) {
            return QuantityNormaliser.nanos(own);
        } else if (given.symbol().equals(own)) {
            return bare;
        }
        throw new IllegalArgumentException("'" + cell + "' has a unit of its own, so " + given
                + " cannot be applied; leave it out, and add the option 'round trip' to halve the delays");
    }

    /** The direction and the range of the delays so far, as in {@code one way, 0.4 to 161 ms}. */
    String summary() {
        String direction = halved ? "round trips halved to one way" : "one way";
        if (range.getCount() == 0) {
            return direction;
        }
        String least = millis(range.getMin());
        String most = millis(range.getMax());
        return direction + ", " + (least.equals(most) ? "" : least + " to ") + most + " ms";
    }

    /** Whether a name says if its numbers are round trips. */
    static boolean namesDirection(String words) {
        return ROUND_TRIP.matcher(words).find() || ONE_WAY.matcher(words).find();
    }

    private static String millis(long nanos) {
        return BigDecimal.valueOf(nanos, 6)
                .round(new MathContext(6))
                .stripTrailingZeros()
                .toPlainString();
    }
}
