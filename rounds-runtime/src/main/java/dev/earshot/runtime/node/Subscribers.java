package dev.earshot.runtime.node;

import dev.earshot.runtime.instances.GapReader;
import dev.earshot.runtime.wire.Daemons;
import dev.earshot.runtime.wire.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;

/** The subscribers to a member's results. None of them can block the member. */
final class Subscribers {
    private static final int BEHIND = 1 << 16;
    private static final Executor THREADS = Executors.newCachedThreadPool(Daemons.named("earshot-decisions"));

    private static final class Subscription {
        final SubmissionPublisher<Object> publisher = new SubmissionPublisher<>(THREADS, Integer.MAX_VALUE);
        final ResultBacklog backlog;

        /** Shared by the subscriptions to one publisher. */
        final GapReader gaps;

        /** The remembered results that wait for the subscriber enlarge its buffer. */
        int remembered;

        /** Ends the subscription once it has got all that came before; null without a gap. */
        NoResultException gap;

        Subscription(ResultBacklog backlog, GapReader gaps) {
            this.gaps = gaps;
            this.backlog = backlog;
        }

        void catchUp() {
            int before = publisher.estimateMaximumLag();
            backlog.deliver(publisher::estimateMaximumLag, publisher::submit);
            remembered = Math.max(remembered, publisher.estimateMaximumLag() - before);
        }
    }

    private final List<Subscription> all = new ArrayList<>();

    void add(Flow.Subscriber<Object> subscriber, ResultBacklog earlier, GapReader gaps) {
        Subscription subscription = new Subscription(earlier, gaps);
        subscription.publisher.subscribe(subscriber);
        all.add(subscription);
        subscription.catchUp();
    }

    /** Ends a subscription to a member that has stopped. */
    static void refuse(Flow.Subscriber<Object> subscriber, Throwable reason) {
        SubmissionPublisher<Object> publisher = new SubmissionPublisher<>(THREADS, 1);
        publisher.subscribe(subscriber);
        publisher.closeExceptionally(reason);
    }

    /** Gives the subscribers further remembered results, and the gaps. Returns whether one still lacks some results. */
    boolean catchUp(NodeMachine<?> machine) {
        all.removeIf(it -> !it.publisher.hasSubscribers());
        for (Subscription reading : all) {
            if (reading.gap == null) {
                machine.nextGap(reading.gaps)
                        .ifPresent(gap -> all.stream()
                                .filter(it -> it.gap == null && it.gaps.equals(reading.gaps))
                                .forEach(it -> it.gap = new NoResultException(gap)));
            }
        }
        boolean isBehind = false;
        for (Subscription it : all) {
            if (!it.backlog.isEmpty()) {
                it.catchUp();
                isBehind |= !it.backlog.isEmpty();
            } else if (it.gap != null && it.publisher.estimateMaximumLag() == 0) {
                it.publisher.closeExceptionally(it.gap);
            }
        }
        return isBehind;
    }

    void tell(Reply result) {
        all.removeIf(it -> {
            if (it.gap != null) {
                return false;
            }
            it.backlog.skip(result.group(), result.instance());
            int lag = it.publisher.submit(new Decision<>(result.group(), result.instance(), result.value()));
            if (lag > BEHIND + it.remembered) {
                it.publisher.closeExceptionally(new IllegalStateException("the subscriber is more than " + BEHIND
                        + " decisions behind; subscribe again for those that are remembered"));
            }
            return !it.publisher.hasSubscribers();
        });
    }

    /** Ends all subscriptions. The reason is null if the member was closed. */
    void end(Throwable reason) {
        for (Subscription it : all) {
            if (reason != null || it.gap != null) {
                it.publisher.closeExceptionally(reason != null ? reason : it.gap);
            } else if (it.backlog.isEmpty()) {
                it.publisher.close();
            } else {
                it.publisher.closeExceptionally(
                        new CancellationException("the member was closed before all its results were delivered"));
            }
        }
    }
}
