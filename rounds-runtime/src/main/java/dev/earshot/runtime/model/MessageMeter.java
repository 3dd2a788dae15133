package dev.earshot.runtime.model;

import dev.earshot.specs.api.Internal;
import java.util.concurrent.atomic.LongAdder;

/**
 * Counts what the processes of one run send, and knows who takes their measures. Thread-safe.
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
    private final MeasureRecipient recipient;

    /** A meter of a run whose measures go to this recipient. */
    public MessageMeter(MeasureRecipient recipient) {
        this.recipient = recipient;
    }

    /** Counts a message. */
    public void count(Purpose purpose) {
        sent[purpose.ordinal()].increment();
    }

    /** How many such messages were sent. */
    public long sent(Purpose purpose) {
        return sent[purpose.ordinal()].sum();
    }

    MeasureRecipient recipient() {
        return recipient;
    }
}
