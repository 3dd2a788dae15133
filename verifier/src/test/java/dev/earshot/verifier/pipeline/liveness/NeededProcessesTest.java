package dev.earshot.verifier.pipeline.liveness;

import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Each way to single a process out makes it needed. */
@NullMarked
class NeededProcessesTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);

    private static final Function DONE = field("done", Sort.BOOL);
    private static final Function LEADS = field("leads", Sort.BOOL);
    private static final Function STAGE = field("stage", Sort.INT);
    /** No round changes these. */
    private static final Function CHAIR = field("chair", Sort.BOOL);

    private static final Function PARENT = field("parent", Sort.PID);

    private static final Term IS_DONE = apply(DONE, P);
    private static final Term IS_FIRST = eq(apply(Function.POSITION, P), integer(0));

    private static Function field(String name, Sort sort) {
        return Function.of(name, List.of(Sort.PID), sort, Role.STATE);
    }

    private static List<String> ofGoal(Term goal) {
        return texts(NeededProcesses.toAct(goal, Set.of(DONE, LEADS, STAGE), any -> false));
    }

    private static List<String> texts(List<Term> needs) {
        return needs.stream().map(LiveProcessTerms::text).toList();
    }

    @Test
    void what_is_asked_of_all_needs_nobody_in_particular() {
        assertThat(ofGoal(forAll(P, IS_DONE))).isEmpty();
        assertThat(ofGoal(not(exists(P, not(IS_DONE))))).isEmpty();
        assertThat(NeededProcesses.toHear(exists(Q, forAll(P, Vocabulary.heard(P, Q)))))
                .isEmpty();
    }

    @Test
    void a_position_names_its_process_under_any_quantifiers() {
        assertThat(ofGoal(forAll(P, implies(IS_FIRST, IS_DONE)))).containsExactly("live(in-turn(0))");
        assertThat(ofGoal(not(exists(P, Terms.and(IS_FIRST, not(IS_DONE)))))).containsExactly("live(in-turn(0))");
        assertThat(texts(NeededProcesses.toHear(forAll(Q, forAll(P, implies(IS_FIRST, Vocabulary.heard(P, Q)))))))
                .containsExactly("live(in-turn(0))");
    }

    @Test
    void a_guard_must_select_a_live_process() {
        assertThat(ofGoal(forAll(P, implies(apply(CHAIR, P), IS_DONE))))
                .containsExactly("(exists p. chair(p)) => exists p. chair(p) && live(p)");
    }

    @Test
    void of_two_fields_that_change_each_may_be_the_guard() {
        assertThat(ofGoal(forAll(P, implies(apply(LEADS, P), IS_DONE))))
                .containsExactly(
                        "(exists p. !done(p)) => exists p. !done(p) && live(p)",
                        "(exists p. leads(p)) => exists p. leads(p) && live(p)");
    }

    @Test
    void alternatives_that_are_all_false_at_the_start_hide_no_guard() {
        Term goal = forAll(P, Terms.or(apply(LEADS, P), IS_DONE));

        assertThat(NeededProcesses.toAct(goal, Set.of(DONE, LEADS), any -> true))
                .isEmpty();
    }

    @Test
    void a_guard_inside_a_term_makes_all_needed() {
        assertThat(ofGoal(forAll(P, lt(Terms.ite(IS_FIRST, integer(0), integer(-1)), apply(STAGE, P)))))
                .isNotEmpty();
    }

    @Test
    void a_witness_and_a_process_in_a_field_must_be_live() {
        assertThat(ofGoal(exists(P, IS_DONE))).containsExactly("exists p. done(p) && live(p)");
        assertThat(ofGoal(forAll(P, apply(DONE, apply(PARENT, P)))))
                .containsExactly("forall p. done(parent(p)) && live(parent(p))");
    }

    @Test
    void a_count_must_do_whichever_crashed_processes_are_counted() {
        assertThat(ofGoal(lt(integer(2), count(P, IS_DONE))))
                .singleElement()
                .asString()
                .contains("3 <= |{p : done(p) && live(p)}|");
        assertThat(ofGoal(lt(count(P, not(IS_DONE)), integer(2))))
                .singleElement()
                .asString()
                .contains("|{p : !(done(p) && live(p))}| <= 1");
    }
}
