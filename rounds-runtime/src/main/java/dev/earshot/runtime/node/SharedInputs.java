package dev.earshot.runtime.node;

import dev.earshot.runtime.instances.Name;
import dev.earshot.runtime.member.Batch;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Offers a member's inputs to the others, which take one unless they have their own. An offer is repeated until each
 * peer has shown that it has the instance. That goes on after the decision, so a peer that was away learns the result.
 */
@NullMarked
final class SharedInputs {
    private static final long REPEAT_NANOS = 500_000_000;
    private static final int MOST_REPEATS = 256;

    private record Offer(Name name, Object input, PidSet lacking, long sent) {}

    private final PidSet peers;
    private final int mostDecided;
    private final FrameOutbox outbox;
    private final long[] acknowledged;

    /** The offer that was sent longest ago comes first. */
    private final Map<Name, Offer> offers = new LinkedHashMap<>();

    private final Set<Name> decided = new LinkedHashSet<>();

    /** Keeps the offers of this many decided instances, which must be more than the member retains results of. */
    SharedInputs(PidSet peers, int mostDecided, FrameOutbox outbox) {
        this.peers = peers;
        this.mostDecided = mostDecided;
        this.outbox = outbox;
        this.acknowledged = new long[peers.bound()];
    }

    /** Keeps the first input of an instance. It is sent at once, or else with the repetitions. */
    void offer(Name name, Object input, boolean atOnce, long now) {
        Offer offer = new Offer(name, input, peers, now);
        if (!peers.isEmpty() && offers.putIfAbsent(name, offer) == null && atOnce) {
            send(offer, PidSet.empty());
        }
    }

    private void send(Offer offer, PidSet suspected) {
        for (Pid to : offer.lacking()) {
            if (!suspected.contains(to)) {
                outbox.add(
                        to.index(),
                        new Frame.Input(
                                to.index(), offer.name().group(), offer.name().instance(), offer.input()));
            }
        }
    }

    /**
     * Returns a needless offer. A peer that has restarted makes one for each result that it retains, so after many it
     * is told all instances that have a durable result here.
     */
    void acknowledge(int peer, Frame.Input input, Supplier<List<Decision<Object>>> results) {
        outbox.add(peer, input);
        if (++acknowledged[peer] % MOST_REPEATS == 0) {
            long[] done = results.get().stream()
                    .filter(it -> it.group() == input.group())
                    .mapToLong(Decision::instance)
                    .toArray();
            if (done.length > 0) {
                outbox.add(peer, new Frame.Messages(input.group(), Batch.done(done)));
            }
        }
    }

    void taken(int peer, int group, long instance) {
        Offer offer = offers.isEmpty() ? null : offers.get(new Name(group, instance));
        if (offer != null && offer.lacking().contains(peer)) {
            PidSet lacking = offer.lacking().without(Pid.of(peer));
            offers.put(offer.name(), new Offer(offer.name(), offer.input(), lacking, offer.sent()));
            if (lacking.isEmpty()) {
                withdraw(offer.name());
            }
        }
    }

    void ended(Name name, @Nullable Object result) {
        Offer offer = offers.isEmpty() ? null : offers.get(name);
        if (offer == null) {
            return;
        }
        if (result == null) {
            withdraw(name);
            return;
        }
        if (result.equals(offer.input())) {
            // the result is retained anyway
            offers.put(name, new Offer(name, result, offer.lacking(), offer.sent()));
        }
        decided.add(name);
        if (decided.size() > mostDecided) {
            // the oldest stays: its result is forgotten, which shows the peer that it has a gap
            withdraw(decided.stream().skip(1).findFirst().orElseThrow());
        }
    }

    private void withdraw(Name name) {
        offers.remove(name);
        decided.remove(name);
    }

    /** Offers that only suspects lack are passed over, so that they delay no other. The lowest undecided go first. */
    void repeat(PidSet suspected, long now) {
        var due = offers.values().stream()
                .takeWhile(it -> now - it.sent() >= REPEAT_NANOS)
                .filter(it -> !it.lacking().and(suspected).equals(it.lacking()))
                .sorted(Comparator.comparingLong(it ->
                        decided.contains(it.name()) ? Long.MAX_VALUE : it.name().instance()))
                .limit(MOST_REPEATS)
                .toList();
        for (Offer offer : due) {
            offers.remove(offer.name());
            offers.put(offer.name(), new Offer(offer.name(), offer.input(), offer.lacking(), now));
            send(offer, suspected);
        }
    }
}
