package dev.earshot.experiments.run;

import dev.earshot.experiments.outcome.InstanceEnd;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.DeferredWatch;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import java.util.Optional;
import java.util.function.IntConsumer;

/** One instance of a simulated run: when its processes had results, what they heard, and whether claims held. */
final class MeasuredInstance<P extends RoundProcess<?, ?>> implements Instance<P> {
    final long number;
    final long proposed;
    final List<Object> inputs;
    final RoundCounts<P> counts;

    private final Simulation<P> simulation;
    /** Null if the instance is not monitored. */
    private final DeferredWatch<P> watch;

    /** Null unless the time until its good rounds is measured. */
    private final GoodRoundsClock<P> goodRounds;

    private final RunObserver<P> observer;
    private final InstanceEnd end;
    private final boolean goesQuiet;
    private int missing;
    private boolean hasEndedEarly;
    /** The rounds that the last process had executed when it had its result. */
    private int lastRounds;

    private Runnable whenEnded = () -> {};
    private Runnable whenOver = () -> {};
    private IntConsumer whenComputed = round -> {};
    private ResultOrigins origins = ResultOrigins.NONE;
    private int lastProcess;
    private double first = Double.POSITIVE_INFINITY;
    private long last;
    private ProcessFailure failure;
    private int failed;

    /**
     * An instance that is proposed now.
     *
     * @param goesQuiet whether the rule {@code quiet} is on
     * @param also observes it, too; null for nobody
     * @param watch null if it is not monitored
     * @param termination the claim whose good rounds are timed, if it is monitored
     */
    MeasuredInstance(
            long number,
            InstanceEnd end,
            boolean goesQuiet,
            List<Object> inputs,
            Simulation<P> simulation,
            RunObserver<P> also,
            DeferredWatch<P> watch,
            Optional<String> termination) {
        this.number = number;
        this.end = end;
        this.goesQuiet = goesQuiet;
        this.inputs = inputs;
        this.simulation = simulation;
        this.proposed = simulation.now();
        this.missing = inputs.size();
        this.counts = new RoundCounts<>(inputs.size());
        this.watch = watch;
        RunObserver<P> watched = watch != null ? RunObserver.both(counts, watch) : counts;
        this.goodRounds = watch == null || termination.isEmpty()
                ? null
                : new GoodRoundsClock<>(termination.get(), simulation::now);
        RunObserver<P> timed = goodRounds == null ? watched : RunObserver.both(watched, goodRounds);
        this.observer = also == null ? timed : RunObserver.both(timed, also);
    }

    @Override
    public void output(int process, int round, Object value) {
        whenComputed.accept(round);
        origins = origins.withComputed(Pid.of(process));
        hasResult(process, round + 1);
    }

    @Override
    public void learned(int process, int from, Object value) {
        origins = origins.withTold(Pid.of(process));
        hasResult(process, counts.executed(process));
    }

    private void hasResult(int process, int rounds) {
        if (!hasEndedEarly) {
            last = simulation.now();
            lastProcess = process;
            first = Math.min(first, last);
            lastRounds = rounds;
            hasEndedEarly = end.isEarlyAt((int) (origins.computed() + origins.told()), inputs.size());
        }
        told();
    }

    @Override
    public void failed(int process, ProcessFailure thrown) {
        failedLater(process, thrown);
        told();
    }

    @Override
    public void failedLater(int process, ProcessFailure thrown) {
        failure = thrown;
        failed = process;
    }

    @Override
    public void absent(int process) {
        told();
    }

    private void told() {
        if (--missing == 0) {
            simulation.over(number);
            whenOver.run();
        }
        if (isOver() || hasEndedEarly) {
            whenEnded.run();
            whenEnded = () -> {};
        }
    }

    /** Whether every process has told what became of it. */
    boolean isOver() {
        return missing <= 0;
    }

    /** When it had the results that end it. */
    long endedAt() {
        return last;
    }

    /** Runs the action once, in the middle of an event, when the instance is over or has ended early. */
    void whenEnded(Runnable action) {
        whenEnded = action;
    }

    /** Gives the action the round in which a process has computed its result, for each such process. */
    void whenComputed(IntConsumer action) {
        whenComputed = action;
    }

    /** Runs the action, in the middle of an event, when the instance becomes {@linkplain #isOver over}. */
    void whenOver(Runnable action) {
        whenOver = action;
    }

    @Override
    public RunObserver<? super P> observer() {
        return observer;
    }

    Optional<ProcessFailure> failure() {
        return Optional.ofNullable(failure);
    }

    /** Empty if the instance is not monitored, even if its code threw. */
    Optional<BrokenRun> broken() {
        return watch == null
                ? Optional.empty()
                : watch.broken().or(() -> failure().map(thrown -> watch.undefined(Pid.of(failed), thrown)));
    }

    /** Tells the totals what came of it, at the end of the run. */
    void addTo(RunTotals totals, long change) {
        if ((hasEndedEarly || isOver()) && origins.computed() + origins.told() > 0 && failure == null) {
            // stored studies include the rounds that the last process closes before it goes quiet
            int rounds = goesQuiet && !hasEndedEarly ? counts.executed(lastProcess) : lastRounds;
            totals.decided(number, proposed, first, last, rounds, change);
        } else {
            totals.undecided(number, proposed, first, change);
        }
        totals.results(origins.withHelp(counts.help()).withSidelined(counts.sidelined()));
        if (watch == null) {
            totals.counted(number, counts);
        } else {
            watch.finish();
            totals.looked(number, counts, watch.tally());
        }
        if (goodRounds != null) {
            goodRounds.addTo(totals.measures, number, watch);
        }
        if (failure != null || broken().isPresent()) {
            totals.broken();
        }
    }
}
