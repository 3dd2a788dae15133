package dev.earshot.log.slot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.simulation.Algorithm;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.variation.DecisionFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each fast path is granted by its condition, and lost by an edit that breaks the condition. */
class FastPathsTest {
    record Two<V>(V first, V later) {}

    /** The first phase of Paxos, with a method for each edit. */
    static class Base<V> extends CoordinatedProcess<Two<V>, V> {
        Optional<V> own = Optional.empty();
        Optional<V> accepted = Optional.empty();
        boolean sure;

        @Override
        protected void init(Two<V> input) {
            own = Optional.of(input.first());
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Propose(), new Accept(), new Commit());
        }

        boolean proposes() {
            return id() == coord();
        }

        void proposed(Mailbox<V> in) {
            own = Optional.empty();
        }

        boolean suffices(int votes) {
            return 2 * votes > n();
        }

        void learn() {
            decide(accepted.get());
        }

        void end() {
            sure = false;
        }

        final class Propose extends FromCoordinator<V> {
            @Override
            public void send(Outbox<V> out) {
                if (proposes() && own.isPresent()) {
                    out.broadcast(own.get());
                }
            }

            @Override
            public void update(Mailbox<V> in) {
                if (in.has(coord())) {
                    accepted = Optional.of(in.from(coord()));
                }
                proposed(in);
            }
        }

        final class Accept extends ToCoordinator<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (accepted.isPresent()) {
                    out.send(coord(), true);
                }
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (suffices(in.size())) {
                    sure = true;
                }
            }
        }

        final class Commit extends FromCoordinator<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (sure) {
                    out.broadcast(true);
                }
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (in.has(coord()) && accepted.isPresent()) {
                    learn();
                }
                end();
            }
        }

        static final class Claims<V> implements Specification<Base<V>> {
            @Override
            public void specify(Spec<Base<V>> spec) {
                spec.property("agreement", Consensus.agreement());
                spec.step("irrevocability", Consensus.irrevocability());
            }
        }
    }

    static final class AllSpeak<V> extends Base<V> {
        @Override
        boolean proposes() {
            return true;
        }
    }

    static final class KeepsItsValue<V> extends Base<V> {
        @Override
        void proposed(Mailbox<V> in) {}
    }

    static final class KeepsSomeValues<V> extends Base<V> {
        @Override
        void proposed(Mailbox<V> in) {
            if (own.hashCode() != FirstPhaseProbe.sample(7).hashCode()) {
                own = Optional.empty();
            }
        }
    }

    static final class Half<V> extends Base<V> {
        @Override
        boolean suffices(int votes) {
            return 2 * votes >= n();
        }
    }

    static final class NotAll<V> extends Base<V> {
        @Override
        boolean suffices(int votes) {
            return 2 * votes > n() && votes < n();
        }
    }

    static final class CountsProposals<V> extends Base<V> {
        @Override
        void proposed(Mailbox<V> in) {
            sure = in.isMajority();
            own = Optional.empty();
        }
    }

    static final class StaysSure<V> extends Base<V> {
        @Override
        void end() {}
    }

    static final class DecidesOnce<V> extends Base<V> {
        @Override
        void learn() {
            if (!decided()) {
                decide(accepted.get());
            }
        }
    }

    static final class RestsWhenDecided<V> extends Base<V> {
        @Override
        boolean proposes() {
            return id() == coord() && !decided();
        }
    }

    static final class DecidesAtOnce<V> extends Base<V> {
        @Override
        void proposed(Mailbox<V> in) {
            accepted.ifPresent(this::decide);
            own = Optional.empty();
        }
    }

    static final class FailsOnSamples<V> extends Base<V> {
        @Override
        void learn() {
            throw new IllegalStateException();
        }
    }

    record Loose<V>(Optional<V> value) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Loose<?>;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    static final class HidesItsValue<V> extends Base<V> {
        Loose<V> kept = new Loose<>(Optional.empty());

        @Override
        void proposed(Mailbox<V> in) {
            kept = new Loose<>(own);
            own = Optional.empty();
        }
    }

    private static SlotProtocol slots(Class<?> type) {
        return SlotProtocol.of(Protocol.of(type, Map.of()));
    }

    private static FastPaths proved(SlotProtocol slots) {
        DecisionFacts facts = DecisionFacts.of(slots.protocol()).orElseThrow();
        return slots.proved(facts.repeatableRounds(), facts.needsMajority(slots.earlyRound()))
                .paths();
    }

    @Test
    void proposals_are_direct_if_the_leader_speaks_first_and_early_if_it_forgets_them() {
        assertThat(slots(Base.class).paths()).hasToString("direct proposals, early proposals");
        assertThat(slots(KeepsItsValue.class).paths()).hasToString("direct proposals");
        assertThat(slots(HidesItsValue.class).paths()).hasToString("direct proposals");
        assertThat(slots(AllSpeak.class).paths()).hasToString("none");
    }

    @Test
    void leases_need_followers_that_speak_only_to_the_leader() {
        assertThat(Algorithm.values())
                .filteredOn(it -> it.proved().allowsLeases())
                .containsExactly(Algorithm.SLOT_PAXOS, Algorithm.LAST_VOTING);
    }

    @Test
    void code_that_throws_on_the_samples_gets_no_leases() {
        assertThat(slots(FailsOnSamples.class).proved(0, true).allowsLeases()).isFalse();
    }

    @Test
    void each_proposal_is_checked_before_it_leaves_early() {
        SlotProtocol slots = slots(KeepsSomeValues.class);

        assertThat(slots.mayForget(3, FirstPhaseProbe.sample(6), LogBatch.takeover("a")))
                .isTrue();
        assertThat(slots.mayForget(3, FirstPhaseProbe.sample(7), LogBatch.takeover("a")))
                .isFalse();
    }

    @Test
    void a_decision_is_unsynced_only_after_the_state_before_the_last_rounds_of_its_phase() {
        SlotProtocol slots = SlotProtocol.standard();

        assertThat(List.of(slots.isImplied(6, 6), slots.isImplied(7, 6))).containsOnly(true);
        assertThat(List.of(slots.isImplied(7, 5), slots.isImplied(7, 2), slots.isImplied(5, 5)))
                .containsOnly(false);
    }

    @Test
    @Tag("medium")
    void the_simulated_protocols_have_the_paths_that_are_proved_of_them() {
        SlotProtocol standard = SlotProtocol.standard();

        assertThat(FirstPhaseProbe.proposal(standard, 3)).isEqualTo(standard.earlyRound());
        assertThat(FirstPhaseProbe.forgets(standard, 3, FirstPhaseProbe.sample(1), LogBatch.takeover("a")))
                .isTrue();
        assertThat(proved(standard)).isEqualTo(FastPaths.ALL);
        for (Algorithm each : Algorithm.values()) {
            assertThat(proved(each.protocol()))
                    .as(each.name())
                    .isEqualTo(each.proved().paths());
        }
    }

    @Test
    @Tag("medium")
    void an_edit_that_breaks_a_condition_loses_its_path() {
        assertThat(proved(slots(Base.class))).isEqualTo(FastPaths.ALL);
        assertThat(proved(slots(Half.class))).isEqualTo(new FastPaths(true, true, 2, false));
        assertThat(proved(slots(CountsProposals.class))).isEqualTo(new FastPaths(true, true, 2, false));
        assertThat(proved(slots(NotAll.class)).unsynced()).isEqualTo(1);
        assertThat(proved(slots(StaysSure.class)).unsynced()).isEqualTo(1);
        assertThat(proved(slots(DecidesOnce.class)).unsynced()).isZero();
        assertThat(proved(slots(RestsWhenDecided.class)).unsynced()).isZero();
        assertThat(proved(slots(DecidesAtOnce.class))).isEqualTo(new FastPaths(true, true, 0, false));
    }
}
