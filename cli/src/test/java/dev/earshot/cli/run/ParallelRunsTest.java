package dev.earshot.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.experiments.run.SingleInstance;
import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.sim.Episode;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ParallelRunsTest {
    private static final Protocol<OneThirdRule<Integer>> PROTOCOL = Protocol.of(OneThirdRule<Integer>::new);

    /** A run that is known by its number of messages. */
    private static SingleInstance<OneThirdRule<Integer>> run(int number) {
        Simulation<OneThirdRule<Integer>> simulation =
                new Simulation<>(PROTOCOL, 1, RoundPolicy.timeout(Duration.ofMillis(1)), Faults.seeded(0), 0);
        return new SingleInstance<>(Episode.start(simulation, PROTOCOL, 1, List.of(1)), number, simulation.counts());
    }

    private static List<Long> take(ParallelRuns<?> ahead, int count) {
        return Stream.generate(() -> ahead.next().brief().messages())
                .limit(count)
                .toList();
    }

    @Test
    void runs_come_in_their_order_and_a_later_one_throws_only_in_its_turn() {
        CompletableFuture<Boolean> laterHasThrown = new CompletableFuture<>();
        ParallelRuns.Maker<OneThirdRule<Integer>> maker = (number, stop) -> {
            if (number == 1) {
                laterHasThrown.join();
            } else if (number >= 4) {
                laterHasThrown.complete(true);
                throw new IllegalStateException("run " + number);
            }
            return run(number);
        };

        try (ParallelRuns<?> ahead = new ParallelRuns<>(maker, 1, 9, 3, () -> false)) {
            assertThat(take(ahead, 3)).containsExactly(1L, 2L, 3L);
            assertThatThrownBy(ahead::next).hasMessage("run 4");
        }
    }

    @Test
    void runs_go_on_one_at_a_time_if_the_heap_has_no_room_for_more() {
        Thread caller = Thread.currentThread();
        ParallelRuns.Maker<OneThirdRule<Integer>> maker = (number, stop) -> {
            if (number == 3 && Thread.currentThread() != caller) {
                throw new OutOfMemoryError("planted");
            }
            return run(number);
        };

        try (ParallelRuns<?> ahead = new ParallelRuns<>(maker, 1, 7, 2, () -> false)) {
            assertThat(take(ahead, 6)).containsExactly(1L, 2L, 3L, 4L, 5L, 6L);
        }
    }
}
