package dev.earshot.runtime.akka;

import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.specs.RoundProcess;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Instances proposed one after the other, which every process starts in this order. The batch also says which instances
 * are over, so that processes need not tell each other.
 */
final class Proposals<P extends RoundProcess<?, ?>> implements MemberCommand<P> {
    private final Proposal<P>[] starting;
    private final long[] over;
    private final AtomicInteger toStart;
    private final Runnable whenStarted;

    /** For n processes. The last one to start the instances runs {@code whenStarted}. */
    Proposals(int n, Proposal<P>[] starting, long[] over, Runnable whenStarted) {
        this.toStart = new AtomicInteger(n);
        this.starting = starting;
        this.over = over;
        this.whenStarted = whenStarted;
    }

    /** Starts each instance with the input of the member, which sees no other input. */
    @Override
    public void at(MemberMachine<P> member, long now) {
        try {
            start(member, now);
        } finally {
            // also after a failure, since later instances wait for this
            if (toStart.decrementAndGet() == 0) {
                whenStarted.run();
            }
        }
    }

    private void start(MemberMachine<P> member, long now) {
        int ended = 0;
        while (over.length - ended > starting.length) {
            member.over(over[ended++]);
        }
        Throwable failure = null;
        for (Proposal<P> it : starting) {
            try {
                // one ends before each start, which takes over its machine while that is still in the cache
                int live = member.live();
                while (ended < over.length && member.live() == live) {
                    member.over(over[ended++]);
                }
                member.start(it.number(), it.input(member.self()), it, now);
            } catch (Throwable thrown) {
                // the process is down for those that come with it, so that it tells of each
                member.crash();
                failure = thrown;
            }
        }
        if (failure != null) {
            throw new IllegalStateException("an instance could not start at p" + member.self(), failure);
        }
    }
}
