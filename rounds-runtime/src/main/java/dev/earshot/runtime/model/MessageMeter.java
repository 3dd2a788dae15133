package dev.earshot.runtime.model;

import dev.earshot.specs.api.Internal;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;

/**
 * Counts what the processes of one run send, and the timeouts that their rounds get. Thread-safe.
 *
 * @hidden
 */
@Internal
public final class MessageMeter {
    /** What a message is for. */
    public enum Purpose {
        /** The algorithm sent it in a round. */
        ALGORITHM,
        /** It keeps rounds in step. */
        SIGNAL,
        /** It says that its sender is done, or forwards a result. */
        NOTICE
    }

    private final LongAdder[] sent = {new LongAdder(), new LongAdder(), new LongAdder()};
    private final LongConsumer timeouts;

    /** A meter that hands each timeout, in nanoseconds, to a thread-safe consumer. */
    public MessageMeter(LongConsumer timeouts) {
        this.timeouts = timeouts;
    }

    /** Counts a message. */
    public void count(Purpose purpose) {
        sent[purpose.ordinal()].increment();
    }

    /** How many such messages were sent. */
    public long sent(Purpose purpose) {
        return sent[purpose.ordinal()].sum();
    }

    /** A round has got this timeout. */
    public void armed(long nanos) {
        timeouts.accept(nanos);
    }
}
