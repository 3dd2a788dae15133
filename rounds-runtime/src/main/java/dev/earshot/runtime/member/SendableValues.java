package dev.earshot.runtime.member;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.UnwritableValueException;
import dev.earshot.specs.api.Internal;
import java.util.function.Consumer;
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

    /** For the algorithm of these codecs. */
    public SendableValues(MessageCodec messages, Codec<Object> results) {
        this.messages = messages;
        this.results = results;
    }

    /** Checks all steps of the process from now on. */
    public void guard(ProcessContext<?> context) {
        context.checkMessages((message, round) -> require(
                "send a message",
                "let the round send less, such as hashes or keys",
                out -> messages.write(round, message, out)));
        context.checkResults(result -> {
            String remedy = "decide a hash or a key";
            require("send its result", remedy, out -> results.writeForOthers(result, out));
            if (context.tells()) {
                // a result that is told travels as a message, which holds no null
                require("tell its result", remedy, out -> messages.writeOutput(result, out));
            }
        });
    }

    private static void require(String task, String remedy, Consumer<ByteWriter> writing) {
        ByteWriter out = new ByteWriter();
        try {
            writing.accept(out);
        } catch (RuntimeException e) {
            throw new UnwritableValueException(task, e);
        }
        if (out.size() > LARGEST) {
            throw new UnwritableValueException(
                    task, "it has " + out.size() + " bytes, and the limit is " + LARGEST + "; " + remedy, null);
        }
    }
}
