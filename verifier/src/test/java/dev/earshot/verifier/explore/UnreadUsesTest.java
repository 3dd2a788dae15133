package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.bytecode.BudgetedReader;
import dev.earshot.verifier.explore.answer.Continuation;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.answer.FairCycle;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Fairness;
import dev.earshot.verifier.explore.question.Goal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No verdict rests on the relation where a search runs what the relation does not show. */
@Tag("medium")
class UnreadUsesTest {
    private static final ExplorationOptions ALONE = ExplorationOptions.of(1);

    static class Idle extends DecidingProcess<Boolean, Integer> {
        boolean flag;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Step(), new OtherStep());
        }

        void step() {}

        class Step extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                step();
            }
        }

        final class OtherStep extends Step {}
    }

    /** Throws in phase 15, whose successor comes first in the table. */
    static final class ByPhase extends Idle {
        Optional<Boolean> vote = Optional.empty();

        @Override
        void step() {
            Set<Integer> open = new HashSet<>();
            open.add(phase());
            open.add(phase() + 1);
            flag = open.stream().anyMatch(it -> it == phase() || vote.get());
        }
    }

    /** Throws in some JVMs, once the vote is gone. */
    static final class BySalt extends Idle {
        Optional<Boolean> vote = Optional.of(false);

        @Override
        void step() {
            flag = Set.of(1, 2).stream().anyMatch(it -> it == 1 || vote.get());
            vote = Optional.empty();
        }
    }

    @Test
    void code_that_throws_in_some_order_of_a_hash_table_is_not_said_to_be_defined() {
        assertThat(Explorer.explore(Protocol.of(ByPhase::new), ALONE)).isInstanceOf(Exploration.NotRefuted.class);
        assertThat(Explorer.explore(Protocol.of(ByPhase::new), ALONE.withRounds(32)))
                .isInstanceOf(Exploration.Refuted.class);
    }

    @Test
    void nor_is_code_that_throws_in_some_jvms() {
        assertThat(Explorer.explore(Protocol.of(BySalt::new), ALONE.withRounds(1)))
                .isInstanceOf(Exploration.NotRefuted.class);
    }

    static final class Relinks extends Idle {
        Optional<Boolean> vote = Optional.empty();

        @Override
        void step() {
            LinkedHashSet<Integer> open = new LinkedHashSet<>();
            Set<Integer> into = open;
            into.addAll(new HashSet<>(List.of(phase(), phase() + 1)));
            flag = open.stream().anyMatch(it -> it == phase() || vote.get());
        }
    }

    static final class Lists extends Idle {
        Optional<Boolean> vote = Optional.empty();

        @Override
        void step() {
            List<Integer> open = new ArrayList<>();
            Collection<Integer> into = open;
            into.addAll(new HashSet<>(List.of(phase(), phase() + 1)));
            flag = open.stream().anyMatch(it -> it == phase() || vote.get());
        }
    }

    @Test
    void a_copy_that_is_filled_through_an_interface_has_the_order_of_the_hash_table() {
        assertThat(List.of(Protocol.of(Relinks::new), Protocol.of(Lists::new)))
                .allSatisfy(each -> assertThat(Explorer.explore(each, ALONE.withRounds(32)))
                        .isInstanceOf(Exploration.Refuted.class));
    }

    static final class ClaimByPhase extends Idle {
        Optional<Boolean> vote = Optional.empty();

        static Protocol<ClaimByPhase> protocol() {
            return Protocol.of(ClaimByPhase::new)
                    .withClaims(spec -> spec.property(
                            "open",
                            g -> g.forAll(p -> new HashSet<>(List.of(g.phase(), g.phase() + 1))
                                    .stream().anyMatch(it -> it == g.phase() || p.vote.get()))));
        }
    }

    @Test
    void a_claim_that_throws_in_some_order_of_a_hash_table_does_not_hold() {
        Protocol<?> protocol = ClaimByPhase.protocol();

        assertThat(Explorer.explore(protocol, ALONE)).isInstanceOf(Exploration.NotRefuted.class);
        assertThatThrownBy(() -> Explorer.explore(protocol, ALONE.withRounds(32)))
                .hasMessageContaining("threw NoSuchElementException");
    }

    /** The vote stays, so that the test has one result in all JVMs. The relation does not show that it stays. */
    static final class ClaimBySalt extends Idle {
        Optional<Boolean> vote = Optional.of(false);

        static Protocol<ClaimBySalt> protocol() {
            return Protocol.of(ClaimBySalt::new)
                    .withClaims(spec -> spec.property(
                            "open", g -> g.forAll(p -> Set.of(1, 2).stream().anyMatch(it -> it == 1 || p.vote.get()))));
        }
    }

    @Test
    void nor_does_a_claim_that_may_throw_in_some_jvms() {
        assertThat(Explorer.explore(ClaimBySalt.protocol(), ALONE)).isInstanceOf(Exploration.NotRefuted.class);
    }

    static final class ClaimWithoutLoop extends Idle {
        Optional<Boolean> vote = Optional.of(true);

        @Override
        void step() {
            flag = Set.of(1, 2).stream().anyMatch(it -> it == phase());
        }
    }

    @Test
    void a_claim_that_goes_through_processes_alone_does_not_depend_on_hash_tables() {
        Protocol<?> protocol = Protocol.of(ClaimWithoutLoop::new)
                .withClaims(spec -> spec.property("voted", g -> g.forAll(p -> p.vote.get())));

        assertThat(Explorer.explore(protocol, ALONE)).isInstanceOf(Exploration.Holds.class);
    }

    record Ballot(int number) {
        @Override
        public int hashCode() {
            return Math.multiplyExact(number, 1_000_003);
        }
    }

    static final class Adds extends Idle {
        @Override
        void step() {
            Set<Optional<Ballot>> seen = new HashSet<>();
            flag = seen.add(Optional.of(new Ballot(phase())));
        }
    }

    static final class Distinguishes extends Idle {
        @Override
        void step() {
            flag = Stream.of(new Ballot(phase())).distinct().count() == 1;
        }
    }

    @Test
    void a_key_with_its_own_hash_code_is_refused() {
        for (Protocol<?> each : List.of(Protocol.of(Adds::new), Protocol.of(Distinguishes::new))) {
            assertThat(BudgetedReader.of(each, Set.of(), () -> {}).refusals().toString())
                    .contains("of values of Ballot, which has a custom hashCode; remove that hashCode");
            assertThat(Explorer.explore(each, ALONE)).isInstanceOf(Exploration.NotRefuted.class);
        }
    }

    @Test
    void no_cycle_avoids_a_goal_that_holds_within_a_late_phase() {
        Protocol<Idle> protocol = Protocol.of(Idle::new)
                .withClaims(
                        spec -> spec.termination("ends").then("half", g -> true).then("late", g -> g.round() == 81));

        assertThat(Explorer.cycle(protocol, ALONE, "ends", new Fairness<>(List.of(), List.of())))
                .isInstanceOf(FairCycle.None.class);
    }

    static final class Expires extends Idle {
        int deadline = Integer.MAX_VALUE;

        @Override
        void step() {
            flag = phase() == deadline;
        }
    }

    @Test
    void an_edited_state_may_hold_a_phase_that_the_code_never_stores() {
        Protocol<Expires> protocol =
                Protocol.of(Expires::new).withClaims(spec -> spec.property("in time", g -> g.none(p -> p.flag)));
        List<List<Object>> state = List.of(List.of(40, false, Optional.empty()));
        Moment start = new Moment(0, PidSet.all(1), state, state);
        Schedule edited = new Schedule(
                Expires.class.getName(), Map.of(), List.of(false), List.of(), List.of(), List.of(), Optional.of(start));

        assertThat(Continuations.find(protocol, edited, new Goal.Break("in time")))
                .isNotEqualTo(new Continuation.None(OptionalInt.empty()));
    }
}
