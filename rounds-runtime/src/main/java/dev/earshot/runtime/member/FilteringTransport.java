package dev.earshot.runtime.member;

import dev.earshot.specs.api.Internal;
import java.util.Objects;

/**
 * A transport that delivers exactly the messages that a {@link Hearing} allows.
 *
 * @hidden
 */
@Internal
public final class FilteringTransport implements Transport {
    /** Fixes in advance who hears whom. */
    @FunctionalInterface
    public interface Hearing {
        /** Whether the process hears what another one sends to it in the round. */
        boolean hears(int to, int round, int from);
    }

    private final int from;
    private final Transport transport;
    private final Hearing hearing;

    /** Wraps the transport of one process. That transport must lose nothing. */
    public FilteringTransport(int from, Transport transport, Hearing hearing) {
        this.from = from;
        this.transport = Objects.requireNonNull(transport, "transport");
        this.hearing = Objects.requireNonNull(hearing, "hearing");
    }

    @Override
    public void deliver(int to, Batch batch) {
        batch.sift(from, to, hearing);
        if (batch.size() > 0) {
            transport.deliver(to, batch);
        }
    }
}
