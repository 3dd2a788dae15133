package dev.earshot.runtime.codec;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import java.lang.reflect.Field;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Makes codecs of types: numbers, strings, enums, processes, and composite types of these. */
final class ValueCodecs {
    /** One byte tells the subtypes of a sealed type apart. */
    private static final int MOST_PERMITTED = 1 << Byte.SIZE;

    private final Map<ValueType, ValueCodec> made = new HashMap<>();
    private final boolean nulls;

    private final Map<Class<?>, ValueCodec> given;

    private final boolean impliesMutable;
    /** Null for Earshot's own types, whose lists and maps have no forms and hold no null. */
    private final ComparatorRegistry comparators;

    /** For Earshot's own types. */
    ValueCodecs() {
        this(false, Map.of(), false, null);
    }

    /**
     * @param nulls whether a value, or a part of one, may be null
     * @param given codecs for some classes, in place of those by their declaration
     */
    private ValueCodecs(
            boolean nulls, Map<Class<?>, ValueCodec> given, boolean impliesMutable, ComparatorRegistry comparators) {
        this.nulls = nulls;
        this.given = given;
        this.impliesMutable = impliesMutable;
        this.comparators = comparators;
    }

    /**
     * For the values of an algorithm. Which form is implied for a list or a map is a part of the format.
     *
     * @param stored whether they are states or results, which may hold null
     */
    static ValueCodecs of(Protocol<?> protocol, Class<?> values, boolean stored, Map<Class<?>, ValueCodec> given) {
        if (protocol.type().getTypeParameters().length > 0
                && !given.containsKey(values)
                && ValueType.of(values).comparesIdentity()) {
            throw withoutEquals(TypePath.of(ValueType.of(values)));
        }
        List<Field> fields = protocol.fields().fields();
        TypeResolver open = TypeResolver.of(protocol.type());
        List<ValueType> types = ProtocolStructure.fields(protocol, open);
        boolean hasMutableFields = IntStream.range(0, fields.size())
                .filter(i -> fields.get(i).getDeclaringClass() != DecidingProcess.class)
                .anyMatch(
                        i -> (stored ? types.get(i) : ValueType.of(fields.get(i).getGenericType())).isMutable());
        boolean impliesMutable = !hasMutableFields && ProtocolStructure.exchangesMutable(protocol);
        return new ValueCodecs(stored, given, impliesMutable, ProtocolStructure.comparators(protocol));
    }

    private static ProtocolException withoutEquals(TypePath place) {
        return new ProtocolException(
                "values of " + place.type() + place.where()
                        + " cannot be written as bytes, since a copy would not equal them; use a record, a List or Bytes, or override equals");
    }

    /**
     * The codec of the type.
     *
     * @throws ProtocolException if its values cannot be written
     */
    ValueCodec of(ValueType type) {
        return of(TypePath.of(type));
    }

    private ValueCodec of(TypePath place) {
        ValueType type = place.type();
        ValueCodec known = made.get(type);
        if (known != null) {
            return known;
        }
        // a type may be recursive
        Later later = new Later();
        made.put(type, later);
        later.codec = nulls && !type.raw().isPrimitive() ? new Nullable(make(place)) : make(place);
        made.put(type, later.codec);
        return later.codec;
    }

    private static final class Later implements ValueCodec {
        ValueCodec codec;

        @Override
        public void write(Object value, ByteWriter out) {
            codec.write(value, out);
        }

        @Override
        public Object read(ByteReader in) {
            return codec.read(in);
        }
    }

    private ValueCodec make(TypePath place) {
        ValueType type = place.type();
        if (given.containsKey(type.raw())) {
            return given.get(type.raw());
        }
        if (type.isRaw()) {
            throw new ProtocolException(type + place.where()
                    + " is a raw type, so its values cannot be serialised; give its type arguments");
        }
        if (place.expands()) {
            throw new ProtocolException("values of " + type + place.where()
                    + " cannot be written as bytes, since the type is recursive with growing type arguments;"
                    + " use the same arguments at each level");
        }
        ValueCodec[] parts = place.parts().stream().map(this::of).toArray(ValueCodec[]::new);
        return switch (type.kind()) {
            case INT -> number(Integer.MIN_VALUE, Integer.MAX_VALUE, Integer.class::cast, it -> (int) it);
            case LONG -> number(Long.MIN_VALUE, Long.MAX_VALUE, Long.class::cast, it -> it);
            case SHORT -> number(Short.MIN_VALUE, Short.MAX_VALUE, Short.class::cast, it -> (short) it);
            case BYTE -> number(Byte.MIN_VALUE, Byte.MAX_VALUE, Byte.class::cast, it -> (byte) it);
            case CHAR -> number(0, Character.MAX_VALUE, it -> (char) it, it -> (char) it);
            case BOOLEAN -> number(0, 1, it -> (boolean) it ? 1 : 0, it -> it == 1);
            case PID -> number(0, ProcessHost.Limits.PROCESSES - 1, it -> ((Pid) it).index(), it -> Pid.of((int) it));
            case DOUBLE -> new Bits(it -> Double.doubleToRawLongBits((double) it), Double::longBitsToDouble);
            case FLOAT -> new Bits(it -> Float.floatToRawIntBits((float) it), it -> Float.intBitsToFloat((int) it));
            case VOID -> number(0, 0, it -> 0, it -> null);
            case BIG_INTEGER ->
                new Raw(
                        it -> ((BigInteger) it).toByteArray(),
                        it -> it.length == 0 ? BigInteger.ZERO : new BigInteger(it));
            case STRING -> new Text();
            case ENUM -> {
                Object[] constants = type.constants().toArray();
                yield number(0, constants.length - 1L, it -> ((Enum<?>) it).ordinal(), it -> constants[(int) it]);
            }
            case OPTIONAL -> new Option(parts[0]);
            case OPTIONAL_NUMBER ->
                new Listed(
                        new Many(parts[0]), it -> List.of(CompositeValues.of(it)), list -> optionalNumber(type, list));
            case LIST, SET, MAP, COLLECTION, ARRAY -> container(type, parts);
            case OBJECT -> {
                if (!type.isMutable() && type.comparesIdentity()) {
                    throw withoutEquals(place);
                }
                yield new PlainObjectCodec(type.raw(), parts, nulls);
            }
            case PID_MAP ->
                new Listed(
                        new Many(parts[0]),
                        map -> ((PidMap<?>) map).values(),
                        list -> PidMap.of(list.size(), q -> list.get(q.index())));
            case PID_SET ->
                new Listed(
                        new Many(new Bits(Long.class::cast, it -> it)),
                        ValueCodecs::words,
                        list -> PidSet.ofWords(
                                list.stream().mapToLong(Long.class::cast).toArray()));
            case RECORD -> new Product(RecordReflection.of(type.raw()), parts, nulls);
            case SEALED -> sum(place, parts);
            case VARIABLE ->
                throw new ProtocolException("it is not known what values " + type + place.where() + " has");
            case OTHER -> other(place);
        };
    }

    private static ValueCodec sum(TypePath place, ValueCodec[] parts) {
        if (parts.length > MOST_PERMITTED) {
            throw new ProtocolException("values of " + place.type() + place.where()
                    + " cannot be written as bytes, since" + " the type permits more than " + MOST_PERMITTED
                    + " classes; group them in sealed interfaces");
        }
        return new Sum(place.type().permitted().stream().map(ValueType::raw).toArray(Class<?>[]::new), parts);
    }

    private ValueCodec container(ValueType type, ValueCodec[] parts) {
        if (comparators == null && (type.raw() == List.class || type.raw() == Map.class)) {
            return parts.length == 1 ? new Many(parts[0]) : new Pairs(parts[0], parts[1]);
        }
        return new ContainerCodec(
                type, parts, nulls, impliesMutable, comparators == null ? ComparatorRegistry.STANDARD : comparators);
    }

    private static Object optionalNumber(ValueType type, List<?> numbers) {
        if (numbers.size() > 1) {
            throw new MalformedException("an option holds " + numbers.size() + " numbers");
        }
        return CompositeValues.make(type, numbers.toArray());
    }

    private static ValueCodec other(TypePath place) {
        if (place.type().raw() == UUID.class) {
            return JdkCodec.IDENTIFIER;
        }
        if (place.type().raw() == Instant.class) {
            return JdkCodec.INSTANT;
        }
        if (place.type().raw() == Bytes.class) {
            return new Raw(it -> ((Bytes) it).toArray(), Bytes::of);
        }
        throw new ProtocolException(
                "values of " + place.type() + place.where()
                        + " cannot be written as bytes; messages are records, enums, sealed"
                        + " interfaces of these, boxed numbers, strings, UUID, Instant, Optional, collections and arrays, and a type parameter stands for one of them");
    }

    private interface FromNumber {
        Object of(long number);
    }

    private static ValueCodec number(long least, long most, ToLongFunction<Object> number, FromNumber value) {
        return new ValueCodec() {
            @Override
            public void write(Object it, ByteWriter out) {
                out.writeNumber(number.applyAsLong(it));
            }

            @Override
            public Object read(ByteReader in) {
                return value.of(in.readNumber(least, most));
            }
        };
    }

    private record Bits(ToLongFunction<Object> bits, FromNumber value) implements ValueCodec {
        @Override
        public void write(Object it, ByteWriter out) {
            out.writeBits(bits.applyAsLong(it));
        }

        @Override
        public Object read(ByteReader in) {
            return value.of(in.readBits());
        }
    }

    /** Character by character, since not every string has a form in UTF-8. */
    private record Text() implements ValueCodec {
        @Override
        public void write(Object value, ByteWriter out) {
            String text = (String) value;
            out.writeNumber(text.length());
            for (int i = 0; i < text.length(); i++) {
                out.writeNumber(text.charAt(i));
            }
        }

        @Override
        public Object read(ByteReader in) {
            char[] text = new char[in.readLength()];
            for (int i = 0; i < text.length; i++) {
                text[i] = (char) in.readNumber(0, Character.MAX_VALUE);
            }
            return new String(text);
        }
    }

    private record Raw(Function<Object, byte[]> bytes, Function<byte[], Object> value) implements ValueCodec {
        @Override
        public void write(Object it, ByteWriter out) {
            out.writeBytes(bytes.apply(it));
        }

        @Override
        public Object read(ByteReader in) {
            return value.apply(in.readBytes());
        }
    }

    private record Nullable(ValueCodec content) implements ValueCodec {
        @Override
        public void write(Object value, ByteWriter out) {
            out.writeByte(value == null ? 0 : 1);
            if (value != null) {
                content.write(value, out);
            }
        }

        @Override
        public Object read(ByteReader in) {
            return in.readChoice(1) == 0 ? null : content.read(in);
        }
    }

    private record Option(ValueCodec content) implements ValueCodec {
        @Override
        public void write(Object value, ByteWriter out) {
            Optional<?> option = (Optional<?>) value;
            out.writeByte(option.isPresent() ? 1 : 0);
            out.enter();
            option.ifPresent(it -> content.write(it, out));
            out.leave();
        }

        @Override
        public Object read(ByteReader in) {
            in.enter();
            Object value = in.readChoice(1) == 0 ? Optional.empty() : Optional.ofNullable(content.read(in));
            in.leave();
            return value;
        }
    }

    private record Many(ValueCodec element) implements ValueCodec {
        @Override
        public void write(Object value, ByteWriter out) {
            List<?> list = (List<?>) value;
            out.writeNumber(list.size());
            out.enter();
            list.forEach(it -> element.write(it, out));
            out.leave();
        }

        @Override
        public Object read(ByteReader in) {
            in.enter();
            // it grows with what is read, and not with what is announced
            List<Object> elements = new ArrayList<>();
            for (int left = in.readLength(); left > 0; left--) {
                elements.add(element.read(in));
            }
            in.leave();
            return List.copyOf(elements);
        }
    }

    /** A map, in its order. */
    private record Pairs(ValueCodec keys, ValueCodec values) implements ValueCodec {
        @Override
        public void write(Object value, ByteWriter out) {
            Map<?, ?> map = (Map<?, ?>) value;
            out.writeNumber(map.size());
            out.enter();
            map.forEach((key, it) -> {
                keys.write(key, out);
                values.write(it, out);
            });
            out.leave();
        }

        @Override
        public Object read(ByteReader in) {
            in.enter();
            Map<Object, Object> map = new LinkedHashMap<>();
            for (int left = in.readLength(); left > 0; left--) {
                map.put(keys.read(in), values.read(in));
            }
            in.leave();
            return Collections.unmodifiableMap(map);
        }
    }

    /** What is written as a list. */
    private record Listed(Many list, Function<Object, List<?>> parts, Function<List<?>, Object> whole)
            implements ValueCodec {
        @Override
        public void write(Object value, ByteWriter out) {
            list.write(parts.apply(value), out);
        }

        @Override
        public Object read(ByteReader in) {
            return whole.apply((List<?>) list.read(in));
        }
    }

    /** A set as bits, so that it takes no more room than its bytes. */
    private static List<Long> words(Object set) {
        BitSet bits = new BitSet();
        ((PidSet) set).forEach(member -> bits.set(member.index()));
        return Arrays.stream(bits.toLongArray()).boxed().toList();
    }

    private record Sum(Class<?>[] permitted, ValueCodec[] codecs) implements ValueCodec {
        @Override
        public void write(Object value, ByteWriter out) {
            int i = 0;
            while (!permitted[i].isInstance(value)) {
                i++;
            }
            out.writeByte(i);
            out.enter();
            codecs[i].write(value, out);
            out.leave();
        }

        @Override
        public Object read(ByteReader in) {
            in.enter();
            Object value = codecs[in.readChoice(codecs.length - 1)].read(in);
            in.leave();
            return value;
        }
    }

    private record Product(RecordReflection type, ValueCodec[] codecs, boolean nulls) implements ValueCodec {
        @Override
        public void write(Object value, ByteWriter out) {
            if (codecs.length == 0) {
                out.writeByte(0);
            }
            Object[] parts = type.parts(value);
            out.enter();
            for (int i = 0; i < codecs.length; i++) {
                Object part = parts[i];
                if (part == null && !nulls) {
                    throw new ProtocolException(value.getClass().getName() + "." + type.name(i)
                            + "() returns null in a message; send an Optional");
                }
                codecs[i].write(part, out);
            }
            out.leave();
            if (out.isLimited()) {
                requireReadable(parts);
            }
        }

        private void requireReadable(Object[] parts) {
            try {
                made(parts);
            } catch (RecordReflection.Rejected e) {
                throw new ProtocolException("a record cannot be read back, since " + e.getMessage()
                        + "; move that code into a static method");
            }
        }

        private Object made(Object[] parts) throws RecordReflection.Rejected {
            return type.makeExactly(parts, (held, given) -> held != given && Content.differ(held, given));
        }

        @Override
        public Object read(ByteReader in) {
            in.enter();
            if (codecs.length == 0) {
                in.readChoice(0);
            }
            Object[] parts = new Object[codecs.length];
            for (int i = 0; i < parts.length; i++) {
                parts[i] = codecs[i].read(in);
            }
            in.leave();
            try {
                return made(parts);
            } catch (RecordReflection.Rejected e) {
                throw new MalformedException(e.getMessage(), e.getCause());
            }
        }
    }
}
