package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.prove.obligation.MajorityObligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
class CatalogMajorityTest {
    private static final int N = 7;

    private static boolean isProvable(Protocol<?> protocol) {
        List<OutputReading> output = new ArrayList<>();
        Reading reading = Reader.create().readWithRules(protocol, rule -> {}, output::add);
        if (output.isEmpty() || protocol.isAltered()) {
            return false;
        }
        Prover prover = new Prover(Settings.USUAL);
        Predicate<ProofObligation> isProved =
                it -> prover.prove(it.alternatives().get(0)) instanceof Outcome.Proved;
        return MajorityObligations.of(reading.read().orElseThrow(), output.get(0), new CodePlace("", 0), isProved)
                .stream()
                .allMatch(isProved);
    }

    @Tag("heavy")
    @Test
    void an_algorithm_claims_to_decide_by_majority_exactly_if_that_can_be_proved() {
        List<Protocol<?>> all = Catalog.entries().stream()
                .<Protocol<?>>map(entry -> entry.load(N, Map.of()))
                .toList();

        assertThat(all.stream().filter(CatalogMajorityTest::isProvable).map(Protocol::name))
                .containsExactlyElementsOf(all.stream()
                        .filter(protocol -> protocol.spec().claimsMajority())
                        .map(Protocol::name)
                        .toList())
                .doesNotContain("TwoPhaseCommit", "EagerReliableBroadcast");
    }
}
