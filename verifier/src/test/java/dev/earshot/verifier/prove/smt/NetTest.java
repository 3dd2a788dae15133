package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.verifier.prove.smt.watchdog.NativeCallWatchdog;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class NetTest {
    private static final Duration SHORT = Duration.ofMillis(20);
    private static final Duration LONG = Duration.ofMinutes(5);

    @Test
    void an_answer_in_time_is_passed_on() {
        AtomicInteger stops = new AtomicInteger();

        assertThat(NativeCallWatchdog.caught(() -> 3, LONG, stops::incrementAndGet, LONG))
                .contains(3);
        assertThat(stops).hasValue(0);
    }

    @Test
    void a_call_that_the_processor_does_not_work_on_is_not_late() {
        AtomicInteger stops = new AtomicInteger();
        CountDownLatch never = new CountDownLatch(1);

        assertThat(NativeCallWatchdog.caught(
                        () -> never.await(600, TimeUnit.MILLISECONDS),
                        Duration.ofMillis(500),
                        stops::incrementAndGet,
                        LONG))
                .contains(false);
        assertThat(stops).hasValue(0);
    }

    @Test
    void a_call_that_comes_back_when_it_is_asked_to_stop_has_answered() {
        CountDownLatch asked = new CountDownLatch(1);

        assertThat(NativeCallWatchdog.caught(
                        () -> {
                            asked.await();
                            return "stopped";
                        },
                        SHORT,
                        asked::countDown,
                        LONG))
                .contains("stopped");
    }

    @Test
    void a_call_that_never_comes_back_is_left_behind() {
        CountDownLatch never = new CountDownLatch(1);
        AtomicInteger stops = new AtomicInteger();

        assertThat(NativeCallWatchdog.caught(
                        () -> {
                            never.await();
                            return 1;
                        },
                        SHORT,
                        stops::incrementAndGet,
                        SHORT))
                .isEmpty();
        assertThat(stops).hasValue(1);
        never.countDown();
    }

    @Test
    void what_the_call_throws_is_thrown() {
        assertThatThrownBy(() -> NativeCallWatchdog.caught(
                        () -> {
                            throw new IllegalStateException("out of memory");
                        },
                        LONG,
                        () -> {},
                        LONG))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("out of memory");
    }

    @Test
    void a_call_that_has_missed_the_first_request_to_stop_is_reminded() {
        CountDownLatch reminded = new CountDownLatch(2);

        assertThat(NativeCallWatchdog.caught(
                        () -> reminded.await(2, TimeUnit.MINUTES), LONG, () -> {}, LONG, reminded::countDown))
                .contains(true);
    }

    @Test
    void an_interrupted_caller_waits_until_the_call_has_stopped_and_stays_interrupted() {
        CountDownLatch stoppedAndReminded = new CountDownLatch(2);
        Thread.currentThread().interrupt();

        var answer = NativeCallWatchdog.caught(
                () -> stoppedAndReminded.await(2, TimeUnit.MINUTES),
                LONG,
                stoppedAndReminded::countDown,
                LONG,
                stoppedAndReminded::countDown);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(answer).contains(true);
    }
}
