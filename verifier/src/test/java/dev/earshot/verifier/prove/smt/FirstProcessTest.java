package dev.earshot.verifier.prove.smt;

import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.transition.Vocabulary.heard;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** False goals that would be proved if "is the first process" were rewritten wrongly into a test of a position. */
class FirstProcessTest {
    private final Z3 z3 = new Z3();
    private final Var p = Var.fresh("p", Sort.PID);
    private final Term first = apply(Function.IN_TURN, integer(0));
    private final Term leader = apply(Function.of("leader", List.of(), Sort.PID, Role.STATE));

    @Test
    void a_hypothesis_about_the_first_process_gives_position_0_and_no_other() {
        assertThat(proves(sequent(standsAt(leader, 0), eq(leader, first)))).isTrue();
        assertFalseAndUnproved(sequent(standsAt(leader, 1), eq(leader, first)));
    }

    @Test
    void not_every_process_is_the_first_on_either_side_of_the_equation() {
        assertFalseAndUnproved(sequent(forAll(p, eq(p, first))));
        assertFalseAndUnproved(sequent(forAll(p, eq(first, p))));
        assertFalseAndUnproved(sequent(eq(leader, first)));
        assertFalseAndUnproved(sequent(eq(first, leader)));
    }

    @Test
    void a_hypothesis_that_a_process_is_not_the_first_stays_satisfiable() {
        assertFalseAndUnproved(sequent(standsAt(leader, 1), not(eq(leader, first))));
    }

    @Test
    void the_process_of_another_turn_is_not_the_first() {
        Term second = apply(Function.IN_TURN, integer(1));

        assertFalseAndUnproved(sequent(standsAt(leader, 0), eq(leader, second)));
    }

    @Test
    void to_hear_the_first_process_is_not_to_be_it() {
        assertFalseAndUnproved(sequent(forAll(p, implies(heard(p, first), standsAt(p, 0)))));
        assertFalseAndUnproved(sequent(standsAt(leader, 0), heard(first, leader)));
    }

    private static Term standsAt(Term process, int position) {
        return eq(apply(Function.POSITION, process), integer(position));
    }

    private static Sequent sequent(Term goal, Term... hypotheses) {
        return new Sequent(
                "first process",
                Stream.of(hypotheses).map(each -> new Labelled("given", each)).toList(),
                new Labelled("goal", goal));
    }

    private void assertFalseAndUnproved(Sequent sequent) {
        assertThat(new FiniteSolver(z3).refute(sequent, 3, 100_000)).isInstanceOf(SearchResult.Found.class);
        assertThat(proves(sequent)).as("a proof of %s", sequent).isFalse();
    }

    private boolean proves(Sequent sequent) {
        return new Prover(Settings.USUAL).proveForAll(sequent) instanceof Outcome.Proved;
    }
}
