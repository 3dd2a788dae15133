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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GroundingTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Function FLAG = Function.of("flag", List.of(Sort.PID), Sort.BOOL, Role.STATE);

    @Test
    void writing_a_formula_out_ends_when_the_solver_is_cancelled() {
        Term all = Terms.forAll(P, Terms.apply(FLAG, P));
        SearchDomains domains = SearchDomains.of(new Sequent("flags", List.of(), new Labelled("all", all)), 3);
        Z3 z3 = new Z3();

        String outcome = z3.unlessCancelled("ended", context -> {
            Grounding grounding = new Grounding(context, domains.structure(), Map.of(), domains, false, z3);
            z3.cancel();
            return grounding.proposition(all).toString();
        });

        assertThat(outcome).isEqualTo("ended");
    }

    /** That one entry of a map is small. A larger offset of its key widens the range of all integers. */
    private static Sequent lookUp(int offset) {
        Function key = Function.of("key", List.of(Sort.PID), Sort.INT, Role.STATE);
        Function entry = Function.of("entry", List.of(Sort.PID, Sort.INT), Sort.INT, Role.STATE);
        Term own = Terms.apply(entry, P, Terms.add(Terms.apply(key, P), Terms.integer(offset)));
        return new Sequent(
                "look-up", List.of(), new Labelled("none", Terms.forAll(P, Terms.lt(own, Terms.integer(1_000)))));
    }

    @Tag("medium")
    @Test
    void a_search_gives_up_on_formulas_that_take_too_many_gates() {
        FiniteSolver solver = new FiniteSolver(new Z3());

        assertThat(solver.refute(lookUp(1), 3, 1_000_000)).isInstanceOf(SearchResult.Found.class);
        assertThat(solver.refute(lookUp(39), 3, 1_000_000))
                .isEqualTo(new SearchResult.GaveUp("the formulas are too large to write out", 1_000_000));
    }

    @Tag("heavy")
    @Test
    void a_witness_may_take_more_gates() {
        FiniteSolver solver = new FiniteSolver(new Z3());

        assertThat(solver.refuteLikelyValid(lookUp(20), 3, 8_000_000)).isInstanceOf(SearchResult.GaveUp.class);
        assertThat(solver.forWitnesses().refuteLikelyValid(lookUp(20), 3, 8_000_000))
                .isInstanceOf(SearchResult.Found.class);
    }

    @Tag("medium")
    @Test
    void an_incremental_search_gives_up_too_and_tells_its_work() {
        Labelled goal = lookUp(39).goal();
        Sequent wide = new Sequent("vocabulary", List.of(goal), goal);
        try (IncrementalModelFinder finder = new IncrementalModelFinder(new Z3(), 3, wide, 1_000_000)) {
            IncrementalModelFinder.Answer answer = finder.refute(List.of(), goal.formula(), 1);

            assertThat(answer.isGivenUp()).isTrue();
            assertThat(answer.translated()).isBetween(50_000, 100_000);
        }
    }
}
