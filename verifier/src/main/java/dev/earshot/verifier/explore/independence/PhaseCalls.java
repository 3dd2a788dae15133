package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.explore.independence.ClassCode.Dynamic;
import dev.earshot.verifier.explore.independence.ClassCode.Instruction;
import dev.earshot.verifier.explore.independence.ClassCode.Method;
import dev.earshot.verifier.explore.independence.ClassCode.Signature;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Finds code that asks for the phase only as in {@code rotating(phase())}, from its instructions alone. */
@NullMarked
final class PhaseCalls {
    private static final Set<String> NAMES = Set.of("round", "phase", "rotating");

    private PhaseCalls() {}

    /**
     * Whether that is so of the algorithm and of all its specification. Code that adds to a field is left out, since only
     * a bound on rounds may keep its states few.
     */
    static <P extends RoundProcess<?, ?>> boolean onlySelectCoordinators(Protocol<P> protocol) {
        if (protocol.roundOrder().opening() > 0
                || ProtocolStructure.whole(protocol).isSequence()) {
            return false;
        }
        Set<String> names = new HashSet<>();
        protocol.spec().claims().forEach(claim -> names.add(claim.name()));
        protocol.spec().assumptions().forEach(assumption -> names.add(assumption.name()));
        protocol.spec().terminations().forEach(phases -> names.add(phases.name()));
        Reach reach = CodeFacts.everything(protocol, ShortCircuitingClaims.code(protocol, names), List.of());
        return !reach.uses().contains(Known.Use.ANYTHING)
                && reach.uses().contains(Known.Use.COORDINATOR)
                && !reach.increments()
                && reach.model().stream()
                        .allMatch(type -> !type.getPackageName().equals(SequenceSide.class.getPackageName())
                                && type != Spec.class
                                && type != Coordinators.class.getNestHost())
                && reach.objects().lambdas().stream().noneMatch(PhaseCalls::asks)
                && reach.methods().stream().allMatch(method -> asksOnlyInPairs(method, reach));
    }

    private static boolean asksOnlyInPairs(Method method, Reach reach) {
        List<Instruction> code = method.code();
        for (int at = 0; at < code.size(); at++) {
            if (code.get(at).operand() instanceof Dynamic dynamic
                    && dynamic.methods().stream().anyMatch(PhaseCalls::asks)) {
                return false;
            }
            if (code.get(at).operand() instanceof Signature called && asks(called)) {
                boolean isPair = called.name().equals("phase")
                        && code.get(at + 1).operand() instanceof Signature next
                        && next.name().equals("rotating")
                        && asks(next)
                        && reach.isOfProcess(called)
                        && reach.isOfProcess(next)
                        && !method.jumps().containsKey(at + 1);
                if (!isPair) {
                    return false;
                }
                at++;
            }
        }
        return true;
    }

    /** Whether the method may be one of the model that gives a round, a phase or a coordinator. */
    private static boolean asks(Signature method) {
        return NAMES.contains(method.name()) && method.descriptor().startsWith("(");
    }
}
