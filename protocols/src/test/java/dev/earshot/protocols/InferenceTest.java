package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.inference.Inference;
import dev.earshot.verifier.junit.Verification;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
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

        Inference.Result found = new Inference(Options.usual().validating(20), Progress.none(), Reader.create())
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
}
