package dev.earshot.cli.report;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The claim that agreement rests on, for commands that judge states. Results are first outputs, so agreement in every state
 * says nothing about them if p0 can withdraw its 0 before p1 puts out 1.
 */
@NullMarked
public final class ImpliedIrrevocability {
    private static final String NAME = "irrevocability, which agreement implies";

    private ImpliedIrrevocability() {}

    /**
     * Repeats a search that has found no fault, if the algorithm claims agreement and not irrevocability.
     *
     * @param asked the claims that the search was for; empty for all
     * @param refutes the search, which gets the algorithm with that claim alone
     * @throws ProtocolException if it finds an output that changes
     */
    public static <P extends RoundProcess<?, ?>> void require(
            Protocol<P> protocol, Set<String> asked, Predicate<Protocol<P>> refutes) {
        Spec<P> stated = protocol.spec();
        if (stated.agreesOnOutput()
                || stated.agreements().stream().noneMatch(name -> asked.isEmpty() || asked.contains(name))) {
            return;
        }
        Set<String> claims = new HashSet<>();
        stated.claims().forEach(claim -> claims.add(claim.name()));
        stated.terminations().forEach(termination -> claims.add(termination.name()));
        Protocol<P> implied = protocol.withClaims(spec -> {
            spec.include(stated, name -> !claims.contains(name));
            spec.step(NAME, Consensus.irrevocability());
            spec.forbidTelling();
        });
        if (refutes.test(implied)) {
            throw new ProtocolException(
                    "an output of " + protocol.name() + " can change, so agreement in each state says"
                            + " nothing about its results, which are first outputs; to see the run, state"
                            + " spec.step(\"irrevocability\", Consensus.irrevocability())");
        }
    }
}
