package dev.earshot.verifier.explore.symmetry;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.StateFields;
import dev.earshot.verifier.explore.independence.ConditionFacts;
import dev.earshot.verifier.explore.question.Setup;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Finds out whether a search may keep only the decided value, as {@link SharedDecision} does.
 *
 * <p>No round and no assumption may read the decision, so that runs are the same whoever has decided. The search gives up
 * the reduction if a successor holds two decisions. Otherwise a round keeps the decided value, or all processes really decide
 * another one. So agreement holds, irrevocability fails exactly in the second case, and validity is true of all processes
 * exactly if it is true of one that has decided. A process never loses its decision, so all decide in good rounds if they do so
 * from a state in which none has. No other claim may read the decision.
 */
@NullMarked
public final class DecisionUse {
    /** A lambda has one class for each place in the code, whatever it captures. */
    private static final Class<?> VALIDITY = Consensus.validity(RoundProcess::n).getClass();

    private static final Class<?> AGREEMENT = Consensus.agreement().getClass();
    private static final Class<?> IRREVOCABILITY = Consensus.irrevocability().getClass();
    private static final Class<?> ALL_DECIDED = Consensus.allDecided().getClass();

    private DecisionUse() {}

    /** The index of the field that holds the decision; -1 if it matters who has decided. */
    public static <P extends RoundProcess<?, ?>> int field(Setup<P> setup, ConditionFacts facts) {
        StateFields<P> fields = setup.protocol().fields();
        int field = fields.fields().size() - 1;
        if (!DecidingProcess.class.isAssignableFrom(setup.protocol().type())
                || fields.fields().get(field).getDeclaringClass() != DecidingProcess.class) {
            return -1;
        }
        String name = fields.names().get(field);
        boolean isRead = facts.ofProcesses().fields().contains(name)
                || otherReaders(setup).stream()
                        .anyMatch(code -> facts.of(code).fields().contains(name));
        return isRead ? -1 : field;
    }

    /** All code of the specification that runs on states, except for the claims that are understood. */
    private static <P extends RoundProcess<?, ?>> List<Object> otherReaders(Setup<P> setup) {
        List<Object> code = new ArrayList<>();
        for (Spec.Claim<P> claim : setup.claims()) {
            Object stated = claim instanceof Spec.Claim.OfState<P> state
                    ? state.claim()
                    : ((Spec.Claim.OfPair<P>) claim).claim();
            boolean isUnderstood = switch (claim.kind()) {
                case INVARIANT, PROPERTY -> stated.getClass() == AGREEMENT || stated.getClass() == VALIDITY;
                case STEP -> stated.getClass() == IRREVOCABILITY;
                case REACHABLE -> false;
            };
            if (!isUnderstood) {
                code.add(stated);
            }
        }
        setup.protocol().spec().assumptions().forEach(assumption -> code.add(assumption.claim()));
        setup.protocol().spec().enforced().ifPresent(enforced -> code.add(enforced.claim()));
        for (GoodPhases<P> phases : setup.terminations()) {
            phases.start().ifPresent(start -> code.add(start.claim()));
            for (GoodPhases.Link<P> link : phases.links()) {
                link.conditions().forEach(condition -> code.add(condition.claim()));
                if (link.claim().getClass() != ALL_DECIDED) {
                    code.add(link.claim());
                }
            }
        }
        return code;
    }
}
