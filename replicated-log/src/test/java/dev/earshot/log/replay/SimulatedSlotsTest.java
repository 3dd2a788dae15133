package dev.earshot.log.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.log.replay.Recording.Count;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulatedSlotsTest {
    @Test
    void the_slots_of_seeded_runs_are_runs_of_the_default_protocol() {
        assertThat(SimulatedSlots.replay("SLOT_PAXOS", 0, 5).get(Count.APPLIED)).isPositive();
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"LAST_VOTING", "ONE_THIRD_RULE"})
    void the_slots_of_other_protocols_are_runs_of_them(String algorithm) {
        Map<Count, Long> counts = SimulatedSlots.replay(algorithm, 0, 20);

        assertThat(counts.get(Count.APPLIED)).isPositive();
    }

    @Test
    @Tag("slow")
    void more_runs_of_the_default_protocol_replay_and_need_both_exceptions() {
        Map<Count, Long> counts = SimulatedSlots.replay("SLOT_PAXOS", 0, 250);

        assertThat(counts).containsOnlyKeys(Count.values()).doesNotContainValue(0L);
    }

    @Test
    @Tag("heavy")
    void many_runs_of_the_default_protocol_replay() {
        Map<Count, Long> counts = SimulatedSlots.replay("SLOT_PAXOS", 1000, 2500);

        assertThat(counts).containsOnlyKeys(Count.values()).doesNotContainValue(0L);
    }

    @ParameterizedTest
    @Tag("heavy")
    @ValueSource(strings = {"LAST_VOTING", "ONE_THIRD_RULE"})
    void many_runs_of_other_protocols_replay_without_exceptions(String algorithm) {
        Map<Count, Long> counts = SimulatedSlots.replay(algorithm, 1000, 600);

        assertThat(counts)
                .containsOnlyKeys(Count.SLOTS, Count.STATES, Count.APPLIED, Count.LATER_PHASES, Count.UNDONE_STEPS)
                .doesNotContainValue(0L);
    }
}
