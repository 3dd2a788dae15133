package dev.earshot.runtime.member;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.UnwritableValueException;
import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * Fails the step that makes a message or a result which cannot be sent. Values are written later, together with those
 * of other instances, where a failure would hit them all.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class SendableValues {
    /** The most bytes of a message or a result. The rest of a frame is for what surrounds it. */
    public static final int LARGEST = 249_000;

    private final MessageCodec messages;
    private final Codec<Object> results;

    /** The class that the type variable stands for, if its values always fit; otherwise that of no value. */
    private final Class<?> number;

    /** For the algorithm of these codecs, whose type variable stands for these values. */
    public SendableValues(MessageCodec messages, Codec<Object> results, Class<?> values) {
        this.number = values == Integer.class || values == Long.class ? values : Void.class;
        this.messages = messages;
        this.results = results;
    }

    /** Checks all steps of the process from now on. */
    public void guard(ProcessContext<?> context) {
        ByteWriter out = new ByteWriter();
        context.checkMessages((message, round) -> {
            if (!number.isInstance(message)) {
                require(
                        "send a message",
                        "let the round send less, such as hashes or keys",
                        out,
                        () -> messages.write(round, message, out));
            }
        });
        context.checkResults(result -> {
            if (number.isInstance(result)) {
                return;
            }
            String remedy = "decide a hash or a key";
            require("send its result", remedy, out, () -> results.writeForOthers(result, out));
            if (context.tells()) {
                // a result that is told travels as a message, which holds no null
                require("forward its decision", remedy, out, () -> messages.writeOutput(result, out));
            }
        });
    }

    private static void require(String task, String remedy, ByteWriter out, Runnable writing) {
        out.cut(0);
        try {
            writing.run();
        } catch (RuntimeException e) {
            throw new UnwritableValueException(task, e);
        }
        if (out.size() > LARGEST) {
            throw new UnwritableValueException(
                    task, "it has " + out.size() + " bytes, and the limit is " + LARGEST + "; " + remedy, null);
        }
    }
}
