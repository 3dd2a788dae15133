package dev.earshot.verifier.prove.smt;

import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The tests of witnesses on small groups have a budget. */
class WitnessBudgetTest {
    private static final int CONSTANTS = 14;

    /** At most one constant is not 0, so each is a wrong witness, and each needs a counterexample of its own. */
    private static Sequent withWrongWitnesses() {
        List<Term> constants = new ArrayList<>();
        List<Labelled> hypotheses = new ArrayList<>();
        for (int i = 0; i < CONSTANTS; i++) {
            Term next = apply(Function.of("c" + i, List.of(), Sort.INT, Role.SKOLEM));
            constants.forEach(other ->
                    hypotheses.add(new Labelled("one is 0", or(eq(next, integer(0)), eq(other, integer(0))))));
            constants.add(next);
        }
        Var p = Var.fresh("p", Sort.PID);
        Var v = Var.fresh("v", Sort.INT);
        Term x = apply(Function.of("x", List.of(Sort.PID), Sort.INT, Role.SKOLEM), p);
        hypotheses.add(new Labelled("all hold 0", forAll(p, eq(x, integer(0)))));
        Term goal = exists(v, forAll(p, and(le(v, x), le(x, v))));
        return new Sequent("wrong witnesses", hypotheses, new Labelled("all hold one value", goal));
    }

    private static List<Long> efforts(long perSequent) {
        Z3 z3 = new Z3();
        Settings.Attempt attempt = new Settings.Attempt(Tier.LEAN, new Effort(1_000, perSequent), 0);
        Settings settings = new Settings(List.of(attempt), Effort.USUAL, 1, 1, 1);
        List<Long> efforts = new ArrayList<>();
        new ProofSearch(
                        settings,
                        new GuidedSolver(z3),
                        new FiniteSolver(z3),
                        new QuorumLaws((law, table) -> Optional.empty(), units -> {}, () -> false),
                        efforts::add,
                        AttemptTrace.none())
                .proves(
                        withWrongWitnesses(),
                        new ProofStrategy(
                                "lean",
                                ProofStrategy.Stage.LONG,
                                Tier.LEAN,
                                ProofStrategy.Premises.ALL,
                                ProofStrategy.CaseSplitting.SPLIT));
        return efforts;
    }

    @Test
    void no_witness_is_tested_once_the_budget_is_used_up() {
        long budget = 1_000;
        assertThat(beforeTheLast(efforts(100 * budget))).isGreaterThan(2 * budget);
        assertThat(beforeTheLast(efforts(budget))).isLessThan(2 * budget);
    }

    private static long beforeTheLast(List<Long> efforts) {
        return efforts.stream().limit(efforts.size() - 1L).mapToLong(it -> it).sum();
    }
}
