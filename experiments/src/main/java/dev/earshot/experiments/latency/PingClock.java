package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.experiments.table.DecimalMark;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Gives the probes of ping or fping their times: by the timestamps of {@code -D}, or by their numbers and interval. */
@NullMarked
final class PingClock {
    private static final Pattern TIMESTAMP = Pattern.compile("^\\[([^]]+)]");
    private static final Pattern SEQUENCE = Pattern.compile("(?:[sr]eq[= ]|: \\[)([0-9]{1,9})");

    private final DelayFileOptions options;
    private final TimestampParser timestamps;
    private final TimedTrace trace;
    private final Optional<Long> interval;

    /** The last probe, counted from 0. */
    private long probe = -1;

    /** Its sequence number; negative until a line has one. */
    private int sequence = -1;

    PingClock(DelayFileOptions options) {
        if (options.time().filter(column -> !column.equals("1")).isPresent()) {
            throw new IllegalArgumentException(options.file() + " is the output of ping or fping, which has no columns;"
                    + " give the option 'time 1' for the timestamps of -D, or the interval, as in 'every 1s'");
        }
        this.options = options;
        this.timestamps = new TimestampParser(options, "", CellNumberParser.of(DecimalMark.POINT));
        this.interval = options.interval();
        this.trace = new TimedTrace(options);
    }

    static boolean hasTimestamp(String text) {
        return TIMESTAMP.matcher(text).find();
    }

    static OptionalInt sequenceNumber(String text) {
        Matcher number = SEQUENCE.matcher(text);
        return number.find() ? OptionalInt.of(Integer.parseInt(number.group(1))) : OptionalInt.empty();
    }

    /** Adds the reply in this line. */
    void add(String text, long delay, long line) {
        double time = interval.map(nanos -> (double) nanos * next(text)).orElseGet(() -> timestamp(text, line));
        trace.add(time, delay, line);
    }

    /** Counts a line that may stand for a lost probe. Sequence numbers show such gaps themselves. */
    void skip() {
        probe += sequence < 0 && probe >= 0 ? 1 : 0;
    }

    private long next(String text) {
        int before = sequence;
        sequence = sequenceNumber(text).orElse(-1);
        // sequence numbers have 16 bits, and replies may overtake each other
        probe += before < 0 || sequence < 0 ? 1 : (short) (sequence - before);
        return probe;
    }

    private double timestamp(String text, long line) {
        Matcher stamp = TIMESTAMP.matcher(text);
        if (!stamp.find()) {
            throw new IllegalArgumentException(options.file() + ":" + line
                    + " has no timestamp; run ping with -D, or give the interval, as in 'every 1s'");
        }
        return timestamps.sinceFirst(stamp.group(1).replace(',', '.'), line);
    }

    DelayFile.Reading reading(String summary) {
        return trace.reading(summary);
    }
}
