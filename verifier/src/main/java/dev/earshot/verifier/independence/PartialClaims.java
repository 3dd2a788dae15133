package dev.earshot.verifier.independence;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.transition.DeepStack;
import dev.earshot.verifier.transition.Definedness;
import dev.earshot.verifier.transition.GoodRounds;
import dev.earshot.verifier.transition.Presence;
import dev.earshot.verifier.transition.StatedClaim;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Claims, assumptions and terminations whose loops may end before the element at which they would throw. */
@NullMarked
final class PartialClaims {
    private PartialClaims() {}

    /** How they and the processes iterate; empty if none of them can go through a hash table. */
    static <P extends RoundProcess<?, ?>> Optional<Iteration> iteration(
            Protocol<P> protocol, TransitionSystem system, List<?> inputs) {
        // the second pass, which takes longer, leaves out the tests of fields that are never null
        return asRead(protocol, system, inputs)
                .filter(Iteration::hashes)
                .flatMap(any -> asRead(protocol, DeepStack.call(() -> Presence.use(system, Set.of())), inputs));
    }

    private static <P extends RoundProcess<?, ?>> Optional<Iteration> asRead(
            Protocol<P> protocol, TransitionSystem system, List<?> inputs) {
        List<Object> code = code(protocol, names(system));
        return code.isEmpty()
                ? Optional.empty()
                : Optional.of(CodeFacts.everything(protocol, code, inputs).iteration())
                        .filter(Iteration::isInClaim);
    }

    private static Set<String> names(TransitionSystem system) {
        Set<String> names = new HashSet<>();
        Stream.of(system.claims(), system.assumptions(), system.constraints())
                .flatMap(List::stream)
                .filter(PartialClaims::mayMissFailure)
                .forEach(claim -> names.add(claim.name()));
        for (GoodRounds good : system.terminations()) {
            Stream<StatedClaim> links = good.links().stream()
                    .flatMap(link -> Stream.concat(link.conditions().stream(), Stream.of(link.reached())));
            if (Stream.concat(good.start().stream(), links).anyMatch(PartialClaims::mayMissFailure)) {
                names.add(good.name());
            }
        }
        return names;
    }

    private static boolean mayMissFailure(StatedClaim claim) {
        return claim.at().stream()
                .flatMap(at -> at.defined().stream())
                .anyMatch(each -> each.kind() == Definedness.Kind.DEFINED && !each.exact());
    }

    private static <P extends RoundProcess<?, ?>> List<Object> code(Protocol<P> protocol, Set<String> names) {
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
