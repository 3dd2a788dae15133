package dev.earshot.specs.lockstep;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.types.Atom;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.SmallContainerEnumerator;
import dev.earshot.specs.engine.values.ValueCopier;
import java.lang.reflect.Field;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Small domains of types: all values of a small type, the inputs for the algorithm's value type, and the first whole
 * numbers for numbers.
 */
public final class Domains {
    /** The largest whole number that an altered message is tried with, where numbers are not the inputs. */
    public static final int LARGEST_ALTERED = 2;

    private static final int MOST_INSIDE = 10;

    /** The size of the largest domain that is listed. */
    private static final int MOST_LISTED = 1 << 20;

    /**
     * What messages of a round can say.
     *
     * @param values different ones
     * @param complete whether there are no others, if a type variable has only the inputs as values; there are others
     *     where messages hold numbers or strings, of which only the inputs or those up to {@link #LARGEST_ALTERED} are
     *     taken
     * @param leaves how messages are altered that hold a {@link PidMap} or others of their own type, or are too many
     *     to list for another reason; there are no values then
     */
    public record OfMessages(List<Object> values, boolean complete, Optional<Leaves> leaves) {
        /** A random one in place of this one, perhaps the same. */
        public Object drawn(Object sent, RandomGenerator random) {
            if (leaves.isEmpty()) {
                return values.isEmpty() ? sent : values.get(random.nextInt(values.size()));
            }
            // leaves that are drawn one by one would hardly ever all say the same
            int same = random.nextInt(Integer.MAX_VALUE);
            return leaves.get().replaced(sent, random.nextBoolean() ? size -> same % size : random::nextInt);
        }
    }

    /** The leaves of maps and trees: their largest parts that have small domains. */
    public interface Leaves {
        /**
         * A value of the same shape, with each leaf chosen anew.
         *
         * @param choice from the size of a leaf's domain to an index in it; asked for the leaves of a value in one
         *     order
         */
        Object replaced(Object value, IntUnaryOperator choice);
    }

    /** Thrown for a type that holds a map of processes or itself, or has too many values to list. */
    private static final class Branching extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        Branching(String message) {
            super(message);
        }
    }

    private final int n;
    private final int largest;
    private final List<Object> inputs;
    /** The type of inputs, where it tells them from other values; else null. */
    private final ValueType input;
    /** What needs the domain, and why. */
    private final String owner;

    private final String purpose;
    private final Map<ValueType, Leaves> leaves = new HashMap<>();
    private final Map<ValueType, List<Object>> listed = new HashMap<>();
    private boolean complete = true;

    private Domains(int n, List<Object> inputs, int largest, ValueType input, String owner, String purpose) {
        this.n = n;
        this.inputs = inputs;
        this.largest = largest;
        this.input = input;
        this.owner = owner;
        this.purpose = purpose;
    }

    /**
     * The domain of each state field; a reference that is null initially can be null always.
     *
     * @param largest the largest whole number in the domain of a number
     * @throws IllegalArgumentException if none is known for a field
     */
    public static List<List<Object>> ofFields(
            Protocol<?> protocol, int n, List<Object> inputs, int largest, List<Object[]> initialLocals) {
        List<Field> fields = protocol.fields().fields();
        TypeResolver scope = TypeResolver.of(protocol.type());
        List<List<Object>> domains = new ArrayList<>();
        for (int f = 0; f < fields.size(); f++) {
            Map<Object, Object> values = new LinkedHashMap<>();
            for (Object[] local : initialLocals) {
                values.putIfAbsent(Content.key(local[f]), local[f]);
            }
            Field field = fields.get(f);
            String owner = "field " + field.getName() + " of "
                    + field.getDeclaringClass().getSimpleName() + " holds values";
            new Domains(n, inputs, largest, null, owner, "checking invariants from every state")
                    .of(TypePath.of(ProtocolStructure.fields(protocol, scope).get(f)))
                    .forEach(value -> values.putIfAbsent(Content.key(value), value));
            domains.add(new ArrayList<>(values.values()));
        }
        return domains;
    }

    /**
     * The possible values of an altered message in a round.
     *
     * @param kind the place of the round in the phase
     * @throws IllegalArgumentException if no domain is known for the messages
     */
    public static OfMessages ofMessages(Protocol<?> protocol, int kind, int n, List<Object> inputs) {
        TypeResolver scope = TypeResolver.of(protocol.type());
        String owner = "messages of " + protocol.name() + "." + protocol.roundName(kind) + " are";
        ValueType type = ProtocolStructure.messages(protocol, scope).get(kind);
        Domains small = new Domains(n, inputs, LARGEST_ALTERED, scope.input(), owner, "altering messages");
        Map<Object, Object> values = new LinkedHashMap<>();
        try {
            small.of(TypePath.of(type)).forEach(value -> values.putIfAbsent(Content.key(value), value));
        } catch (Branching e) {
            TypePath.of(type).expansion().ifPresent(small::unknown);
            return new OfMessages(List.of(), false, Optional.of(small.leaves(TypePath.of(type))));
        }
        return new OfMessages(List.copyOf(values.values()), small.complete, Optional.empty());
    }

    /**
     * The possible inputs of a process. In records and options, and as members of sets, at most ten values and
     * processes are tried.
     *
     * @param count how many different values a type parameter and a number have
     * @throws IllegalArgumentException if no domain is known for the type
     */
    static List<Object> ofInputs(ValueType type, int count, int n) {
        boolean isNumber = type.kind().isInteger();
        int numbers = isNumber ? count : Math.min(count, MOST_INSIDE);
        List<Object> values =
                IntStream.range(0, numbers).mapToObj(i -> (Object) i).toList();
        return new Domains(Math.min(n, MOST_INSIDE), values, numbers - 1, null, "inputs are", "making them up")
                .of(TypePath.of(type)).stream()
                        // a constructor may make a component null
                        .filter(input -> !Content.holdsNull(input))
                        .toList();
    }

    private Leaves leaves(TypePath place) {
        ValueType type = place.type();
        if (!leaves.containsKey(type)) {
            // for the type inside itself
            leaves.put(type, (value, choice) -> leaves.get(type).replaced(value, choice));
            try {
                List<Object> domain = of(place);
                leaves.put(type, (value, choice) -> domain.get(choice.applyAsInt(domain.size())));
            } catch (Branching e) {
                leaves.put(type, leavesOfParts(place));
            }
        }
        return leaves.get(type);
    }

    private Leaves leavesOfParts(TypePath place) {
        ValueType type = place.type();
        List<Leaves> parts = place.parts().stream().map(this::leaves).toList();
        return switch (type.kind()) {
            case OPTIONAL ->
                (value, choice) -> ((Optional<?>) value).map(it -> parts.get(0).replaced(it, choice));
            case PID_MAP ->
                (value, choice) -> {
                    PidMap<?> map = (PidMap<?>) value;
                    return PidMap.of(map.values().size(), q -> parts.get(0).replaced(map.get(q), choice));
                };
            case PID_SET ->
                (value, choice) -> PidMap.of(n, q -> choice.applyAsInt(2) == 1).where(member -> member);
            case LIST, SET, MAP, COLLECTION, ARRAY -> (value, choice) -> replacedElements(value, place, parts, choice);
            case RECORD, OBJECT -> (value, choice) -> replaced(value, parts, choice);
            case SEALED -> {
                List<ValueType> permitted = type.permitted();
                yield (value, choice) -> {
                    int i = 0;
                    while (!permitted.get(i).raw().isInstance(value)) {
                        i++;
                    }
                    return parts.get(i).replaced(value, choice);
                };
            }
            default -> throw new IllegalArgumentException(noDomain(place));
        };
    }

    /** A map keeps its keys. */
    private Object replacedElements(Object container, TypePath place, List<Leaves> leaves, IntUnaryOperator choice) {
        Object[] parts = CompositeValues.of(container);
        int last = leaves.size() - 1;
        for (int i = last; i < parts.length; i += leaves.size()) {
            if (parts[i] == null && !listed.containsKey(CompositeValues.type(place.type(), i))) {
                throw new ProtocolException(
                        owner + " to be altered, and a " + place.type() + " holds null in one; send an Optional");
            }
            parts[i] = leaves.get(last).replaced(parts[i], choice);
        }
        return CompositeValues.like(container, parts);
    }

    private Object replaced(Object record, List<Leaves> components, IntUnaryOperator choice) {
        Object[] parts = CompositeValues.of(record);
        for (int i = 0; i < parts.length; i++) {
            if (parts[i] == null) {
                throw new ProtocolException(
                        owner + " to be altered, and " + record.getClass().getSimpleName() + "."
                                + CompositeValues.name(record.getClass(), i) + " is null in one; send an Optional");
            }
            parts[i] = components.get(i).replaced(parts[i], choice);
        }
        try {
            return CompositeValues.like(record, parts);
        } catch (IllegalArgumentException e) {
            // no message holds what the constructor refuses
            return record;
        }
    }

    private List<Object> of(TypePath place) {
        if (!listed.containsKey(place.type())) {
            Optional<TypePath> endless = place.recursion();
            if (endless.isPresent()) {
                throw new Branching(noDomain(endless.get()));
            }
            listed.put(place.type(), listed(place));
        }
        return listed.get(place.type());
    }

    private List<Object> listed(TypePath place) {
        ValueType type = place.type();
        return switch (type.kind()) {
            case BOOLEAN -> List.of(false, true);
            case ENUM -> List.copyOf(type.constants());
            case VARIABLE -> input == null || type.equals(input) ? inputs : unknown(place);
            case PID_MAP -> throw new Branching(noDomain(place));
            case LIST, SET, MAP, COLLECTION, ARRAY -> ofContainer(place);
            case OBJECT -> ofObject(place);
            case RECORD -> ofRecord(place);
            case OPTIONAL, OPTIONAL_NUMBER, SEALED -> ofAlternatives(place);
            default -> ofPlain(place);
        };
    }

    /** A message keeps its shape when it is altered, unless it is a set of few possible elements. */
    private List<Object> ofContainer(TypePath place) {
        complete = false;
        if (input != null
                && (place.type().kind() != ValueKind.SET
                        || of(place.parts().get(0)).size() > SmallContainerEnumerator.FEW)) {
            throw new Branching(noDomain(place));
        }
        List<List<Object>> domains = place.parts().stream().map(this::of).toList();
        small(SmallContainerEnumerator.count(domains), place);
        return SmallContainerEnumerator.of(place.type(), domains);
    }

    /** Nothing tells which objects the code of a helper class can make, so any content is tried. */
    private List<Object> ofObject(TypePath place) {
        return !inputs.isEmpty() && place.type().raw().isInstance(inputs.get(0)) ? ofPlain(place) : ofRecord(place);
    }

    private List<Object> ofPlain(TypePath place) {
        ValueKind kind = place.type().kind();
        boolean holdsInputs = !inputs.isEmpty() && place.type().raw().isInstance(inputs.get(0));
        if (holdsInputs
                && place.type().equals(input)
                && place.type().arguments().isEmpty()) {
            // a number or a string in a message need not be an input, whatever its type is called
            complete = false;
            return inputs;
        }
        if (kind == ValueKind.PID) {
            return first(n, Pid::of);
        }
        if (kind == ValueKind.PID_SET) {
            return first(small(Math.pow(2, n), place), PidSet::ofBits);
        }
        complete = false;
        if (holdsInputs && kind != ValueKind.INT && kind != ValueKind.LONG) {
            return inputs;
        }
        if (kind == ValueKind.STRING) {
            return first(largest + 1, i -> "v" + i);
        }
        var textual = Atom.of(place.type().raw()).filter(Atom::hasSamples);
        if (textual.isPresent()) {
            return first(largest + 1, textual.get()::sample);
        }
        if (kind == ValueKind.DOUBLE) {
            return first(largest + 1, i -> (double) i);
        }
        int most = kind == ValueKind.BYTE ? Byte.MAX_VALUE : kind == ValueKind.SHORT ? Short.MAX_VALUE : largest;
        return kind.isInteger()
                ? first(Math.min(most, largest) + 1, i -> kind.integer(BigInteger.valueOf(i)))
                : unknown(place);
    }

    private static List<Object> first(int count, IntFunction<Object> value) {
        return IntStream.range(0, count).mapToObj(value).toList();
    }

    private List<Object> ofAlternatives(TypePath place) {
        List<Object> values = new ArrayList<>();
        if (place.type().kind() != ValueKind.SEALED) {
            values.add(CompositeValues.make(place.type(), new Object[0]));
            of(place.parts().get(0)).forEach(it -> values.add(CompositeValues.make(place.type(), new Object[] {it})));
        } else {
            place.parts().forEach(permitted -> values.addAll(of(permitted)));
        }
        return values;
    }

    /** All that the constructor accepts; the last component varies fastest. */
    private List<Object> ofRecord(TypePath place) {
        List<List<Object>> domains = place.parts().stream().map(this::of).toList();
        int tuples = small(domains.stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b), place);
        Class<?> type = place.type().raw();
        List<Object> values = new ArrayList<>();
        Object[] parts = new Object[domains.size()];
        for (int tuple = 0; tuple < tuples; tuple++) {
            for (int i = parts.length - 1, rest = tuple; i >= 0; i--) {
                parts[i] = domains.get(i).get(rest % domains.get(i).size());
                rest /= domains.get(i).size();
            }
            try {
                values.add(
                        type.isRecord()
                                ? RecordReflection.of(type).make(parts)
                                : ValueCopier.copyOf(ObjectReflection.of(type).make(parts)));
            } catch (RecordReflection.Rejected e) {
                if (values.isEmpty() && tuple == tuples - 1) {
                    throw new IllegalArgumentException(
                            owner + " of type " + place.type().raw().getTypeName() + place.where()
                                    + ", whose constructor refuses all small values that " + purpose + " tries",
                            e);
                }
            }
        }
        return values;
    }

    private int small(double size, TypePath place) {
        if (size > MOST_LISTED) {
            throw new Branching(
                    owner + " of type " + place.type().raw().getTypeName() + place.where() + ", which has more than "
                            + MOST_LISTED + " small values; " + purpose + " takes no more than that");
        }
        return (int) size;
    }

    private List<Object> unknown(TypePath place) {
        throw new IllegalArgumentException(noDomain(place));
    }

    private String noDomain(TypePath place) {
        ValueType type = place.type();
        return owner + " of type "
                + (type.kind() == ValueKind.VARIABLE ? type : type.raw().getTypeName()) + place.where()
                + ", whose values cannot be enumerated; " + purpose
                + " takes booleans, whole numbers, enums, processes, the algorithm's values, and records,"
                + " options and collections of these";
    }
}
