package dev.earshot.runtime.codec;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Writes the messages and states of a generic algorithm whose values are large. A value is written as its position in a
 * list, which the caller stores or sends beside the bytes. Not thread-safe.
 *
 * @param <V> the values
 * @hidden
 */
@Internal
@NullMarked
public final class OutOfBandValueCodecs<V> {
    private final ValueCodec[] messages;
    private final ValueCodec[] fields;
    private final boolean hasMutable;
    private final ByteWriter out = new ByteWriter();
    private List<V> values = List.of();

    /**
     * The codecs of the algorithm with this class for its type parameter.
     *
     * @throws dev.earshot.specs.ProtocolException if a declared type cannot be written
     */
    public OutOfBandValueCodecs(Protocol<?> protocol, Class<V> type) {
        Map<Class<?>, ValueCodec> given = Map.of(type, new ValueCodec() {
            @Override
            public void write(Object value, ByteWriter to) {
                int position = values.indexOf(value);
                if (position < 0) {
                    position = values.size();
                    values.add(type.cast(value));
                }
                to.writeNumber(position);
            }

            @Override
            public Object read(ByteReader in) {
                return values.get((int) in.readNumber(0, values.size() - 1L));
            }
        });
        hasMutable = AliasCodec.isNeeded(protocol);
        TypeResolver scope = TypeResolver.of(protocol.type(), type);
        ValueCodecs strict = ValueCodecs.of(protocol, type, false, given);
        ValueCodecs nullable = ValueCodecs.of(protocol, type, true, given);
        messages = protocol.rounds().stream()
                .map(round -> strict.of(scope.message(round)))
                .toArray(ValueCodec[]::new);
        fields = protocol.fields().fields().stream()
                .map(field -> nullable.of(scope.field(field)))
                .toArray(ValueCodec[]::new);
    }

    /**
     * A message of the round as bytes; its values are added to the list.
     *
     * @throws dev.earshot.specs.ProtocolException if it cannot be written; so does {@link #writeState}
     */
    public byte[] writeMessage(int round, Object message, List<V> into) {
        values = into;
        out.cut(0);
        out.writeLimited(messages[round % messages.length], message);
        return written();
    }

    /** The values of a process's fields as bytes; the values of type V in them are added to the list. */
    public byte[] writeState(@Nullable Object[] state, List<V> into) {
        values = into;
        out.cut(0);
        for (int i = 0; i < fields.length; i++) {
            out.writeLimited(fields[i], state[i]);
        }
        if (hasMutable) {
            AliasCodec.write(state, out);
        }
        return written();
    }

    private byte[] written() {
        values = List.of();
        return out.take();
    }

    /**
     * Reads a message of the round, which is not negative.
     *
     * @throws MalformedException if the bytes do not encode one
     */
    public Object readMessage(int round, byte[] bytes, List<V> from) {
        values = from;
        Object message = messages[round % messages.length].read(new ByteReader(bytes));
        values = List.of();
        return message;
    }

    /**
     * Reads the values of a process's fields.
     *
     * @throws MalformedException if the bytes do not encode them
     */
    public @Nullable Object[] readState(byte[] bytes, List<V> from) {
        values = from;
        ByteReader in = ByteReader.ofOwn(bytes);
        @Nullable Object[] state = new Object[fields.length];
        for (int i = 0; i < fields.length; i++) {
            state[i] = fields[i].read(in);
        }
        values = List.of();
        return hasMutable ? AliasCodec.read(state, in) : state;
    }
}
