package dev.earshot.verifier.prove.smt;

import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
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
import org.junit.jupiter.api.Test;

class RelevanceTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);

    private static Labelled unique(String field) {
        Function function = Function.of(field, List.of(Sort.PID), Sort.INT, Role.STATE);
        Term same = eq(apply(function, P), apply(function, Q));
        return new Labelled("unique " + field, forAll(List.of(P, Q), implies(same, eq(P, Q))));
    }

    @Test
    void what_is_needed_is_found_although_a_constraint_excludes_all_groups_that_are_searched() {
        Labelled many = new Labelled("many", Terms.le(Terms.integer(20), Terms.n()));
        Labelled needed = unique("name");
        Sequent sequent =
                new Sequent("unique", List.of(many, unique("age"), needed), new Labelled("goal", needed.formula()));

        Sequent lean = new Relevance(new FiniteSolver(new Z3()), 1_000_000, sequent, 20).upTo(19);

        assertThat(lean.hypotheses()).containsExactly(many, needed);
    }

    /** One process alone does not need it. */
    @Test
    void what_two_processes_need_stays_where_all_hypotheses_came_back() {
        Labelled needed = unique("name");
        Sequent sequent = new Sequent("unique", List.of(needed), new Labelled("goal", needed.formula()));

        Sequent lean = new Relevance(new FiniteSolver(new Z3()), 1_000_000, sequent, 1).upTo(3);

        assertThat(lean.hypotheses()).containsExactly(needed);
    }
}
