package dev.earshot.runtime.instances;

import dev.earshot.runtime.wire.Frame;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Offers a member's inputs to the others, which take one unless they have their own. An offer is repeated until each
 * peer has shown that it has the instance, or the instance has ended here.
 */
@NullMarked
public final class SharedInputs {
    private static final long REPEAT_NANOS = 500_000_000;
    private static final int MOST_REPEATS = 256;

    private record Offer(InstanceId name, Object input, PidSet lacking, long sent) {}

    private final PidSet peers;
    private final BiConsumer<Integer, Frame.Part> outbox;

    /** The offer that was sent longest ago comes first. */
    private final Map<InstanceId, Offer> offers = new LinkedHashMap<>();

    public SharedInputs(PidSet peers, BiConsumer<Integer, Frame.Part> outbox) {
        this.peers = peers;
        this.outbox = outbox;
    }

    /** Keeps the first input of an instance. It is sent at once, or else with the repetitions. */
    public void offer(InstanceId name, Object input, boolean atOnce, long now) {
        Offer offer = new Offer(name, input, peers, now);
        if (!peers.isEmpty() && offers.putIfAbsent(name, offer) == null && atOnce) {
            send(offer, PidSet.empty());
        }
    }

    private void send(Offer offer, PidSet suspected) {
        for (Pid to : offer.lacking()) {
            if (!suspected.contains(to)) {
                outbox.accept(
                        to.index(),
                        new Frame.Input(
                                to.index(), offer.name().group(), offer.name().instance(), offer.input()));
            }
        }
    }

    public void taken(int peer, int group, long instance) {
        Offer offer = offers.isEmpty() ? null : offers.get(new InstanceId(group, instance));
        if (offer != null && offer.lacking().contains(peer)) {
            PidSet lacking = offer.lacking().without(Pid.of(peer));
            offers.put(offer.name(), new Offer(offer.name(), offer.input(), lacking, offer.sent()));
            if (lacking.isEmpty()) {
                withdraw(offer.name());
            }
        }
    }

    public void withdraw(InstanceId name) {
        offers.remove(name);
    }

    /** Offers that only suspects lack are passed over, so that they delay no other. The lowest go first. */
    public void repeat(PidSet suspected, long now) {
        var due = offers.values().stream()
                .takeWhile(it -> now - it.sent() >= REPEAT_NANOS)
                .filter(it -> !it.lacking().and(suspected).equals(it.lacking()))
                .sorted(Comparator.comparingLong(it -> it.name().instance()))
                .limit(MOST_REPEATS)
                .toList();
        for (Offer offer : due) {
            offers.remove(offer.name());
            offers.put(offer.name(), new Offer(offer.name(), offer.input(), offer.lacking(), now));
            send(offer, suspected);
        }
    }
}
