package dev.earshot.benchmarks.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LastVotingFloorTest {
    @Test
    void the_floor_refutes_a_coordinator_that_ignores_timestamps() {
        assertThat(new LastVotingFloor(3, false).isRefuted()).isFalse();
        assertThat(new LastVotingFloor(3, true).isRefuted()).isTrue();
    }

    @Tag("medium")
    @Test
    void the_explorer_stores_the_states_of_the_floor_on_one_thread_and_on_several() {
        assertStoresTheSame(5, 1);
        assertStoresTheSame(5, 3);
    }

    @Tag("slow")
    @Test
    void so_it_does_among_seven_processes() {
        assertStoresTheSame(7, 2);
    }

    private static void assertStoresTheSame(int n, int threads) {
        Exploration exploration = Explorer.explore(
                Protocol.of(() -> new LastVoting<Integer>()),
                ExplorationOptions.of(n).withThreads(threads).withClaims("agreement", "validity", "irrevocability"));

        assertThat(exploration).isInstanceOf(Exploration.Holds.class);
        assertThat(exploration.summary().tally().nodes()).isEqualTo(new LastVotingFloor(n, false).states());
    }
}
