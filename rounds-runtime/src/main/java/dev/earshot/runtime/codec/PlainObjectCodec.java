package dev.earshot.runtime.codec;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.values.CompositeValues;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Writes helper objects field by field, like records. */
@NullMarked
final class PlainObjectCodec implements ValueCodec {
    private final Class<?> type;
    private final ValueCodec[] fields;
    private final boolean nulls;

    PlainObjectCodec(Class<?> type, ValueCodec[] fields, boolean nulls) {
        this.type = type;
        this.fields = fields;
        this.nulls = nulls;
    }

    @Override
    @SuppressWarnings("NullAway") // the codecs of states take null
    public void write(Object value, ByteWriter out) {
        if (value.getClass() != type) {
            throw new ProtocolException("a " + value.getClass().getName() + " cannot be written as bytes where "
                    + type.getName() + " is declared; declare its own class, or a sealed type");
        }
        if (fields.length == 0) {
            out.writeByte(0);
        }
        @Nullable Object[] parts = CompositeValues.of(value);
        out.enter();
        for (int i = 0; i < parts.length; i++) {
            if (parts[i] == null && !nulls) {
                throw new ProtocolException(type.getName() + "." + CompositeValues.name(type, i)
                        + " is null in a message; send an Optional");
            }
            fields[i].write(parts[i], out);
        }
        out.leave();
    }

    @Override
    public Object read(ByteReader in) {
        in.enter();
        if (fields.length == 0) {
            in.readChoice(0);
        }
        Object[] parts = new Object[fields.length];
        Arrays.setAll(parts, i -> fields[i].read(in));
        in.leave();
        return ObjectReflection.of(type).make(parts);
    }
}
