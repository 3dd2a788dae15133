package dev.earshot.verifier.verdict.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Parameter;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClaimStatusTableTest {
    private final Spec<Object> spec = new Spec<>(List.of(First.class, Second.class));

    static class First {
        @Parameter("a threshold")
        final int t = 0;
    }

    static class Second extends First {
        @Parameter("another threshold")
        @SuppressWarnings("HidingField") // the slip under test
        final int t = 1;
    }

    @Test
    void only_an_account_whose_claims_all_hold_succeeds() {
        assertThat(ClaimStatusTable.of(spec).outcome()).isEqualTo(OverallOutcome.NOTHING_CLAIMED);
        spec.property("a", g -> true);
        spec.property("b", g -> true);
        ClaimStatusTable account = ClaimStatusTable.of(spec);
        account.record("a", ClaimStatus.HOLDS);
        assertThat(account.outcome()).isEqualTo(OverallOutcome.UNDECIDED);
        account.select(List.of("a"));
        assertThat(account.outcome()).isEqualTo(OverallOutcome.HOLDS);
        account.besides(ClaimStatus.REFUTED);
        assertThat(account.outcome()).isEqualTo(OverallOutcome.REFUTED);
    }

    @Test
    void a_second_restriction_adds_to_the_first() {
        Spec.Invariant invariant = spec.invariant("a", g -> true);
        Spec.EveryRound step = spec.step("b", (before, after) -> true);
        Spec.EveryRound assumption = spec.assume("c", g -> true);
        for (Class<?> round : List.of(First.class, Second.class, First.class)) {
            invariant.after(round);
            step.in(round);
            assumption.in(round);
        }

        assertThat(ClaimMessages.rounds(spec, "a")).isEqualTo("after First and Second");
        assertThat(ClaimMessages.rounds(spec, "b")).isEqualTo("in First and Second");
        assertThat(spec.assumptions().get(0).rounds()).containsExactly(true, true);
    }

    @Test
    void two_parameters_of_one_name_are_refused() {
        assertThatThrownBy(() -> Protocol.parameterTexts(Second.class))
                .hasMessage("two parameters have the name t, in " + First.class.getName() + " and in "
                        + Second.class.getName() + "; values are given by name, so rename one");
    }
}
