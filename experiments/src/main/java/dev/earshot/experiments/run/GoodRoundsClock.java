package dev.earshot.experiments.run;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.monitor.DeferredWatch;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Measures the time from the proposal of an instance until the good rounds of a termination claim are over: until the
 * last process has closed the last of them.
 */
@NullMarked
final class GoodRoundsClock<P extends RoundProcess<?, ?>> implements RunObserver<P> {
    private final String termination;
    private final LongSupplier clock;
    private final long proposed;

    /** For each round, when a process last closed it. */
    private long[] closedAt = new long[8];

    private long lastClosing;

    /** For an instance that is proposed now. */
    GoodRoundsClock(String termination, LongSupplier clock) {
        this.termination = termination;
        this.clock = clock;
        this.proposed = clock.getAsLong();
        this.lastClosing = proposed;
    }

    @Override
    public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {
        closedAt = round < closedAt.length ? closedAt : Arrays.copyOf(closedAt, 2 * round);
        lastClosing = clock.getAsLong();
        closedAt[round] = lastClosing;
    }

    /** Records the time of a finished instance. One without good rounds gives the time of its rounds, as a lower bound. */
    void addTo(MeasureRecorder measures, long instance, DeferredWatch<P> watch) {
        Optional<GoodPhaseWatch.Span> good = watch.goodPhases(termination);
        long end = good.map(span -> closedAt[span.ended()]).orElse(lastClosing);
        measures.goodRounds(instance, end - proposed, good.isPresent());
    }
}
