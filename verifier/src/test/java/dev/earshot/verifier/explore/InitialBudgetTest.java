package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.ExplorationOptions.Budget;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Six processes whose inputs are sets of processes have 2^36 assignments of inputs. */
class InitialBudgetTest {
    static class Forgetting extends DecidingProcess<PidSet, Boolean> {
        @Override
        protected void init(PidSet input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Silence());
        }

        static final class Silence extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {}
        }
    }

    static final class Keeping extends Forgetting {
        PidSet neighbours;

        @Override
        protected void init(PidSet input) {
            neighbours = input;
        }
    }

    private static <P extends Forgetting> Exploration explored(Supplier<P> maker) {
        return Explorer.explore(
                Protocol.of(maker, spec -> spec.invariant("undecided", g -> g.none(P::decided))),
                ExplorationOptions.of(6).withBudget(new Budget(1_000, 1L << 28, Optional.empty())));
    }

    @Test
    void inputs_that_give_the_same_state_are_enumerated_once() {
        assertThat(explored(Forgetting::new)).isInstanceOf(Exploration.Holds.class);
    }

    @Test
    void initial_states_beyond_the_budget_are_not_enumerated() {
        assertThat(explored(Keeping::new))
                .isInstanceOfSatisfying(
                        Exploration.Exhausted.class,
                        exhausted -> assertThat(exhausted.why())
                                .isEqualTo("more than the budget in initial states alone: each of 6 processes starts in"
                                        + " one of 64 states"));
    }
}
