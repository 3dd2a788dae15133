package dev.earshot.verifier.pipeline;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.Internals;
import dev.earshot.verifier.obligation.Obligations;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The claims whose proofs are cross-checked. Every proof rests on definedness, so a run that watches only these has no
 * excuse: whatever goes wrong in it contradicts a proof.
 *
 * @param names sorted; those that the specification does not have are ignored
 */
@NullMarked
record Proved(List<String> names) {
    static Proved of(Collection<String> names) {
        return new Proved(names.stream().sorted().distinct().toList());
    }

    private static Stream<String> stated(Spec<?> spec) {
        return Stream.concat(
                spec.claims().stream().map(Spec.Claim::name),
                spec.terminations().stream().map(GoodPhases::name));
    }

    /** The names to ask the explorer for. */
    String[] asked(Protocol<?> instance) {
        return Stream.concat(
                        Stream.of(Violation.DEFINEDNESS),
                        stated(instance.spec()).filter(names::contains))
                .toArray(String[]::new);
    }

    /** The protocol without its other claims, which would end a run early if they are false. */
    <P extends RoundProcess<?, ?>> Protocol<P> alone(Protocol<P> instance) {
        List<String> others =
                stated(instance.spec()).filter(name -> !names.contains(name)).toList();
        return others.isEmpty()
                ? instance
                : instance.withClaims(spec -> spec.include(instance.spec(), name -> !others.contains(name)));
    }

    /** Throws the disagreement between a proof and this run, which breaks one of the claims or a step of one. */
    void contradict(Protocol<?> instance, Trace run) {
        String broken = run.violation().orElseThrow().claim();
        String claim = instance.spec().terminations().stream()
                .filter(phases ->
                        phases.links().stream().anyMatch(link -> broken.equals(phases.name() + ": " + link.reached())))
                .map(GoodPhases::name)
                .findFirst()
                .orElse(broken.equals(Violation.DEFINEDNESS) ? Obligations.DEFINEDNESS : broken);
        throw Internals.disagreement(instance, claim, run);
    }

    /** Makes runs. What is proved must run, so an engine's refusal ends the verification. */
    static <T> T running(Protocol<?> instance, int n, Supplier<T> runs) {
        try {
            return runs.get();
        } catch (ProtocolException e) {
            throw new ProtocolException(
                    instance.name() + " is not proved, since a run with " + Groups.name(n, instance)
                            + " ends in an error: " + e.getMessage(),
                    e);
        }
    }
}
