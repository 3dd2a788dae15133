package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.GoodPhaseWatch;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Watches one simulated instance, with the verdict of a {@link CutWatch} at a fraction of its cost. It only records, and at
 * the end a {@link CutWalker} passes the instance. If the walker does not, or anything unusual happens, a
 * {@code CutWatch} gets all events and judges. So every violation is found and explained by that reference.
 * Not thread-safe.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
@NullMarked
public final class DeferredWatch<P extends RoundProcess<?, ?>> implements InstanceWatch<P> {
    private final Protocol<P> protocol;
    private final List<Object> inputs;
    private final CutWalker<P> walker;
    private final ProcessLog[] logs;

    /** Null while events are only recorded. */
    private @Nullable CutWatch<P> reference;
    /** Null unless the walker has passed the instance. */
    private CutWalker.@Nullable Path path;

    DeferredWatch(Protocol<P> protocol, List<Object> inputs, CutWalker<P> walker, int firstCoordinator) {
        this.protocol = protocol;
        this.inputs = inputs;
        this.walker = walker;
        this.logs = new ProcessLog[inputs.size()];
        Arrays.setAll(logs, any -> new ProcessLog());
        // the walker knows only the turns from p0 on
        if (firstCoordinator != 0 || walker.start(inputs).isEmpty()) {
            reference = CutWatch.ofStudy(protocol, inputs, firstCoordinator);
        }
    }

    /** The reference, which has seen all events so far. */
    private CutWatch<P> reference() {
        if (reference == null) {
            reference = CutWatch.ofStudy(protocol, inputs);
            for (int p = 0; p < logs.length; p++) {
                logs[p].replayStart(Pid.of(p), reference);
            }
            for (int p = 0; p < logs.length; p++) {
                logs[p].replayRest(Pid.of(p), reference);
            }
        }
        return reference;
    }

    @Override
    public void started(Pid p, P process) {
        if (reference != null || !logs[p.index()].started(protocol.fields().values(process))) {
            reference().started(p, process);
        }
    }

    @Override
    public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {
        if (reference != null
                || !logs[p.index()].closed(
                        round, heardOf, cause, protocol.fields().values(process))) {
            reference().closed(p, round, heardOf, cause, process);
        }
    }

    @Override
    public void output(Pid p, int round, Object value) {
        if (reference != null || !logs[p.index()].output(round, value)) {
            reference().output(p, round, value);
        }
    }

    @Override
    public void learned(Pid p, Object value) {
        if (reference != null || !logs[p.index()].learned(value)) {
            reference().learned(p, value);
        }
    }

    @Override
    public void ended(Pid p, End reason) {
        if (reference != null || !logs[p.index()].ended(reason)) {
            reference().ended(p, reason);
        }
    }

    @Override
    public void altered(int round, HeardOfSets.Altered message) {
        reference().altered(round, message);
    }

    @Override
    public void tossed(Pid p, int round, boolean outcome) {
        reference().tossed(p, round, outcome);
    }

    @Override
    public void failed(Pid p, int round, PidSet heardOf, ProcessFailure failure) {
        reference().failed(p, round, heardOf, failure);
    }

    /** @throws dev.earshot.specs.ProtocolException if the code of a claim threw, or processes share state */
    @Override
    public void finish() {
        if (reference == null && path == null) {
            path = walker.follow(inputs, logs).orElse(null);
        }
        if (path == null) {
            reference().finish();
        }
        if (broken().isEmpty()) {
            // the reference would miss a change from before it was made
            walker.refuseSharing();
        }
    }

    /** What a study counts of the finished instance. */
    public RoundTally tally() {
        return path == null ? new RoundTally(reference().facts()) : new RoundTally(protocol, path);
    }

    /** The first good phases of this termination that the finished instance saw to their end. */
    public Optional<GoodPhaseWatch.Span> goodPhases(String termination) {
        if (path != null) {
            return path.last().firstGoodPhases(termination);
        }
        return reference().facts().goodPhases().stream()
                .filter(facts -> facts.name().equals(termination))
                .findFirst()
                .flatMap(GoodPhaseFacts::good);
    }

    /** Whether the walker has passed the finished instance, so that no {@link CutWatch} was needed. */
    boolean hasPassed() {
        return path != null;
    }

    @Override
    public Looked looked() {
        if (path == null) {
            return reference().looked();
        }
        int last = path.last().round();
        Map<String, Long> held = new LinkedHashMap<>();
        for (Claim<P> claim : protocol.spec().claims()) {
            if (claim.kind() != Claim.Kind.REACHABLE) {
                long asked = 0;
                for (int round = 0; round <= last; round++) {
                    asked += ClaimWatch.isAsked(protocol, claim, round, round > 0) ? 1 : 0;
                }
                held.put(claim.name(), asked);
            }
        }
        return Looked.at(last + 1, held);
    }

    @Override
    public Optional<BrokenRun> broken() {
        return path != null || reference == null ? Optional.empty() : reference.broken();
    }

    @Override
    public Optional<String> brokenAssumption() {
        return path == null
                ? reference().brokenAssumption()
                : path.last().breach().map(it -> CutWatch.breach(it.assumption(), it.round()));
    }

    /** As {@link CutWatch#undefined(Pid, ProcessFailure)}. */
    public BrokenRun undefined(Pid p, ProcessFailure failure) {
        return reference().undefined(p, failure);
    }
}
