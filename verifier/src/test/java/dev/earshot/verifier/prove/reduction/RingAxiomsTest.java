package dev.earshot.verifier.prove.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RingAxiomsTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 7})
    void every_axiom_holds_of_the_ring_and_not_all_of_a_larger_one(int n) {
        Structure ring = Structure.of(n).integers(-3L * n, 3L * n).build();
        Term all = Terms.and(RingAxioms.all().stream()
                .map(axiom -> Terms.forAll(axiom.variables(), axiom.matrix()))
                .toList());
        Term larger = Rewriting.rewrite(all, part -> part == Terms.n() ? Terms.integer(n + 1) : part);

        assertThat(Evaluator.holds(all, ring)).isTrue();
        assertThat(Evaluator.holds(larger, ring)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 7})
    void at_most_k_stand_before_position_k_and_more_up_to_it(int n) {
        Structure ring = Structure.of(n).integers(-3L * n, 3L * n).build();
        Var q = Var.fresh("q", Sort.PID);
        Var k = Var.fresh("k", Sort.INT);
        Term before = Terms.lt(Terms.apply(Function.POSITION, q), k);
        Term upTo = Terms.le(Terms.apply(Function.POSITION, q), k);

        Term right = RingAxioms.ofSize(Terms.count(q, before), q, before, k).orElseThrow();
        Term wrong = RingAxioms.ofSize(Terms.count(q, upTo), q, before, k).orElseThrow();

        assertThat(Evaluator.holds(Terms.forAll(k, right), ring)).isTrue();
        assertThat(Evaluator.holds(Terms.forAll(k, wrong), ring)).isFalse();
        assertThat(RingAxioms.ofSize(Terms.count(q, upTo), q, upTo, k)).isEmpty();
    }
}
