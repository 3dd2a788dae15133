package dev.earshot.runtime.sideline;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Recognises a termination which claims that a later phase can decide what the skipped ones would have decided. It starts
 * from any state, its goal is a decision, and its good rounds can still come after the first n phases, which may be skipped.
 */
@NullMarked
final class LaterDecision {
    private LaterDecision() {}

    /** Whether the protocol has such a termination in a group of n. */
    static <P extends RoundProcess<?, ?>> boolean isClaimedBy(Protocol<P> protocol, int n) {
        return protocol.spec().terminations().stream()
                .anyMatch(it -> it.start().isEmpty()
                        && isDecision(it.links().get(it.links().size() - 1).claim())
                        && canComeLater(it, protocol, n));
    }

    /** That lambda has one class of its own. */
    private static boolean isDecision(StateClaim<?> goal) {
        return goal.getClass() == Consensus.allDecided().getClass();
    }

    /**
     * A condition is code, and may ask for the first phase by its number or by a field. So the conditions are evaluated from
     * phase n on, in a lock-step run that loses no message. Nothing is shown if that run cannot be made.
     */
    private static <P extends RoundProcess<?, ?>> boolean canComeLater(
            GoodPhases<P> phases, Protocol<P> protocol, int n) {
        try {
            List<Object> inputs = protocol.inputs().domain(2, n);
            if (inputs.isEmpty()) {
                return false;
            }
            Lockstep<P> run = Lockstep.start(protocol, Collections.nCopies(n, inputs.get(0)));
            HeardOfSets complete = HeardOfSets.same(n, PidSet.all(n));
            while (run.now().phase() < n) {
                run.step(complete);
            }
            for (GoodPhases.Link<P> link : phases.links()) {
                run.step(complete);
                if (!link.conditions().stream().allMatch(run::keeps)) {
                    return false;
                }
            }
            return true;
        } catch (ProtocolException | IllegalArgumentException e) {
            return false;
        }
    }
}
