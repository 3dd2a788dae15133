package dev.earshot.runtime.codec;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import java.util.Arrays;
import java.util.Map;

/**
 * Writes and reads values of one type, by what the type declares. Thread-safe.
 *
 * @param <T> the values
 * @hidden
 */
@Internal
public final class Codec<T> {
    private final ValueCodec values;

    private Codec(ValueCodec values) {
        this.values = values;
    }

    /**
     * The codec of a type without type parameters.
     *
     * @throws dev.earshot.specs.ProtocolException if its values cannot be written; so do the other factories
     */
    public static <T> Codec<T> of(Class<T> type) {
        return new Codec<>(new ValueCodecs().of(ValueType.of(type)));
    }

    /** The codec of the inputs of an algorithm whose type parameter, if it has one, stands for these values. */
    public static Codec<Object> ofInputs(Protocol<?> protocol, Class<?> values) {
        return new Codec<>(ValueCodecs.of(protocol, values, false, Map.of())
                .of(TypeResolver.of(protocol.type(), values).input()));
    }

    /** The codec of its results. */
    public static Codec<Object> ofOutputs(Protocol<?> protocol, Class<?> values) {
        return new Codec<>(ValueCodecs.of(protocol, values, true, Map.of())
                .of(TypeResolver.of(protocol.type(), values).output()));
    }

    /** The codec of its states: the values of its fields in their order, which may be null. */
    public static Codec<Object[]> ofStates(Protocol<?> protocol, Class<?> values) {
        TypeResolver scope = TypeResolver.of(protocol.type(), values);
        ValueCodecs codecs = ValueCodecs.of(protocol, values, true, Map.of());
        return new Codec<>(new State(ProtocolStructure.fields(protocol, scope).stream()
                .map(codecs::of)
                .toArray(ValueCodec[]::new)));
    }

    private record State(ValueCodec[] fields) implements ValueCodec {
        @Override
        public void write(Object value, ByteWriter out) {
            for (int i = 0; i < fields.length; i++) {
                fields[i].write(((Object[]) value)[i], out);
            }
        }

        @Override
        public Object read(ByteReader in) {
            Object[] state = new Object[fields.length];
            Arrays.setAll(state, i -> fields[i].read(in));
            return state;
        }
    }

    /** Throws a {@link dev.earshot.specs.ProtocolException} unless the value can be written for any reader. */
    public void requireWritable(T value) {
        writeForOthers(value, new ByteWriter());
    }

    /** Writes a value that any reader can read, or throws a {@link dev.earshot.specs.ProtocolException}. */
    public void writeForOthers(T value, ByteWriter out) {
        out.writeLimited(values, value);
    }

    /** Writes a value. */
    public void write(T value, ByteWriter out) {
        values.write(value, out);
    }

    /** A value as bytes. */
    public byte[] bytes(T value) {
        ByteWriter out = new ByteWriter();
        write(value, out);
        return out.take();
    }

    /**
     * Reads a value.
     *
     * @throws MalformedException if the bytes do not encode one
     */
    @SuppressWarnings("unchecked")
    public T read(ByteReader in) {
        return (T) values.read(in);
    }
}
