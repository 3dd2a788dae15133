package dev.earshot.verifier.prove.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class VerificationBudgetTest {
    private final VerificationBudget budget = new VerificationBudget();

    @Test
    void a_part_shares_the_limit_of_the_whole() {
        budget.open(100);
        budget.draw(60);
        budget.open(1_000);

        assertThat(budget.left()).isEqualTo(40);
        budget.draw(41);
        assertThat(budget.isSpent()).isTrue();
    }

    @Test
    void the_display_never_rises() {
        budget.open(100);
        budget.draw(97);
        assertThat(budget.percentLeft()).isEqualTo(3);

        budget.add(100);

        assertThat(budget.left()).isEqualTo(103);
        assertThat(budget.percentLeft()).isEqualTo(3);
    }
}
