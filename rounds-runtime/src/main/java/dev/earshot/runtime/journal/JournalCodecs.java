package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.AliasCodec;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.UnwritableValueException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.specs.lockstep.StateFields;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How the states and results of an algorithm are stored. Immutable, so journals can share it.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class JournalCodecs {
    /** Reads the states and results of one format. */
    interface Decoder {
        Object[] state(ByteReader in);

        Object result(ByteReader in);
    }

    /** For formats from 2 on, without the classes: a state has no fields, and a result is its bytes. */
    static final Decoder SKIPPING = new Decoder() {
        @Override
        public Object[] state(ByteReader in) {
            in.readBytes();
            return new Object[0];
        }

        @Override
        public Object result(ByteReader in) {
            return in.readBytes();
        }
    };

    private final Codec<Object[]> states;
    private final Codec<Object> results;
    private final boolean hasAliases;
    private final boolean hasTrustedTypes;

    /** For each field, the values that need no trial. */
    private final List<Predicate<@Nullable Object>> trustedValues;

    private JournalCodecs(Protocol<?> protocol, Class<?> values) {
        this.states = Codec.ofStates(protocol, values);
        this.results = Codec.ofOutputs(protocol, values);
        this.hasAliases = AliasCodec.isNeeded(protocol);
        List<ValueType> types = ProtocolStructure.fields(protocol, TypeResolver.of(protocol.type()));
        this.hasTrustedTypes = types.stream().allMatch(TrustedTypes::includes);
        this.trustedValues =
                types.stream().map(it -> TrustedTypes.valuesOf(it, values)).toList();
    }

    /**
     * Of an algorithm whose type parameter, if it has one, stands for these values.
     *
     * @throws dev.earshot.specs.ProtocolException if states or results cannot be written as bytes
     */
    public static JournalCodecs of(Protocol<?> protocol, Class<?> values) {
        return new JournalCodecs(protocol, values);
    }

    /** Lets the steps of the process fail if they leave a state that cannot be written. */
    <P extends RoundProcess<?, ?>> void guard(ProcessContext<P> context) {
        StateFields<P> fields = context.protocol().fields();
        context.checkStates(process -> requireWritable(fields, process));
    }

    /** Throws an {@link UnwritableValueException} unless the state can be stored and read back. */
    public <P> void requireWritable(StateFields<P> fields, P process) {
        if ((hasTrustedTypes || hasTrustedValues(fields.held(process))) && fields.isPlain(process)) {
            return;
        }
        try {
            states.requireWritable(fields.held(process));
        } catch (RuntimeException e) {
            throw new UnwritableValueException("store its state", e);
        }
    }

    private boolean hasTrustedValues(Object[] state) {
        for (int i = 0; i < state.length; i++) {
            if (!trustedValues.get(i).test(state[i])) {
                return false;
            }
        }
        return true;
    }

    void writeState(Object[] state, ByteWriter scratch, ByteWriter out) {
        states.write(state, scratch);
        if (hasAliases) {
            AliasCodec.write(state, scratch);
        }
        out.writeBytes(scratch.take());
    }

    void writeResult(Object result, ByteWriter scratch, ByteWriter out) {
        results.write(result, scratch);
        out.writeBytes(scratch.take());
    }

    byte[] bytesOfResult(Object result) {
        ByteWriter out = new ByteWriter();
        results.write(result, out);
        return out.take();
    }

    Object resultOf(byte[] bytes) {
        return whole(results::read, bytes);
    }

    Decoder decoder(int format) {
        return new Decoder() {
            @Override
            public Object[] state(ByteReader in) {
                return format == 1 ? states.read(in) : delimited(own -> aliased(states.read(own), own), in);
            }

            @SuppressWarnings("NullAway") // fields may be null here as well
            private Object[] aliased(Object[] fields, ByteReader rest) {
                return format == 2 ? fields : AliasCodec.read(fields, rest);
            }

            @Override
            public Object result(ByteReader in) {
                return format == 1 ? results.read(in) : delimited(results::read, in);
            }
        };
    }

    private static <T> T delimited(Function<ByteReader, T> reader, ByteReader in) {
        return whole(reader, in.readBytes());
    }

    private static <T> T whole(Function<ByteReader, T> reader, byte[] bytes) {
        ByteReader own = ByteReader.ofOwn(bytes);
        T value = reader.apply(own);
        if (own.remaining() > 0) {
            throw new MalformedException("a value has " + own.remaining() + " bytes more than its type");
        }
        return value;
    }
}
