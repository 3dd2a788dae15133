package dev.earshot.experiments.run;

import dev.earshot.experiments.Parameters;
import dev.earshot.experiments.RunDesign;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.processes.Traffic;
import dev.earshot.experiments.statistics.LatencyHistogram;
import dev.earshot.experiments.statistics.QuantileRecorder;
import dev.earshot.runtime.monitor.RoundTally;
import dev.earshot.specs.RoundOrder;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Sums up the instances of one run. */
final class RunTotals {
    /** With fewer values the quantile 0.99 would be the largest. */
    static final int TAILED = 100;

    private record CountedPredicate(Metric metric, int predicate) {}

    private static final List<CountedPredicate> PREDICATES = Metric.PREDICATES.entrySet().stream()
            .map(it -> new CountedPredicate(it.getKey(), RoundTally.predicate(it.getValue())))
            .toList();

    private final double[] sums = new double[Metric.values().length];
    private final QuantileRecorder latencies = new QuantileRecorder();
    private final QuantileRecorder firsts = new QuantileRecorder();
    private final QuantileRecorder afterChange = new QuantileRecorder();
    private final QuantileRecorder rounds = new QuantileRecorder();
    private final QuantileRecorder untilGood = new QuantileRecorder();
    private long count;
    private long decided;
    private long broken;
    private long watched;
    private long kept;
    private long good;
    private long lastDecision;
    private ResultOrigins origins = ResultOrigins.NONE;
    private final Parameters parameters;
    private final QuantileRecorder afterWarmUp = new QuantileRecorder();
    /** When the first instance after the warm-up was proposed. */
    private long warmAt = Long.MAX_VALUE;

    /** The instances that were proposed or due, and how many of them belong to the warm-up. */
    private long proposals;

    private long warmUpProposals;
    private final LongestGap gap = new LongestGap();

    private long lastWarmDecision;

    /** When the last instance of the warm-up ended. */
    private long warmUpEnd;

    private long firstDecision = Long.MAX_VALUE;
    private long lastProposal;
    private Consumer<String> rows;

    /** Null without a duration. */
    private final TimeSeries series;

    final MeasureRecorder measures;
    /** When the run was given up, if it has not decided all its instances. */
    private long givenUpAt = Long.MAX_VALUE;

    /** @param clock the time since the start of the run; any thread may read it */
    RunTotals(Parameters parameters, LongSupplier clock) {
        this.parameters = parameters;
        this.measures = new MeasureRecorder(parameters.protocol(), nanos -> plotTimeout(clock, nanos));
        // a policy may record before the first instance is proposed
        measures.warmsUpWith(parameters.design().hasWarmUp() ? 1 : 0);
        this.series = parameters.design().duration() > 0 ? new TimeSeries() : null;
        if (parameters.design().warmInstances() == 0) {
            gap.startAt(parameters.design().warmNanos());
        }
    }

    private void plot(long at, TimeSeries.Sum sum, double value) {
        if (series != null) {
            series.add((double) at / parameters.design().duration(), sum, value);
        }
    }

    /** A round has got a timeout. Any thread may call this, under the lock of the {@link #measures}. */
    private void plotTimeout(LongSupplier clock, long nanos) {
        if (series != null) {
            long at = clock.getAsLong();
            plot(at, TimeSeries.Sum.ARMED, 1);
            plot(at, TimeSeries.Sum.TIMEOUT, nanos);
        }
    }

    /** The run ends by this time, and its open instances are reported next. */
    void endsAt(long time) {
        givenUpAt = time;
    }

    /** Whether the run is to have a further instance, which is due at this time. */
    boolean hasMore(long at) {
        return proposals < parameters.instances() + addedWarmUp()
                && parameters.design().proposesAt(at);
    }

    /** A further instance is proposed, or due, at this time; its number, counted from 1. */
    long propose(long at) {
        RunDesign design = parameters.design();
        lastProposal = at;
        if (design.isWarmUp(++proposals, at)) {
            warmUpProposals++;
            measures.warmsUpWith(proposals);
        } else if (design.warmInstances() > 0 && proposals == warmUpProposals + 1) {
            gap.startAt(at);
        }
        return proposals;
    }

    /** Every instance that ends before this time has been reported. */
    void reportedBefore(long time) {
        gap.settleBefore(time);
    }

    /** The instances of the warm-up that come on top of the others, as far as they are known. */
    private long addedWarmUp() {
        RunDesign design = parameters.design();
        return design.addsWarmUp() ? Math.max(design.warmInstances(), warmUpProposals) : 0;
    }

    private long planned() {
        return series == null ? parameters.instances() + addedWarmUp() : count;
    }

    /** Hands over a row for each instance as it ends. */
    void rowsTo(Consumer<String> taker) {
        rows = taker;
    }

    private void ended(long number, long proposed, double latency, double executedRounds) {
        count++;
        boolean warmUp = parameters.design().isWarmUp(number, proposed);
        if (rows != null) {
            rows.accept(InstanceCsv.row(number, proposed, latency, executedRounds, warmUp));
        }
        latencies.add(latency);
        plot(proposed, TimeSeries.Sum.PROPOSED, 1);
        plot(proposed, TimeSeries.Sum.LATENCY, latency);
        if (warmUp) {
            return;
        }
        warmAt = Math.min(warmAt, proposed);
        if (Double.isFinite(latency)) {
            afterWarmUp.add(latency);
            lastWarmDecision = Math.max(lastWarmDecision, proposed + (long) latency);
        } else {
            afterWarmUp.addUndecided(1, Math.min(givenUpAt, parameters.limit().deadline(proposed)) - proposed);
        }
    }

    /** An instance has ended with results; times from the start of the run. Unknown rounds are not a number. */
    void decided(long number, long proposed, double first, long last, double executedRounds, long change) {
        decided++;
        // random arrivals begin with an instance at once, on top of their rate
        plot(last, TimeSeries.Sum.DECIDED, number == 1 && parameters.load().isRandom() ? 0 : 1);
        ended(number, proposed, (double) last - proposed, executedRounds);
        addFirst(first - proposed);
        if (!Double.isNaN(executedRounds)) {
            rounds.add(executedRounds);
        }
        firstDecision = Math.min(firstDecision, last);
        lastDecision = Math.max(lastDecision, last);
        if (parameters.design().isWarmUp(number, proposed)) {
            warmUpEnd = Math.max(warmUpEnd, last);
        }
        gap.add(last);
        if (change >= proposed && change <= last) {
            afterChange.add((double) last - change);
        }
    }

    /** An instance has not ended before the limit; the first result came at this time, or never. */
    void undecided(long number, long proposed, double first, long change) {
        ended(number, proposed, Double.POSITIVE_INFINITY, Double.NaN);
        addFirst(first - proposed);
        if (change >= proposed) {
            afterChange.add(Double.POSITIVE_INFINITY);
        }
    }

    /** Where nobody saw the first result it is not a number. */
    private void addFirst(double nanos) {
        if (!Double.isNaN(nanos)) {
            firsts.add(nanos);
        }
    }

    /** Where the results of an instance came from. */
    void results(ResultOrigins ofInstance) {
        origins = origins.plus(ofInstance);
    }

    /** What an instance did. */
    void counted(long number, RoundCounts<?> counts) {
        measures.closed(number, counts);
        counts.addTo(sums);
    }

    /** What a monitored instance did, and what its rounds were like. */
    void looked(long number, RoundCounts<?> counts, RoundTally tally) {
        counted(number, counts);
        if (tally.rounds() == 0) {
            // nobody knows what it kept
            return;
        }
        watched++;
        sums[Metric.ROUNDS_SEEN.ordinal()] += tally.rounds();
        sums[Metric.KERNEL.ordinal()] += tally.kernels();
        for (CountedPredicate it : PREDICATES) {
            sums[it.metric().ordinal()] += tally.held(it.predicate());
        }
        kept += tally.keptAssumptions() ? 1 : 0;
        if (!Double.isNaN(tally.untilGood())) {
            good += Double.isFinite(tally.untilGood()) ? 1 : 0;
            untilGood.add(tally.untilGood());
        }
    }

    void broken() {
        broken++;
    }

    /** The run of this many instances in figures. */
    Measurements measured(Traffic traffic) {
        // its lock also shows this thread what other threads have plotted
        RunMeasures recorded = measures.measures(proposals);
        double decisions = decided == 0 ? Double.NaN : decided;
        Measurements measured = new Measurements();
        for (Metric counted : Metric.values()) {
            if (counted.ordinal() >= Metric.ENOUGH.ordinal()) {
                measured.set(counted, sums[counted.ordinal()]);
            }
        }
        double closings =
                sums[Metric.ENOUGH.ordinal()] + sums[Metric.TIMEOUT.ordinal()] + sums[Metric.CATCH_UP.ordinal()];
        double seen = sums[Metric.ROUNDS_SEEN.ordinal()];
        long length = decided == planned()
                ? Math.max(lastDecision, parameters.design().duration())
                : givenUpAt;
        double seconds = length / 1e9;
        double median = rounds.at(0.5);
        return withHistogram(measured)
                .set(Metric.PROPOSED, count)
                .set(Metric.DECIDED, decided)
                .set(Metric.LATENCY, latencies.count() == 0 ? Double.POSITIVE_INFINITY : latencies.at(0.5))
                .set(Metric.LATENCY_P99, latencies.count() < TAILED ? Double.NaN : latencies.at(0.99))
                .set(Metric.FIRST, firsts.at(0.5))
                .set(Metric.AFTER_CHANGE, afterChange.at(0.5))
                .set(Metric.ROUNDS, median)
                .set(Metric.PHASES, phases(median, parameters.protocol().roundOrder()))
                .set(Metric.MESSAGES, traffic.posted() / decisions)
                .set(Metric.ALGORITHM_MESSAGES, (traffic.posted() - traffic.signals() - traffic.notices()) / decisions)
                .set(Metric.SIGNALS, traffic.signals() / decisions)
                .set(Metric.NOTICES, traffic.notices() / decisions)
                .set(Metric.TIMEOUT_MEAN, Math.rint(measures.meanTimeout()))
                .set(Metric.CUT_OFF, 0)
                .set(Metric.LENGTH, length)
                .set(Metric.WINDOW_START, decided == planned() ? warmUpEnd : 0)
                .set(Metric.WINDOW_END, windowEnd(length))
                .set(Metric.WARM_UP, parameters.design().addsWarmUp() ? addedWarmUp() : Double.NaN)
                .set(Metric.LONGEST_GAP, gap.until(decided == count ? 0 : givenUpAt))
                .series(series)
                .measures(recorded)
                .origins(origins)
                .set(Metric.THROUGHPUT, seconds > 0 ? decided / seconds : Double.NaN)
                .set(Metric.LATE, traffic.late())
                .set(Metric.EARLY, traffic.early())
                .set(Metric.HEARD, closings == 0 ? Double.NaN : sums[Metric.HEARD.ordinal()] / closings)
                .set(Metric.KERNEL, seen == 0 ? Double.NaN : sums[Metric.KERNEL.ordinal()] / seen)
                .set(Metric.WATCHED, watched)
                .set(Metric.KEPT, kept)
                .set(Metric.GOOD, untilGood.count() == 0 ? Double.NaN : good)
                .set(Metric.UNTIL_GOOD, untilGood.at(0.5))
                .set(Metric.BROKEN, broken);
    }

    /**
     * Where instances follow each other, an event must come by the last proposal, since a later one meets only the rest of
     * an instance. Within a duration, an event may also hold up all further proposals: it is in time if a typical instance
     * would have fitted after it. Instances that are all under way together can meet an event until they end.
     */
    private long windowEnd(long length) {
        long duration = parameters.design().duration();
        if (decided != planned()) {
            return duration > 0 ? duration : length;
        } else if (duration == 0) {
            return lastProposal >= firstDecision ? lastProposal + 1 : length;
        }
        long roomForOne = duration - (long) latencies.at(0.5);
        // random arrivals may pause by chance
        return Math.max(
                lastProposal + 1, parameters.load().isRandom() ? roomForOne : Math.min(roomForOne, lastDecision));
    }

    private Measurements withHistogram(Measurements measured) {
        if (parameters.load().rate() == 0 && series == null) {
            // in a closed loop, an instance that hangs would otherwise hide all that wait behind it
            afterWarmUp.addUndecided(
                    planned() - Math.max(count, parameters.design().warmInstances()), 0);
        }
        LatencyHistogram all = afterWarmUp.latencies();
        long end = all.undecided() > 0 || count < planned()
                ? givenUpAt
                : Math.max(lastWarmDecision, parameters.design().duration());
        return measured.histogram(all)
                .set(
                        Metric.LATENCY_MEAN,
                        all.undecided() > 0 ? Double.POSITIVE_INFINITY : Math.rint(all.sum() / all.count()))
                .set(Metric.LATENCY_MAX, all.at(1))
                .set(Metric.MEASURED, Math.max(0, end - startOfMeasuring()));
    }

    /** The time of the first proposal after the warm-up. */
    private long startOfMeasuring() {
        return warmAt == Long.MAX_VALUE
                ? Math.max(lastDecision, parameters.design().warmNanos())
                : warmAt;
    }

    private static double phases(double rounds, RoundOrder order) {
        return Math.ceil(Math.max(0, rounds - order.opening()) / order.perPhase());
    }
}
