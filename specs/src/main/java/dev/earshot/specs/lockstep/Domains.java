package dev.earshot.specs.lockstep;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    /** A type that is inside more others than this is taken to hold itself. */
    private static final int DEEPEST = 64;

    /**
     * What messages of a round can say.
     *
     * @param values different ones
     * @param complete whether there are no others that can be made of the inputs; there are where messages hold whole
     *     numbers that are no inputs, of which only those up to {@link #LARGEST_ALTERED} are taken
     * @param leaves how messages are altered that hold a {@link PidMap} or others of their own type; these are too many
     *     to list, so there are no values then
     */
    public record OfMessages(List<Object> values, boolean complete, Optional<Leaves> leaves) {
        /** A random one in place of this one, perhaps the same. */
        public Object drawn(Object sent, RandomGenerator random) {
            if (leaves.isEmpty()) {
                return values.get(random.nextInt(values.size()));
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

    /** Thrown for a type that holds a map of processes, or itself. */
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
    private final Type input;
    /** What needs the domain, and why. */
    private final String owner;

    private final String purpose;
    private final Map<List<Object>, Leaves> leaves = new HashMap<>();
    private boolean complete = true;
    private int depth;

    private Domains(int n, List<Object> inputs, int largest, Type input, String owner, String purpose) {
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
        Map<TypeVariable<?>, Type> arguments = TypeArguments.of(protocol.type());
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
                    .of(field.getGenericType(), arguments)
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
        MessageTypes types = new MessageTypes(protocol);
        Type input = TypeArguments.of(protocol.type()).get(RoundProcess.class.getTypeParameters()[0]);
        String owner = "messages of " + protocol.name() + "." + protocol.roundName(kind) + " are";
        Domains small = new Domains(n, inputs, LARGEST_ALTERED, input, owner, "altering messages");
        Map<Object, Object> values = new LinkedHashMap<>();
        Type type = types.of(kind);
        try {
            small.of(type, types.bindings(kind)).forEach(value -> values.putIfAbsent(Content.key(value), value));
        } catch (Branching e) {
            return new OfMessages(List.of(), false, Optional.of(small.leaves(type, types.bindings(kind))));
        }
        // a message that is itself a number of the input type counts as an input; a number inside a message does not
        boolean areNumbers = input instanceof Class<?> known && Number.class.isAssignableFrom(known);
        boolean isInput = areNumbers && (type == input || types.bindings(kind).get(type) == input);
        return new OfMessages(List.copyOf(values.values()), small.complete || isInput, Optional.empty());
    }

    /**
     * The possible inputs of a process. In records and options, and as members of sets, at most ten values and
     * processes are tried.
     *
     * @param count how many different values a type parameter and a number have
     * @throws IllegalArgumentException if no domain is known for the type
     */
    static List<Object> ofInputs(Type type, int count, int n) {
        boolean isNumber = type == Integer.class || type == Long.class;
        int numbers = isNumber ? count : Math.min(count, MOST_INSIDE);
        List<Object> values =
                IntStream.range(0, numbers).mapToObj(i -> (Object) i).toList();
        return new Domains(Math.min(n, MOST_INSIDE), values, numbers - 1, null, "inputs are", "making them up")
                .of(type, Map.of()).stream()
                        // a constructor may make a component null
                        .filter(input -> !Content.holdsNull(input))
                        .toList();
    }

    private Leaves leaves(Type type, Map<TypeVariable<?>, Type> bindings) {
        List<Object> key = List.of(type, bindings);
        if (!leaves.containsKey(key)) {
            // for the type inside itself
            leaves.put(key, (value, choice) -> leaves.get(key).replaced(value, choice));
            try {
                List<Object> domain = of(type, bindings);
                leaves.put(key, (value, choice) -> domain.get(choice.applyAsInt(domain.size())));
            } catch (Branching e) {
                leaves.put(key, leavesOfParts(type, bindings));
            }
        }
        return leaves.get(key);
    }

    private Leaves leavesOfParts(Type type, Map<TypeVariable<?>, Type> bindings) {
        if (type instanceof TypeVariable<?> variable) {
            return leaves(bindings.get(variable), Map.of());
        }
        if (type instanceof ParameterizedType generic) {
            if (generic.getRawType() != Optional.class && generic.getRawType() != PidMap.class) {
                return leaves(generic.getRawType(), inner(generic, bindings));
            }
            Leaves content = leaves(generic.getActualTypeArguments()[0], bindings);
            return (value, choice) -> value instanceof PidMap<?> map
                    ? PidMap.of(map.values().size(), q -> content.replaced(map.get(q), choice))
                    : ((Optional<?>) value).map(it -> content.replaced(it, choice));
        }
        Class<?> raw = (Class<?>) type;
        if (raw.isRecord()) {
            return leavesOfRecord(raw, bindings);
        }
        if (!raw.isSealed()) {
            throw new IllegalArgumentException(noDomain(type));
        }
        Map<Class<?>, Leaves> kinds = new LinkedHashMap<>();
        for (Class<?> permitted : raw.getPermittedSubclasses()) {
            kinds.put(permitted, leaves(permitted, bindings));
        }
        return (value, choice) -> kinds.entrySet().stream()
                .filter(kind -> kind.getKey().isInstance(value))
                .findFirst()
                .orElseThrow()
                .getValue()
                .replaced(value, choice);
    }

    private Leaves leavesOfRecord(Class<?> type, Map<TypeVariable<?>, Type> bindings) {
        Map<Field, Leaves> parts = new LinkedHashMap<>();
        Constructor<?> constructor;
        try {
            constructor = constructor(type);
            for (RecordComponent component : type.getRecordComponents()) {
                Field field = type.getDeclaredField(component.getName());
                field.setAccessible(true);
                parts.put(field, leaves(component.getGenericType(), bindings));
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(noDomain(type), e);
        }
        return (value, choice) -> {
            List<Object> others = new ArrayList<>();
            try {
                for (Map.Entry<Field, Leaves> part : parts.entrySet()) {
                    Object held = part.getKey().get(value);
                    if (held == null) {
                        throw new ProtocolException(owner + " to be altered, and " + type.getSimpleName() + "."
                                + part.getKey().getName() + " is null in one; send an Optional");
                    }
                    others.add(part.getValue().replaced(held, choice));
                }
                return constructor.newInstance(others.toArray());
            } catch (ReflectiveOperationException e) {
                // no message holds what the constructor refuses
                return value;
            }
        };
    }

    private static Constructor<?> constructor(Class<?> type) throws NoSuchMethodException {
        Constructor<?> constructor = type.getDeclaredConstructor(Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getType)
                .toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor;
    }

    private List<Object> of(Type type, Map<TypeVariable<?>, Type> bindings) {
        if (type == PidMap.class || depth > DEEPEST) {
            throw new Branching(noDomain(type));
        }
        depth++;
        try {
            return listed(type, bindings);
        } finally {
            depth--;
        }
    }

    private List<Object> listed(Type type, Map<TypeVariable<?>, Type> bindings) {
        if (type instanceof TypeVariable<?> variable) {
            if (bindings.containsKey(variable)) {
                return of(bindings.get(variable), Map.of());
            }
            return input == null || variable.equals(input) ? inputs : unknown(type);
        }
        if (type instanceof ParameterizedType generic) {
            Class<?> raw = (Class<?>) generic.getRawType();
            if (raw == Optional.class) {
                List<Object> values = new ArrayList<>();
                values.add(Optional.empty());
                of(generic.getActualTypeArguments()[0], bindings).forEach(it -> values.add(Optional.of(it)));
                return values;
            }
            return of(raw, inner(generic, bindings));
        }
        return type instanceof Class<?> known ? ofClass(known, bindings) : unknown(type);
    }

    /** What the type parameters of a class stand for inside it. */
    private static Map<TypeVariable<?>, Type> inner(ParameterizedType generic, Map<TypeVariable<?>, Type> bindings) {
        Class<?> raw = (Class<?>) generic.getRawType();
        Map<TypeVariable<?>, Type> inner = new HashMap<>();
        for (int i = 0; i < raw.getTypeParameters().length; i++) {
            Type argument = generic.getActualTypeArguments()[i];
            inner.put(
                    raw.getTypeParameters()[i],
                    argument instanceof TypeVariable<?> it && bindings.containsKey(it) ? bindings.get(it) : argument);
        }
        return inner;
    }

    private List<Object> ofClass(Class<?> type, Map<TypeVariable<?>, Type> bindings) {
        if (type == boolean.class || type == Boolean.class) {
            return List.of(false, true);
        }
        boolean hasParts = type.isRecord() || type.isSealed();
        if (type == input && type.isInstance(inputs.get(0)) && !type.isEnum() && !hasParts) {
            // a number in a message need not be an input, whatever its type is called
            complete &= !Number.class.isAssignableFrom(type);
            return inputs;
        }
        if (type == int.class || type == Integer.class) {
            complete = false;
            return IntStream.rangeClosed(0, largest).mapToObj(i -> (Object) i).toList();
        }
        if (type == long.class || type == Long.class) {
            complete = false;
            return IntStream.rangeClosed(0, largest)
                    .mapToObj(i -> (Object) (long) i)
                    .toList();
        }
        if (type == Pid.class) {
            return IntStream.range(0, n).mapToObj(p -> (Object) Pid.of(p)).toList();
        }
        if (type == PidSet.class) {
            return IntStream.range(0, 1 << n)
                    .mapToObj(bits -> (Object) PidSet.ofBits(bits))
                    .toList();
        }
        if (type.isEnum()) {
            return Arrays.asList(type.getEnumConstants());
        }
        if (type.isRecord()) {
            return ofRecord(type, bindings);
        }
        if (type.isSealed()) {
            List<Object> values = new ArrayList<>();
            for (Class<?> permitted : type.getPermittedSubclasses()) {
                values.addAll(of(permitted, bindings));
            }
            return values;
        }
        complete = false;
        return type.isInstance(inputs.get(0)) ? inputs : unknown(type);
    }

    private List<Object> ofRecord(Class<?> type, Map<TypeVariable<?>, Type> bindings) {
        RecordComponent[] components = type.getRecordComponents();
        List<List<Object>> tuples = List.of(List.of());
        for (RecordComponent component : components) {
            List<List<Object>> longer = new ArrayList<>();
            for (List<Object> tuple : tuples) {
                for (Object value : of(component.getGenericType(), bindings)) {
                    List<Object> more = new ArrayList<>(tuple);
                    more.add(value);
                    longer.add(more);
                }
            }
            tuples = longer;
        }
        try {
            Constructor<?> constructor = constructor(type);
            List<Object> values = new ArrayList<>();
            for (List<Object> tuple : tuples) {
                values.add(constructor.newInstance(tuple.toArray()));
            }
            return values;
        } catch (ReflectiveOperationException e) {
            return unknown(type);
        }
    }

    private List<Object> unknown(Type type) {
        throw new IllegalArgumentException(noDomain(type));
    }

    private String noDomain(Type type) {
        return owner + " of type " + type.getTypeName()
                + ", of which no small domain is known; " + purpose
                + " takes booleans, whole numbers, enums, processes,"
                + " the algorithm's values, and records and options of these";
    }
}
