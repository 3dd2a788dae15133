package dev.earshot.verifier.prove.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EffortMeterTest {
    private static final Var P = Var.fresh("p", Sort.PID);
    private static final Function FLAG = Function.of("flag", List.of(Sort.PID), Sort.BOOL, Role.STATE);
    private static final Sequent FALSE =
            new Sequent("flags", List.of(), new Labelled("all", Terms.forAll(P, Terms.apply(FLAG, P))));

    @Test
    void the_action_runs_from_the_total_on_until_it_is_done() {
        EffortMeter meter = new EffortMeter();
        List<Long> asked = new ArrayList<>();
        meter.whenReached(3, () -> {
            asked.add(meter.spent());
            return asked.size() == 2;
        });

        for (int i = 0; i < 6; i++) {
            meter.spend(1);
        }

        assertThat(asked).containsExactly(3L, 4L);
    }

    @Test
    void the_same_question_is_charged_the_same_and_more_than_the_solver_counts() {
        try (VerificationScheduler scheduler = new VerificationScheduler(1, (done, total, task) -> {})) {
            SearchResult search = scheduler.prover(Settings.USUAL).refute(FALSE, 3);
            long once = scheduler.meter().spent();

            assertThat(scheduler.prover(Settings.USUAL).refute(FALSE, 3)).isInstanceOf(SearchResult.Found.class);

            assertThat(once).isGreaterThan(search.effort());
            assertThat(scheduler.meter().spent()).isEqualTo(2 * once);
        }
    }

    @Test
    void a_prover_with_a_total_budget_answers_no_more_once_that_is_spent() {
        try (VerificationScheduler scheduler = new VerificationScheduler(1, (done, total, task) -> {})) {
            assertThat(scheduler.prover(Settings.USUAL).refute(FALSE, 3)).isInstanceOf(SearchResult.Found.class);
            long once = scheduler.meter().spent();
            Prover limited = scheduler.prover(Settings.USUAL, once + 1);

            assertThat(limited.refute(FALSE, 3)).isInstanceOf(SearchResult.Found.class);
            assertThat(limited.refute(FALSE, 3)).isInstanceOf(SearchResult.GaveUp.class);
            assertThat(scheduler.meter().spent()).isEqualTo(once);
        }
    }
}
