package dev.earshot.runtime.akka;

import akka.actor.typed.ActorRef;
import dev.earshot.runtime.member.Batch;
import dev.earshot.runtime.member.Transport;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Connects the members in one JVM by delivering batches unchanged to their actors' mailboxes. It bounds the messages
 * that wait in a mailbox or at the process; excess messages are counted and dropped, as a network would drop them.
 * Commands are never dropped.
 */
final class Mailboxes<P extends RoundProcess<?, ?>> {
    private final int bound;
    private final AtomicInteger[] lying;
    /** What each process has taken out of its mailbox and cannot handle yet. */
    private final AtomicIntegerArray held;

    private final AtomicLongArray overflow;
    private volatile ForkJoinPool pool;
    private volatile List<ActorRef<MemberCommand<P>>> actors = List.of();

    Mailboxes(int n, int bound) {
        this.bound = bound;
        this.overflow = new AtomicLongArray(n);
        this.held = new AtomicIntegerArray(n);
        this.lying = new AtomicInteger[n];
        for (int p = 0; p < n; p++) {
            lying[p] = new AtomicInteger();
        }
    }

    /** An actor runs on this thread, and so do all on threads of the same pool. */
    void runsOn(Thread thread) {
        if (thread instanceof ForkJoinWorkerThread worker) {
            pool = worker.getPool();
        }
    }

    /** Whether the calling thread is one that runs the actors, so that it must not wait for them. */
    boolean isOwnThread() {
        return Thread.currentThread() instanceof ForkJoinWorkerThread worker && worker.getPool() == pool;
    }

    /** The mailboxes of p0, p1, … */
    void connect(List<ActorRef<MemberCommand<P>>> refs) {
        actors = List.copyOf(refs);
    }

    void tell(int to, MemberCommand<P> command) {
        actors.get(to).tell(command);
    }

    void everybody(MemberCommand<P> command) {
        actors.forEach(actor -> actor.tell(command));
    }

    /** Does something once every member has handled what is in its mailbox now. */
    void afterAllMail(Runnable then) {
        AtomicInteger left = new AtomicInteger(actors.size());
        everybody((member, now) -> {
            if (left.decrementAndGet() == 0) {
                then.run();
            }
        });
    }

    /** What carries the messages of this process. */
    Transport from(int self) {
        return (to, batch) -> deliver(self, to, batch);
    }

    void deliver(int from, int to, Batch batch) {
        int size = batch.size();
        // the order matters: messages count as held before they stop counting as queued
        int before = lying[to].getAndAdd(size);
        int room = bound - before - held.get(to);
        if (size > room) {
            batch.cut(Math.max(0, room));
            lying[to].addAndGet(batch.size() - size);
            overflow.addAndGet(to, size - batch.size());
            if (batch.size() == 0) {
                return;
            }
        }
        tell(to, new MemberActor.Mail<>(from, batch, batch.size()));
    }

    /** The process has taken this many messages out of its mailbox. */
    void opened(int self, int messages) {
        lying[self].addAndGet(-messages);
    }

    /** So many messages that the process has taken out wait at it: they are delayed, or it pauses. */
    void holds(int self, int messages) {
        if (held.get(self) != messages) {
            held.set(self, messages);
        }
    }

    /** Whether no batch lies in the mailbox of the process. */
    boolean isEmpty(int self) {
        return lying[self].get() == 0;
    }

    /** How many messages for the process were dropped. */
    long overflow(int process) {
        return overflow.get(process);
    }
}
