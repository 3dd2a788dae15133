package dev.earshot.verifier.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Structure;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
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

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7})
    void each_comparison_of_positions_has_its_exact_size_and_not_that_of_the_next_limit(int n) {
        Structure ring = Structure.of(n).build();
        Var q = Var.fresh("q", Sort.PID);
        Function limit = Function.of("k", List.of(), Sort.INT, Role.PARAMETER);
        Term k = Terms.apply(limit);
        Term position = Terms.apply(Function.POSITION, q);
        List<Term> tests =
                List.of(Terms.lt(position, k), Terms.le(position, k), Terms.lt(k, position), Terms.le(k, position));
        for (Term test :
                Stream.concat(tests.stream(), tests.stream().map(Terms::not)).toList()) {
            Term next = Rewriting.replace(
                    test,
                    (function, at) -> function == limit ? Terms.add(k, Terms.integer(1)) : Terms.apply(function, at));
            Term right = RingAxioms.ofFirst(Terms.count(q, test), q, test).orElseThrow();
            Term wrong = RingAxioms.ofFirst(Terms.count(q, next), q, test).orElseThrow();

            assertThat(IntStream.rangeClosed(-2, n + 2)).allMatch(value -> Evaluator.holds(at(right, k, value), ring));
            assertThat(IntStream.rangeClosed(-2, n + 2)).anyMatch(value -> !Evaluator.holds(at(wrong, k, value), ring));
        }
        assertThat(RingAxioms.ofFirst(Terms.n(), q, Terms.eq(position, k))).isEmpty();
        assertThat(RingAxioms.ofFirst(
                        Terms.n(), q, Terms.lt(position, Terms.apply(Function.POSITION, Var.fresh("p", Sort.PID)))))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 7})
    void positions_tell_who_is_a_neighbour_and_do_not_without_the_lap(int n) {
        Structure ring = Structure.of(n).build();
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        for (int step = -2; step <= 2; step++) {
            Term number = Terms.add(Terms.apply(Function.POSITION, p), Terms.integer(step));
            Term isNext = Terms.eq(q, Terms.apply(Function.IN_TURN, number));
            Term right = RingAxioms.byPositions(isNext);
            Term wrong = Rewriting.rewrite(right, part -> part == Terms.n() ? Terms.integer(n + 1) : part);
            boolean isNeighbour = Math.abs(step) == 1;

            assertThat(Rewriting.functions(right).contains(Function.IN_TURN)).isEqualTo(!isNeighbour);
            assertThat(Evaluator.holds(Terms.forAll(List.of(p, q), Terms.eq(isNext, right)), ring))
                    .isTrue();
            assertThat(Evaluator.holds(Terms.forAll(List.of(p, q), Terms.eq(isNext, wrong)), ring))
                    .isEqualTo(!isNeighbour);
        }
    }

    private static Term at(Term formula, Term k, int value) {
        return Rewriting.rewrite(formula, part -> part == k ? Terms.integer(value) : part);
    }
}
