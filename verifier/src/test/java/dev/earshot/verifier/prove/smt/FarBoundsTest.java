package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.smt.numbers.LargeConstantSubstitutes;
import java.util.List;
import org.junit.jupiter.api.Test;

class FarBoundsTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Term BALLOT = Terms.apply(Function.of("ballot", List.of(Sort.PID), Sort.INT, Role.STATE), P);
    private static final Term NEXT = Terms.apply(Function.of("next", List.of(Sort.PID), Sort.INT, Role.STATE), P);
    private static final Term LARGEST = Terms.integer(Integer.MAX_VALUE);

    private final Prover prover = new Prover(Settings.USUAL);

    /** That the ballot stays, although it is raised under the guard. */
    private static Sequent raisedIf(Term guard) {
        Term step = Terms.eq(NEXT, Terms.ite(guard, Terms.add(BALLOT, Terms.integer(1)), BALLOT));
        return new Sequent(
                "raise",
                List.of(new Labelled("step", Terms.forAll(P, step))),
                new Labelled("stays", Terms.forAll(P, Terms.eq(NEXT, BALLOT))));
    }

    private SearchResult amongSmallIntegers(Sequent sequent, int n) {
        return prover.search(sequent, prover.query("illustration").among(n).integers(ModelQuery.Integers.SMALL))
                .last();
    }

    @Test
    void a_guard_against_an_overflow_does_not_make_an_illustration_costly() {
        Sequent guarded = raisedIf(Terms.lt(BALLOT, LARGEST));

        SearchResult search = amongSmallIntegers(guarded, 3);

        assertThat(search).isInstanceOf(SearchResult.Found.class);
        assertThat(10 * search.effort()).isLessThan(prover.refute(guarded, 3).effort());
    }

    @Test
    void small_integers_do_not_show_that_there_is_no_counterexample() {
        assertThat(amongSmallIntegers(raisedIf(Terms.le(LARGEST, BALLOT)), 1)).isInstanceOf(SearchResult.GaveUp.class);
    }

    @Test
    void a_later_formula_may_have_a_number_beside_a_sentinel() {
        Term unset = Terms.eq(BALLOT, Terms.integer(Integer.MIN_VALUE));
        List<Term> given = List.of(Terms.forAll(P, unset));
        Term beside = Terms.integer(Integer.MIN_VALUE + 1);

        try (IncrementalModelFinder finder = IncrementalModelFinder.of(prover, 2, raisedIf(unset))) {
            IncrementalModelFinder.Answer below = finder.refute(given, Terms.forAll(P, Terms.lt(BALLOT, beside)), 1);
            IncrementalModelFinder.Answer above = finder.refute(given, Terms.forAll(P, Terms.le(beside, BALLOT)), 1);

            assertThat(below.structure()).isEmpty();
            assertThat(below.isGivenUp()).isFalse();
            assertThat(above.structure()).isPresent();
        }
    }

    @Test
    void a_sentinel_is_no_bound() {
        Sequent sentinel = raisedIf(Terms.eq(BALLOT, LARGEST));

        assertThat(LargeConstantSubstitutes.withoutFarBounds(sentinel)).isEmpty();
    }
}
