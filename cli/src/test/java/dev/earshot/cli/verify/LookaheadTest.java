package dev.earshot.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Verifier;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class LookaheadTest {
    @Test
    void progress_is_held_back_until_the_verification_is_awaited() throws InterruptedException {
        CompletableFuture<Progress> given = new CompletableFuture<>();
        CountDownLatch ran = new CountDownLatch(1);
        List<String> told = new ArrayList<>();
        try (Lookahead ahead = new Lookahead()) {
            Lookahead.Started started = ahead.start(
                    progress -> {
                        given.complete(progress);
                        return new Verifier();
                    },
                    verifier -> {
                        given.join().at(1, 2, "early");
                        ran.countDown();
                        return null;
                    });
            ran.await();

            started.await((done, total, task) -> told.add(task));
            given.join().at(2, 2, "late");
        }

        assertThat(told).containsExactly("early", "late");
    }

    @Test
    void what_a_verification_throws_is_thrown_in_its_turn() {
        AssertionError error = new AssertionError("the parts contradict each other");
        try (Lookahead ahead = new Lookahead()) {
            Lookahead.Started started = ahead.start(progress -> new Verifier(), verifier -> {
                throw error;
            });

            assertThatThrownBy(() -> started.await(Progress.none())).isSameAs(error);
        }
    }

    @Test
    void no_verification_begins_after_a_cancellation() {
        CompletableFuture<Void> cancelled = new CompletableFuture<>();
        try (Lookahead ahead = new Lookahead()) {
            List<Lookahead.Started> all = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                all.add(ahead.start(progress -> new Verifier(), verifier -> {
                    cancelled.join();
                    return null;
                }));
            }

            ahead.cancel();
            cancelled.complete(null);

            assertThatThrownBy(() -> all.get(2).await(Progress.none())).isInstanceOf(CancellationException.class);
        }
    }
}
