package dev.earshot.runtime.node;

import dev.earshot.runtime.wire.MemberCondition;
import dev.earshot.runtime.wire.MemberStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Answers questions for the status of a stand-alone member, also while its thread waits for a disk that hangs. */
@NullMarked
final class StatusRequests {
    private static final long PERIOD_NANOS = 250_000_000;
    private static final Executor LATER =
            CompletableFuture.delayedExecutor(PERIOD_NANOS, TimeUnit.NANOSECONDS, Runnable::run);

    private record Sample(MemberStatus status, long time) {}

    private final int self;
    private final NodeMachine<?> machine;
    private final MemberThread thread;
    private final Supplier<MemberStatus> current;
    private final BooleanSupplier isDiskHung;
    private volatile Sample latest;

    /** @param current gives the status on the member's thread */
    StatusRequests(
            int self,
            NodeMachine<?> machine,
            MemberThread thread,
            Supplier<MemberStatus> current,
            BooleanSupplier isDiskHung) {
        this.self = self;
        this.machine = machine;
        this.thread = thread;
        this.current = current;
        this.isDiskHung = isDiskHung;
        this.latest = new Sample(machine.status(), System.nanoTime());
    }

    /** Call this on the member's thread, before a turn that may sync. */
    void sample(long now) {
        if (now - latest.time() >= PERIOD_NANOS) {
            latest = new Sample(machine.status(), now);
        }
    }

    /** Any thread may call this. */
    CompletableFuture<MemberStatus> ask() {
        if (isDiskHung.getAsBoolean()) {
            return CompletableFuture.completedFuture(whileHung());
        }
        CompletableFuture<MemberStatus> answer = thread.ask(current);
        answerIfHung(answer);
        return answer;
    }

    private void answerIfHung(CompletableFuture<MemberStatus> answer) {
        if (isDiskHung.getAsBoolean()) {
            // off the JDK's one timer thread, since the caller's stages follow
            var unused = answer.completeAsync(this::whileHung);
        } else if (!answer.isDone()) {
            LATER.execute(() -> answerIfHung(answer));
        }
    }

    private MemberStatus whileHung() {
        Sample sample = latest;
        long age = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sample.time());
        return MemberCondition.DISK_HUNG.shownIn(MemberCondition.aged(sample.status(), age), self);
    }
}
