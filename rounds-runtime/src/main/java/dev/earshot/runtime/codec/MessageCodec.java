package dev.earshot.runtime.codec;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Writes and reads the messages and results of one algorithm. The message types that its rounds declare determine the
 * format. The bytes name no class, and no class is looked up. Both ends have the same algorithm.
 *
 * @hidden
 */
@Internal
public final class MessageCodec {
    private final ValueCodec[] rounds;
    private final ValueCodec output;
    private final RoundOrder order;

    /** By round, the method that has made its messages. It has returned when one of them is refused. */
    private final IntFunction<String> senders;

    private MessageCodec(ValueCodec[] rounds, ValueCodec output, RoundOrder order, IntFunction<String> senders) {
        this.senders = senders;
        this.order = order;
        this.rounds = rounds;
        this.output = output;
    }

    /**
     * The codec of an algorithm with this value type; the type is ignored if the algorithm is not generic.
     *
     * @throws ProtocolException if a type is declared whose values cannot be written
     */
    public static MessageCodec of(Protocol<?> protocol, Class<?> values) {
        TypeResolver scope = TypeResolver.of(protocol.type(), values);
        ValueCodecs codecs = ValueCodecs.of(protocol, values, false, Map.of());
        ValueCodec[] rounds = ProtocolStructure.messages(protocol, scope).stream()
                .map(codecs::of)
                .toArray(ValueCodec[]::new);
        return new MessageCodec(
                rounds,
                codecs.of(scope.output()),
                protocol.roundOrder(),
                round -> protocol.name() + "." + protocol.roundName(round) + ".send");
    }

    /** The same, with integers for a type parameter, as {@link dev.earshot.specs.lockstep.Inputs} has it. */
    public static MessageCodec of(Protocol<?> protocol) {
        return of(protocol, Integer.class);
    }

    /** Writes a message of the round with this number. */
    public void write(int round, Object message, ByteWriter out) {
        try {
            out.writeLimited(rounds[order.place(round)], message);
        } catch (ProtocolException e) {
            throw new ProtocolException(senders.apply(round) + ": " + e.getMessage(), e);
        }
    }

    /**
     * Reads a message of the round with this number.
     *
     * @throws MalformedException if the bytes do not encode one
     */
    public Object read(int round, ByteReader in) {
        return rounds[order.place(round)].read(in);
    }

    /** Writes a result. */
    public void writeOutput(Object value, ByteWriter out) {
        out.writeLimited(output, value);
    }

    /**
     * Reads a result.
     *
     * @throws MalformedException if the bytes do not encode one
     */
    public Object readOutput(ByteReader in) {
        return output.read(in);
    }
}
