package dev.earshot.verifier.smt;

import static dev.earshot.verifier.formula.Terms.apply;
import static dev.earshot.verifier.formula.Terms.eq;
import static dev.earshot.verifier.formula.Terms.forAll;
import static dev.earshot.verifier.formula.Terms.integer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.attempts.AttemptTrace;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.reduction.Splitting;
import dev.earshot.verifier.reduction.Tier;
import dev.earshot.verifier.smt.strategy.ProofStrategy;
import dev.earshot.verifier.smt.strategy.SequentPreprocessing;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The strategy that knows the first process by its position, with no search of small groups before it. */
class ByPositionsTest {
    private final Z3 z3 = new Z3();

    private boolean proves(Sequent sequent) {
        ProofStrategy strategy = ProofStrategy.TABLE.stream()
                .filter(it -> it.form() == SequentPreprocessing.BY_POSITIONS && it.tier() == Tier.WHOLE)
                .findFirst()
                .orElseThrow();
        return new ProofSearch(
                        Settings.USUAL, new GuidedSolver(z3), new FiniteSolver(z3), units -> {}, AttemptTrace.none())
                .proves(sequent, strategy);
    }

    private static Sequent standsAt(int turn, int position) {
        Var p = Var.fresh("p", Sort.PID);
        Term goal = forAll(
                p,
                eq(eq(p, apply(Function.IN_TURN, integer(turn))), eq(apply(Function.POSITION, p), integer(position))));
        return new Sequent("turn " + turn, List.of(), new Labelled("is at " + position, goal));
    }

    /** A lone process has every turn, so only turn 0 is always that position. */
    @Test
    void it_proves_no_position_that_is_wrong_by_one_or_wrong_for_one_process() {
        assertThat(Splitting.byPositions(standsAt(0, 0)).goal().formula().toString())
                .doesNotContain("in-turn");
        assertThat(new FiniteSolver(z3).refute(standsAt(0, 0), 3, 100_000)).isInstanceOf(SearchResult.None.class);
        assertThat(proves(standsAt(0, 0))).isTrue();
        assertThat(proves(standsAt(0, 1))).isFalse();
        assertThat(proves(standsAt(1, 0))).isFalse();
        assertThat(proves(standsAt(1, 1))).isFalse();
    }

    @Tag("slow")
    @Test
    void it_proves_that_later_ballots_of_disk_paxos_keep_the_decision() {
        Sequent sequent =
                Obligations.of(Reader.create()
                                .read(Protocol.of(DiskPaxos.class, Map.of()))
                                .orElseThrow()
                                .model())
                        .stream()
                        .filter(each -> each.name().equals("Load keeps: HInv6 later ballots"))
                        .findFirst()
                        .orElseThrow()
                        .alternatives()
                        .get(0);

        assertThat(proves(sequent)).isTrue();
    }
}
