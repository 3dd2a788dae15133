package dev.earshot.log.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@SuppressWarnings("FutureReturnValueIgnored")
class HostEventLoopTest {
    private final HostEventLoop loop = new HostEventLoop("test", true);
    private final CompletableFuture<Void> done = new CompletableFuture<>();
    private int turns;

    @AfterEach
    void end() {
        loop.end();
        loop.awaitEnd();
    }

    /** Netty takes up due timers each time that it has looked at the sockets. */
    @Test
    void an_inbox_that_never_empties_does_not_hold_up_sockets_and_timers() throws Exception {
        Future<Integer> turnsBeforeTimer = loop.call(() -> {
            keepBusy();
            return loop.events().schedule(() -> turns, 0, TimeUnit.SECONDS);
        });

        done.get(5, TimeUnit.MINUTES);
        assertThat(turnsBeforeTimer.get()).isLessThanOrEqualTo(2 * HostEventLoop.TURNS_IN_A_ROW);
    }

    private void keepBusy() {
        if (++turns < 1000) {
            loop.execute(this::keepBusy);
        } else {
            done.complete(null);
        }
    }
}
