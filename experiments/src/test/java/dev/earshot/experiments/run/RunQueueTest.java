package dev.earshot.experiments.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class RunQueueTest {
    private static Iterator<RunQueue.Task<Integer>> runs(int first, int end, IntUnaryOperator run) {
        return IntStream.range(first, end)
                .<RunQueue.Task<Integer>>mapToObj(number -> isAbandoned -> run.applyAsInt(number))
                .iterator();
    }

    private static List<Integer> take(RunQueue<Integer> queue, int count) throws InterruptedException {
        List<Integer> taken = new ArrayList<>();
        while (taken.size() < count) {
            taken.add(queue.next());
        }
        return taken;
    }

    @Test
    void runs_come_in_their_order_and_a_later_one_throws_only_in_its_turn() throws InterruptedException {
        CompletableFuture<Boolean> laterHasThrown = new CompletableFuture<>();
        try (RunQueue<Integer> queue = new RunQueue<>(3)) {
            queue.add(runs(1, 9, number -> {
                if (number == 1) {
                    laterHasThrown.join();
                } else if (number >= 4) {
                    laterHasThrown.complete(true);
                    throw new IllegalStateException("run " + number);
                }
                return number;
            }));

            assertThat(take(queue, 3)).containsExactly(1, 2, 3);
            assertThatThrownBy(queue::next).hasMessage("run 4");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void runs_that_are_added_later_come_last(int threads) throws InterruptedException {
        try (RunQueue<Integer> queue = new RunQueue<>(threads)) {
            queue.add(runs(0, 300, number -> number));
            queue.add(runs(0, 0, number -> number));
            List<Integer> taken = take(queue, 10);
            queue.add(runs(300, 400, number -> number));
            taken.addAll(take(queue, 390));

            assertThat(taken).isEqualTo(IntStream.range(0, 400).boxed().toList());
        }
    }

    @Test
    void runs_go_on_one_at_a_time_if_the_heap_has_no_room_for_more() throws InterruptedException {
        Thread caller = Thread.currentThread();
        try (RunQueue<Integer> queue = new RunQueue<>(2)) {
            queue.add(runs(1, 7, number -> {
                if (number == 3 && !Thread.currentThread().equals(caller)) {
                    throw new OutOfMemoryError("planted");
                }
                return number;
            }));

            assertThat(take(queue, 6)).containsExactly(1, 2, 3, 4, 5, 6);
        }
    }
}
