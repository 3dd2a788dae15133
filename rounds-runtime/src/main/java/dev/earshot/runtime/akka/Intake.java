package dev.earshot.runtime.akka;

import dev.earshot.specs.RoundProcess;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Hands proposed instances to the members in parts. The next part follows when all members have started the one before.
 * So it lies behind their mail, and early instances end before late ones start. The late ones then reuse machines that
 * are still in the cache. No part waits for a decision.
 */
final class Intake<P extends RoundProcess<?, ?>> {
    /** The most instances in a part of a group. Smaller parts cost more actor messages, larger ones more cache. */
    static final int PART = 32;

    private final int n;
    private final int most;
    private final Consumer<Proposals<P>> everybody;
    private final Runnable whenStarted = this::started;
    private final Deque<Proposal<P>> waiting = new ArrayDeque<>();
    /** The numbers of instances that are over, of which the members have not been told. */
    private long[] over = new long[16];

    private int overCount;
    /** The parts that were handed over, and that some member has not started. */
    private final Deque<Proposal<P>[]> handed = new ArrayDeque<>();

    /** For n members, and parts of at most so many instances. */
    Intake(int n, int most, Consumer<Proposals<P>> everybody) {
        this.n = n;
        this.most = most;
        this.everybody = everybody;
    }

    /** The instance starts after all that were added before. */
    synchronized void add(Proposal<P> instance) {
        waiting.addLast(instance);
        if (handed.isEmpty()) {
            handNext();
        }
    }

    /** Every process has reported on the instance. The members learn that with the next part. */
    synchronized void settled(long number) {
        if (overCount == over.length) {
            over = Arrays.copyOf(over, 2 * overCount);
        }
        over[overCount++] = number;
    }

    /** Hands over all that waits, so that a command which is told next comes after these instances. */
    synchronized void drain() {
        while (!waiting.isEmpty()) {
            handNext();
        }
    }

    /** The instances that were handed over, and that some member has not started. */
    synchronized List<Proposal<P>> unstarted() {
        return handed.stream().flatMap(Arrays::stream).toList();
    }

    private synchronized void started() {
        handed.removeFirst();
        if (handed.isEmpty() && !waiting.isEmpty()) {
            handNext();
        }
    }

    private void handNext() {
        @SuppressWarnings("unchecked")
        Proposal<P>[] part = (Proposal<P>[]) new Proposal<?>[Math.min(most, waiting.size())];
        for (int i = 0; i < part.length; i++) {
            part[i] = waiting.pollFirst();
        }
        long[] ended = Arrays.copyOf(over, overCount);
        overCount = 0;
        handed.addLast(part);
        everybody.accept(new Proposals<>(n, part, ended, whenStarted));
    }
}
