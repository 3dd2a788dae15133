package dev.earshot.runtime.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Optional;

/** One simulated instance, watched by a {@link DeferredWatch} and by its reference. */
final class BothWatches<P extends RoundProcess<?, ?>> implements Instance<P> {
    private static final long LIMIT = 500_000_000;

    private final CutWatch<P> reference;
    private final DeferredWatch<P> deferred;
    private int missing;
    private Optional<String> thrown = Optional.empty();

    /** Runs the instance until all have a result, or for half a second. */
    BothWatches(Simulation<P> simulation, Protocol<P> protocol, CutWalker<P> walker, long number, List<Object> inputs) {
        reference = CutWatch.ofStudy(protocol, inputs);
        deferred = walker.watch(inputs);
        missing = inputs.size();

        simulation.start(number, inputs, this);
        long end = simulation.now() + LIMIT;
        while (missing > 0 && simulation.advance(end)) {
            // the watches get the events
        }
        simulation.over(number);
    }

    /** What is wrong with the instance. Fails unless both watches say the same, and count the same. */
    Optional<String> commonFinding() {
        Optional<String> finding = finding(reference);
        assertThat(finding(deferred)).isEqualTo(finding);
        if (finding.isEmpty() || deferred.hasPassed()) {
            assertThat(deferred.looked()).isEqualTo(reference.looked());
            assertThat(deferred.tally()).hasToString(new RoundTally(reference.facts()).toString());
        }
        return finding.or(() -> thrown);
    }

    boolean neededNoReference() {
        return deferred.hasPassed();
    }

    private static Optional<String> finding(InstanceWatch<?> watch) {
        try {
            watch.finish();
            return watch.broken().map(BrokenRun::report).or(watch::brokenAssumption);
        } catch (ProtocolException refused) {
            return Optional.of(refused.getMessage());
        }
    }

    @Override
    public RunObserver<? super P> observer() {
        return RunObserver.both(reference, deferred);
    }

    @Override
    public void output(int process, int round, Object value) {
        missing--;
    }

    @Override
    public void learned(int process, int from, Object value) {
        missing--;
    }

    @Override
    public void failed(int process, ProcessFailure failure) {
        failedLater(process, failure);
        missing--;
    }

    @Override
    public void failedLater(int process, ProcessFailure failure) {
        thrown = Optional.of(reference.undefined(Pid.of(process), failure).report());
        assertThat(thrown).contains(deferred.undefined(Pid.of(process), failure).report());
    }

    @Override
    public void absent(int process) {
        missing--;
    }
}
