package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Claims, assumptions and terminations whose loops may end before the element at which they would throw. */
@NullMarked
final class ShortCircuitingClaims {
    private ShortCircuitingClaims() {}

    /** How they and the processes iterate; empty if none of them can go through a hash table. */
    static <P extends RoundProcess<?, ?>> Optional<IterationOrderAnalysis> iteration(
            Protocol<P> protocol, TranslationCache.CachedTranslation read, List<?> inputs) {
        // the second pass, which takes longer, leaves out the tests of fields that are never null
        return asRead(protocol, read.partialClaims(), inputs)
                .filter(IterationOrderAnalysis::hashes)
                .flatMap(any -> asRead(protocol, read.withoutNeedlessNullTests().partialClaims(), inputs));
    }

    private static <P extends RoundProcess<?, ?>> Optional<IterationOrderAnalysis> asRead(
            Protocol<P> protocol, Set<String> names, List<?> inputs) {
        List<Object> code = code(protocol, names);
        return code.isEmpty()
                ? Optional.empty()
                : Optional.of(CodeFacts.everything(protocol, code, inputs).iteration())
                        .filter(IterationOrderAnalysis::isInClaim);
    }

    static <P extends RoundProcess<?, ?>> List<Object> code(Protocol<P> protocol, Set<String> names) {
        List<Object> code = new ArrayList<>();
        for (Claim<P> claim : protocol.spec().claims()) {
            if (names.contains(claim.name())) {
                code.add(claim instanceof Claim.OfState<P> state ? state.claim() : ((Claim.OfPair<P>) claim).claim());
            }
        }
        protocol.spec().assumptions().stream()
                .filter(it -> names.contains(it.name()))
                .forEach(it -> code.add(it.claim()));
        protocol.spec().given().stream().filter(it -> names.contains(it.name())).forEach(it -> code.add(it.claim()));
        for (GoodPhases<P> phases : protocol.spec().terminations()) {
            if (names.contains(phases.name())) {
                phases.start().ifPresent(start -> code.add(start.claim()));
                for (GoodPhases.Link<P> link : phases.links()) {
                    code.add(link.claim());
                    link.conditions().forEach(condition -> code.add(condition.claim()));
                }
            }
        }
        return code;
    }
}
