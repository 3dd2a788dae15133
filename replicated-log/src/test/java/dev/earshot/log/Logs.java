package dev.earshot.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** What the tests of the API do with a log. A test that hangs is ended by its class's timeout. */
final class Logs {
    private Logs() {}

    /** Settings under which a silent leader is soon replaced. Nothing that is asserted depends on them. */
    static LogHost.Builder quick() {
        return LogHost.builder().timeout(Duration.ofMillis(200)).patience(Duration.ofMinutes(5));
    }

    /** Settings under which no leader is replaced by chance. */
    static LogHost.Builder steady() {
        return LogHost.builder().timeout(Duration.ofSeconds(20)).patience(Duration.ofMinutes(5));
    }

    static long append(ReplicatedLog<?> log, String command) {
        return log.append(ConcatenatingMachine.bytes(command)).join().index();
    }

    static String text(ReplicatedLog<? extends ConcatenatingMachine> log) {
        return log.read(Read.LINEARIZABLE, ConcatenatingMachine::text).join().value();
    }

    static LogException failure(CompletableFuture<?> future) {
        Throwable thrown = catchThrowable(future::join);
        assertThat(thrown).hasCauseInstanceOf(LogException.class);
        return (LogException) thrown.getCause();
    }

    static void await(ReplicatedLog<?> log, Predicate<LogStatus> condition) {
        while (!condition.test(log.status())) {
            assertThat(Thread.currentThread().isInterrupted())
                    .as("gave up on %s", log.status())
                    .isFalse();
            LockSupport.parkNanos(5_000_000);
        }
    }

    /** Waits until the member votes with the disk that it has, as it sees it. */
    static void awaitSeat(ReplicatedLog<?> log) {
        await(
                log,
                status -> status.members().stream()
                        .anyMatch(it -> it.name().equals(status.member()) && it.role() == LogStatus.Role.VOTER));
    }

    /** Occupies the log's thread until the returned action is run. */
    @SuppressWarnings("FutureReturnValueIgnored")
    static Runnable block(ReplicatedLog<?> log) {
        CountDownLatch entered = new CountDownLatch(1);
        CountDownLatch released = new CountDownLatch(1);
        log.read(Read.STALE, machine -> {
            entered.countDown();
            await(released);
            return 0;
        });
        await(entered);
        return released::countDown;
    }

    static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
