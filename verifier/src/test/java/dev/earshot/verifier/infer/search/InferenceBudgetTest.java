package dev.earshot.verifier.infer.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.verifier.logic.formula.structure.EvaluationMeter;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InferenceBudgetTest {
    private final InferenceBudget budget = new InferenceBudget(1_000, () -> false);

    private void assertIsSpentAfter(long more) {
        budget.spend(more);
        assertThatThrownBy(() -> budget.spend(1)).isInstanceOf(InferenceBudget.BudgetSpentException.class);
    }

    @Test
    void a_goal_without_progress_ends_with_its_share() {
        budget.startGoal(0.6);

        assertIsSpentAfter(600);
    }

    @Test
    void each_proof_lets_a_goal_go_on_for_a_while() {
        budget.startGoal(0.6);
        budget.spend(590);

        budget.extendGoal();

        assertIsSpentAfter(100);
    }

    @Test
    void later_goals_keep_an_eighth() {
        budget.startGoal(0.6);
        budget.charge(850);

        budget.extendGoal();

        assertIsSpentAfter(25);
    }

    @Test
    void after_eight_lemmas_each_that_is_given_up_costs_more() {
        budget.startGoal(0.6);

        IntStream.range(0, 10).forEach(any -> budget.giveUpLemma());

        assertThat(budget.spent()).isEqualTo(8 * 10 + 20 + 30);
    }

    @Test
    void evaluating_states_is_charged() {
        EvaluationMeter evaluations = new EvaluationMeter();
        budget.include(evaluations);

        evaluations.spend(1_500);

        assertIsSpentAfter(500);
    }
}
