package dev.earshot.experiments.run;

import dev.earshot.experiments.statistics.Measure;
import dev.earshot.experiments.statistics.MeasureSum;
import dev.earshot.experiments.statistics.MeasureSum.Kind;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.model.MeasureRecipient;
import dev.earshot.specs.lockstep.Protocol;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sums up the measures of one run, without the instances of its warm-up. Thread-safe. */
@NullMarked
final class MeasureRecorder implements MeasureRecipient {
    /** The most measures that code may record in one run. */
    static final int MAX_MEASURES = 32;

    /** The most characters in the name of one. */
    static final int MAX_NAME = 60;

    /** Such a name needs no quotes in any file, and is no formula. */
    private static final Pattern NAME = Pattern.compile("\\p{L}[\\p{L}\\p{M}\\p{N} _./%()-]*(?<! )");

    private static final class Sum {
        final Kind kind;
        double total;
        long count;

        Sum(Kind kind) {
            this.kind = kind;
        }

        void add(double value) {
            total += value;
            count++;
        }
    }

    private final Protocol<?> protocol;
    private final LongConsumer anyTimeout;
    private final Map<String, Sum> own = new HashMap<>();
    /** In nanoseconds. */
    private final Sum timeouts = new Sum(Kind.MEAN);
    /** Those of them that a process got before it had its result. Later ones mostly wait to be asked. */
    private final Sum untilResult = new Sum(Kind.MEAN);
    /** In nanoseconds, and whether they did not come; both are empty unless the setting names {@code good-rounds}. */
    private final Sum untilGoodRounds = new Sum(Kind.MEAN);

    private final Sum withoutGoodRounds = new Sum(Kind.SHARE);
    /** By the place of a round in the phase. */
    private final long[] closed;

    private final long[] timedOut;

    /** The instances up to this number belong to the warm-up. */
    private long lastOfWarmUp;

    private @Nullable String refusal;

    /** @param anyTimeout is also told of each timeout, those of the warm-up included */
    MeasureRecorder(Protocol<?> protocol, LongConsumer anyTimeout) {
        this.protocol = protocol;
        this.anyTimeout = anyTimeout;
        this.closed = new long[protocol.rounds().size()];
        this.timedOut = new long[closed.length];
    }

    /** The instance with this number, which has not begun, belongs to the warm-up. So do all before it. */
    synchronized void warmsUpWith(long instance) {
        lastOfWarmUp = Math.max(lastOfWarmUp, instance);
    }

    /** What is recorded before the first instance counts as part of it. */
    private boolean counts(long instance) {
        return Math.max(1, instance) > lastOfWarmUp;
    }

    @Override
    public synchronized void armed(long instance, long nanos, boolean hasResult) {
        anyTimeout.accept(nanos);
        if (counts(instance)) {
            timeouts.add((double) nanos);
            if (!hasResult) {
                untilResult.add((double) nanos);
            }
        }
    }

    @Override
    public synchronized void value(long instance, String name, double value) {
        Sum sum = sum(name, Kind.MEAN);
        if (!Double.isFinite(sum.total + value)) {
            refuse(name, "was given " + value + ", which leaves it without a mean; record only finite numbers");
        } else if (counts(instance)) {
            sum.add(value);
        }
    }

    @Override
    public synchronized void event(long instance, String name, boolean happened) {
        sum(name, Kind.EVENTS).total += happened && counts(instance) ? 1 : 0;
    }

    /** The sum of that name. If it is refused, it is one that is not kept. */
    private Sum sum(String name, Kind kind) {
        Sum sum = own.get(name);
        if (sum == null) {
            sum = new Sum(kind);
            String obstacle = obstacle(name);
            if (obstacle == null) {
                own.put(name, sum);
            } else {
                refuse(name, obstacle);
            }
        } else if (sum.kind != kind) {
            refuse(name, "is recorded both as a value and as an event; give each its own name");
        }
        return sum;
    }

    private @Nullable String obstacle(@Nullable String name) {
        if (name == null || name.length() > MAX_NAME || !NAME.matcher(name).matches()) {
            return "cannot have that name; begin with a letter, and use at most " + MAX_NAME
                    + " letters, digits, inner blanks and signs of _./%()-";
        } else if (new Measure(name).isBuiltIn()) {
            return "is one that Earshot records itself; give yours another name";
        }
        return own.size() < MAX_MEASURES
                ? null
                : "is one too many, since a run has at most " + MAX_MEASURES + " measures";
    }

    @Override
    public synchronized void refuse(@Nullable String name, String reason) {
        if (refusal == null) {
            String shown = name != null && name.length() > MAX_NAME ? name.substring(0, MAX_NAME) + "…" : name;
            refusal = "the measure '" + shown + "' " + reason;
        }
    }

    /** Adds the rounds of an instance. */
    synchronized void closed(long instance, RoundCounts<?> rounds) {
        if (counts(instance)) {
            rounds.addByPlace(protocol.roundOrder(), closed, timedOut);
        }
    }

    /** The good rounds of an instance were over after this time, or had not come by then. */
    synchronized void goodRounds(long instance, long nanos, boolean came) {
        if (counts(instance)) {
            untilGoodRounds.add((double) nanos);
            withoutGoodRounds.add(came ? 0 : 1);
        }
    }

    /** The mean timeout in nanoseconds; NaN if no round was given one. */
    synchronized double meanTimeout() {
        return timeouts.total / (double) timeouts.count;
    }

    /**
     * The measures of the run, which had this many instances with its warm-up.
     *
     * @throws RefusedException if some measure could not be recorded
     */
    synchronized RunMeasures measures(long proposed) {
        if (refusal != null) {
            throw new RefusedException(refusal);
        }
        long instances = Math.max(0, proposed - lastOfWarmUp);
        Map<Measure, MeasureSum> sums = new HashMap<>();
        own.forEach((name, sum) -> sums.put(
                new Measure(name),
                new MeasureSum(sum.kind, sum.total, sum.kind == Kind.EVENTS ? instances : sum.count)));
        sums.put(Measure.TIMEOUT, new MeasureSum(Kind.MEAN, untilResult.total / 1e6, untilResult.count));
        if (untilGoodRounds.count > 0) {
            sums.put(
                    Measure.GOOD_ROUNDS, new MeasureSum(Kind.MEAN, untilGoodRounds.total / 1e6, untilGoodRounds.count));
            sums.put(
                    Measure.NO_GOOD_ROUNDS,
                    new MeasureSum(Kind.SHARE, withoutGoodRounds.total, withoutGoodRounds.count));
        }
        long allClosed = 0;
        long allTimedOut = 0;
        for (int place = 0; place < closed.length; place++) {
            allClosed += closed[place];
            allTimedOut += timedOut[place];
            if (place >= protocol.roundOrder().opening()) {
                sums.put(
                        Measure.timedOut(protocol.roundName(place)),
                        new MeasureSum(Kind.SHARE, (double) timedOut[place], closed[place]));
            }
        }
        sums.put(Measure.TIMED_OUT, new MeasureSum(Kind.SHARE, (double) allTimedOut, allClosed));
        return new RunMeasures(instances, sums);
    }
}
