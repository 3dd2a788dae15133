package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.ExplorationOptions.Budget;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Validity cannot tell initial states apart before a decision, so they are one class until that round is over. */
class InitialClassesTest {
    static final class Largest extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Flood());
        }

        final class Flood extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!decided() && in.size() > 0) {
                    decide(in.max(v -> v));
                }
            }
        }
    }

    private static Exploration explored(PairClaim<Largest> claim, int n, long steps) {
        return Explorer.explore(
                Protocol.of(Largest::new, spec -> spec.property("claim", claim)),
                ExplorationOptions.of(n)
                        .withValues(3)
                        .withoutRenaming()
                        .withBudget(new Budget(1_000_000, 1L << 28, Optional.empty(), steps)));
    }

    @Test
    void a_true_claim_is_undecided_if_the_budget_ends_within_the_round() {
        assertThat(explored(Consensus.validity(p -> p.x), 4, 500))
                .isInstanceOfSatisfying(
                        Exploration.Exhausted.class, it -> assertThat(it.why()).isEqualTo("more than 500 steps"));
    }

    @Test
    void a_false_claim_is_still_refuted_in_that_round() {
        assertThat(explored((init, now) -> now.forAll(p -> !p.decided() || init.forAll(q -> p.decided(q.x))), 4, 500))
                .isInstanceOf(Exploration.Refuted.class);
    }

    private static PairClaim<Largest> dividingBySupportersLess(int less) {
        return (init, now) -> now.forAll(p -> !p.decided() || 2 / (init.count(q -> p.decided(q.x)) - less) > 0);
    }

    @Test
    void a_claim_that_throws_is_an_error_only_if_it_does_so_in_a_run() {
        assertThat(explored(dividingBySupportersLess(0), 2, Long.MAX_VALUE)).isInstanceOf(Exploration.Holds.class);
        assertThatThrownBy(() -> explored(dividingBySupportersLess(1), 2, Long.MAX_VALUE))
                .isInstanceOf(ProtocolException.class);
    }
}
