package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.junit.Verification;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.variation.Inference;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Without their authors' invariants, algorithms are proved from inferred ones. */
class InferenceTest {
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"UniformVoting"})
    void enough_invariants_are_found(String name) {
        Protocol<?> protocol = Catalog.find(name).orElseThrow().load(4, Map.of());
        Set<String> ignored = protocol.spec().claims().stream()
                .filter(claim ->
                        claim.kind() == Claim.Kind.INVARIANT && !claim.name().endsWith("validity"))
                .map(Claim::name)
                .collect(Collectors.toSet());

        Inference.Result found = new Inference(
                        Options.usual().validating(20), Progress.none(), Reader.create(), ProofStore.none())
                .infer(protocol.type(), protocol.parameters(), ignored);

        Verification.of(found.report()).assertProved();
        assertThat(found.statements()).hasSizeBetween(1, 20);
        assertThat(found.report().claims())
                .extracting(ClaimReport::name)
                .contains("agreement")
                .doesNotContainAnyElementsOf(ignored);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"TwoPhaseCommit", "FloodMin", "ThreePhaseCommit", "NonBlockingCommit", "FloodSet"})
    void enough_invariants_of_other_families_are_found(String name) {
        enough_invariants_are_found(name);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"OneThirdRule", "BenOr"})
    void enough_invariants_are_found_with_more_effort(String name) {
        enough_invariants_are_found(name);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"ShortLastVoting"})
    void enough_invariants_of_short_last_voting_are_found(String name) {
        enough_invariants_are_found(name);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"LastVoting"})
    void enough_invariants_of_last_voting_are_found(String name) {
        enough_invariants_are_found(name);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"Paxos", "ViewChange"})
    void enough_invariants_of_paxos_are_found(String name) {
        enough_invariants_are_found(name);
    }

    /** The search by phases reaches its budget, and that by rounds goes on from its lemmas. */
    @Tag("heavy")
    @Test
    void the_safety_of_multi_last_voting_is_proved_at_the_usual_effort() {
        Protocol<?> protocol = Catalog.find("MultiLastVoting").orElseThrow().load(4, Map.of());

        Report report = new Verifier(Options.usual().validating(20), Progress.none(), Reader.create())
                .inferring(true)
                .verify(onlySafety(protocol, "agreement in each instance"));

        Verification.of(report).assertProved();
        assertThat(report.inferred()).isNotEmpty();
        assertThat(report.claims())
                .extracting(ClaimReport::name)
                .contains("agreement", "agreement in each instance")
                .doesNotContain("timestamps are of earlier phases");
    }

    /** The protocol without its terminations, and with only this one of its invariants. */
    private static <P extends RoundProcess<?, ?>> Protocol<P> onlySafety(Protocol<P> protocol, String invariant) {
        Set<String> left = new HashSet<>();
        protocol.spec().terminations().forEach(it -> left.add(it.name()));
        protocol.spec().claims().stream()
                .filter(it -> it.kind() == Claim.Kind.INVARIANT && !it.name().equals(invariant))
                .forEach(it -> left.add(it.name()));
        return protocol.withClaims(spec -> spec.include(protocol.spec(), name -> !left.contains(name)));
    }
}
