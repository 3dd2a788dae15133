package dev.earshot.protocols.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is true besides, and needed by nothing, costs no proof: each of these had one that did. */
class MoreInvariantsTest {
    private static <V extends Comparable<V>> void oneThirdRule(Spec<OneThirdRule<V>> spec) {
        new OneThirdRule.Claims<V>().specify(spec);
        spec.invariant("each has its own value", g -> g.forAll(p -> g.count(q -> q.x.equals(p.x)) >= 1));
        spec.invariant(
                "some hold the value of one, or the others another",
                g -> g.forAll(
                        p -> 2 * g.count(q -> q.x.equals(p.x)) > g.n() || 2 * g.count(q -> !q.x.equals(p.x)) >= g.n()));
        spec.invariant(
                "if one has decided, there is a value",
                g -> g.none(p -> p.decided()) || g.existsValue(p -> p.x, v -> g.count(q -> q.x.equals(v)) > 0));
    }

    private static <V extends Comparable<V>> void newAlgorithm(Spec<NewAlgorithm<V>> spec) {
        new NewAlgorithm.Claims<V>().specify(spec);
        spec.invariant("each has its own value", g -> g.forAll(p -> g.count(q -> q.x.equals(p.x)) >= 1));
        spec.invariant(
                "some hold the value of one, or the others another",
                g -> g.forAll(
                        p -> 2 * g.count(q -> q.x.equals(p.x)) > g.n() || 2 * g.count(q -> !q.x.equals(p.x)) >= g.n()));
        spec.invariant(
                "if one has decided, there is a value",
                g -> g.none(p -> p.decided()) || g.existsValue(p -> p.x, v -> g.count(q -> q.x.equals(v)) > 0));
    }

    /** What is claimed of decisions, if the round in which votes are counted is not proved to keep it. */
    private static List<String> open(Protocol<?> protocol) {
        List<ProofObligation> kept = Obligations.of(
                        Reader.create().read(protocol).system().orElseThrow())
                .stream()
                .filter(obligation -> obligation.name().startsWith("Vote keeps: a decision "))
                .toList();
        assertThat(kept).isNotEmpty();
        Prover prover = new Prover(Settings.USUAL);
        return kept.stream()
                .filter(obligation -> !(prover.prove(obligation.alternatives().get(0)) instanceof Outcome.Proved))
                .map(ProofObligation::name)
                .toList();
    }

    @Tag("heavy")
    @Test
    void one_third_rule_is_proved_with_more_invariants() {
        assertThat(open(Protocol.of(OneThirdRule<Integer>::new, MoreInvariantsTest::oneThirdRule)))
                .isEmpty();
    }

    @Tag("medium")
    @Test
    void the_new_algorithm_is_proved_with_more_invariants() {
        assertThat(open(Protocol.of(NewAlgorithm<Integer>::new, MoreInvariantsTest::newAlgorithm)))
                .isEmpty();
    }
}
