package dev.earshot.verifier.prove.smt;

import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.get;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.isPresent;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The search that tries the first processes only as witnesses, against the one that tries all. */
class RenamedSearchTest {
    private static final long UNITS = 5_000_000;

    private static final Function MARKED = Function.of("marked", List.of(Sort.PID), Sort.BOOL, Role.STATE);
    private static final Function CHOSEN = Function.of("chosen", List.of(), new Sort.Option(Sort.PID), Role.STATE);
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Var Q = Var.fresh("q", Sort.PID);

    private final FiniteSolver finite = new FiniteSolver(new Z3());

    private static Sequent sequent(Term goal, Term... hypotheses) {
        return new Sequent(
                "tried",
                Stream.of(hypotheses).map(it -> new Labelled("given", it)).toList(),
                new Labelled("goal", goal));
    }

    private void assertRefuted(Sequent sequent) {
        assertThat(finite.refuteLikelyValid(sequent, 3, UNITS)).isInstanceOf(SearchResult.Found.class);
    }

    @Test
    void two_quantifiers_may_need_two_witnesses() {
        assertRefuted(sequent(or(forAll(P, apply(MARKED, P)), forAll(Q, not(apply(MARKED, Q))))));
        assertRefuted(sequent(forAll(P, forAll(Q, eq(apply(MARKED, P), apply(MARKED, Q))))));
    }

    @Test
    void the_witness_may_be_another_than_the_first_in_the_ring() {
        assertRefuted(sequent(forAll(P, le(apply(Function.POSITION, P), integer(1)))));
    }

    @Test
    void the_witness_may_be_another_than_a_coordinator_who_is_fixed() {
        assertRefuted(sequent(forAll(P, eq(P, apply(Vocabulary.COORDINATOR, integer(-3))))));
    }

    @Test
    void the_witness_may_be_another_than_the_process_in_an_empty_option() {
        assertRefuted(sequent(forAll(P, eq(P, get(apply(CHOSEN)))), not(isPresent(apply(CHOSEN)))));
    }

    @Test
    void a_valid_goal_takes_less_effort() {
        Term marked = count(Q, and(apply(MARKED, Q), Vocabulary.heard(P, Q)));
        Sequent valid = sequent(forAll(P, le(marked, count(Q, Vocabulary.heard(P, Q)))));

        SearchResult renamed = finite.refuteLikelyValid(valid, 7, UNITS);

        assertThat(renamed).isInstanceOf(SearchResult.None.class);
        assertThat(3 * renamed.effort())
                .isLessThan(finite.refute(valid, 7, UNITS).effort());
    }

    @Test
    void a_search_that_leaves_out_far_coordinators_says_so_and_is_not_repeated() {
        Term phase = apply(Vocabulary.PHASE);
        Term marked = apply(MARKED, apply(Vocabulary.COORDINATOR, phase));
        Sequent valid = sequent(marked, forAll(P, apply(MARKED, P)), le(phase, integer(1000)));

        SearchResult renamed = finite.refuteLikelyValid(valid, 3, UNITS);

        assertThat(renamed)
                .isInstanceOfSatisfying(
                        SearchResult.GaveUp.class,
                        it -> assertThat(it.reason()).isEqualTo("numbers of coordinators near 1000 are not searched"));
        assertThat(renamed.effort()).isLessThan(finite.refute(valid, 3, UNITS).effort());
    }

    @Tag("medium")
    @Test
    void both_searches_agree_on_random_sequents() {
        assertAgreement(60);
    }

    @Tag("heavy")
    @Test
    void both_searches_agree_on_many_random_sequents() {
        assertAgreement(300);
    }

    private void assertAgreement(int seeds) {
        int refuted = 0;
        for (int seed = 0; seed < seeds; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Sequent sequent = sequent(formula(random, List.of(), 5), formula(random, List.of(), 4));
            int n = 2 + random.nextInt(3);

            SearchResult usual = finite.refute(sequent, n, UNITS);

            assertThat(finite.refuteLikelyValid(sequent, n, UNITS))
                    .as("seed " + seed + ", n = " + n + ": " + sequent)
                    .hasSameClassAs(usual);
            refuted += usual instanceof SearchResult.Found ? 1 : 0;
        }
        assertThat(refuted).isBetween(seeds / 5, seeds - seeds / 10);
    }

    private static Term formula(SplittableRandom random, List<Var> scope, int depth) {
        int kind = scope.isEmpty() && depth <= 2 ? 0 : depth <= 0 ? 7 : random.nextInt(scope.isEmpty() ? 6 : 8);
        if (kind < 2) {
            Var variable = Var.fresh("p", Sort.PID);
            List<Var> wider = new ArrayList<>(scope);
            wider.add(variable);
            Term body = formula(random, wider, depth - 1);
            return random.nextBoolean() ? forAll(variable, body) : exists(variable, body);
        }
        if (kind < 6) {
            Term a = formula(random, scope, depth - 1);
            Term b = formula(random, scope, depth - 1);
            return List.of(and(a, b), or(a, b), not(and(a, b)), eq(a, b)).get(kind - 2);
        }
        Term a = process(random, scope);
        Term atom = List.of(apply(MARKED, a), eq(a, process(random, scope)), Vocabulary.heard(a, scope.get(0)))
                .get(random.nextInt(3));
        return random.nextBoolean() ? atom : not(atom);
    }

    private static Term process(SplittableRandom random, List<Var> scope) {
        return switch (random.nextInt(30)) {
            case 0 -> apply(Function.IN_TURN, integer(random.nextInt(2)));
            case 1, 2 -> apply(Vocabulary.COORDINATOR, integer(-random.nextInt(4)));
            case 3, 4 -> get(apply(CHOSEN));
            default -> scope.get(random.nextInt(scope.size()));
        };
    }
}
