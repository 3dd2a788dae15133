package dev.earshot.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class WatchdogTest {
    @Test
    void an_interruption_reaches_the_work_and_stays_with_the_caller() throws Exception {
        Thread.currentThread().interrupt();

        String result = Watchdog.call(frame -> false, () -> {
            while (!Thread.interrupted()) {
                LockSupport.park();
            }
            return "ended";
        });

        assertThat(Thread.interrupted()).isTrue();
        assertThat(result).isEqualTo("ended");
    }
}
