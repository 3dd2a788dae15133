package dev.earshot.specs.lockstep;

import dev.earshot.specs.PidMap;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.RoundFieldCheck;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.ContentOrder;
import dev.earshot.specs.engine.values.Mutability;
import dev.earshot.specs.engine.values.ProcessBoundary;
import dev.earshot.specs.engine.values.Shape;
import dev.earshot.specs.engine.values.StableValueText;
import dev.earshot.specs.engine.values.StateAliases;
import dev.earshot.specs.engine.values.StateIsolation;
import dev.earshot.specs.sequence.Sequence;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The state of a process: its fields that are not final or whose content can change, in the order declared, then those
 * it inherits. Gives copy, equality, hash and text of a state from that list. No copy shares a mutable object.
 *
 * @param <P> the process
 */
public final class StateFields<P> {
    /** States are read field by field this often, which costs about as much as making the {@link #reader}. */
    static final int READS_BEFORE_READER = 20_000;

    /** The text of a value has at most so many collections, arrays and objects. */
    private static final int MOST_SHOWN = 100_000;

    private final List<Field> fields;
    private final StateField[] slots;
    /** The final fields that are no state. */
    private final StateField[] constants;
    /** The state fields that hold values of type variables. */
    private final Uncopied[] uncopied;

    /** Copies all fields in one call, which compiles to plain moves. Made on first use; a race only makes it twice. */
    private MethodHandle copier;

    /** Reads all fields in one call; null until states have been read often. Races only shift that moment. */
    private MethodHandle reader;

    private int reads;

    /** Null if the shapes of all fields are fixed. */
    private final StateIsolation ownership;

    /** Null unless the process is a sequence, whose state is that of its parts. */
    private final StateFields<Object> first;

    private final StateFields<Object> second;

    private record Uncopied(StateField slot, ValueType type) {}

    private StateFields(StateFields<Object> first, StateFields<Object> second) {
        this.first = first;
        this.second = second;
        this.ownership = null;
        this.constants = new StateField[0];
        this.uncopied = new Uncopied[0];
        this.slots = Stream.concat(
                        Stream.of(first.slots).map(it -> it.in(SequenceSide.FIRST)),
                        Stream.of(second.slots).map(it -> it.in(SequenceSide.SECOND)))
                .toArray(StateField[]::new);
        this.fields = Stream.of(slots).map(StateField::field).toList();
    }

    private StateFields(Class<?> type, TypeResolver scope, List<Field> fields, List<Field> constants) {
        this.first = null;
        this.second = null;
        this.fields = List.copyOf(fields);
        this.slots = fields.stream().map(StateField::new).toArray(StateField[]::new);
        List<Shape> shapes = fields.stream().map(field -> shape(field, scope)).toList();
        this.ownership = shapes.stream().allMatch(Shape::isFixed) ? null : new StateIsolation(type, fields, shapes);
        this.constants = constants.stream()
                .filter(field -> !field.getType().isPrimitive())
                .map(StateField::new)
                .toArray(StateField[]::new);
        List<Uncopied> shared = new ArrayList<>();
        for (int f = 0; f < slots.length; f++) {
            ValueType declared = scope.field(fields.get(f));
            if (TypePath.of(declared).firstNamed(scope::isOpaque).isPresent()) {
                shared.add(new Uncopied(slots[f], declared));
            }
        }
        this.uncopied = shared.toArray(Uncopied[]::new);
    }

    private static Shape shape(Field field, TypeResolver scope) {
        return Shape.declared(scope.field(field), scope, named(field));
    }

    /**
     * The state fields of a process class.
     *
     * @throws ProtocolException if a field could be shared between processes or states: an unknown type, a
     *     non-final static
     */
    public static <P extends RoundProcess<?, ?>> StateFields<P> of(Class<P> type) {
        return described(type, TypeResolver.of(type));
    }

    /** Of a process that has only the parameters that the class describes. */
    private static <P> StateFields<P> described(Class<?> type, TypeResolver scope) {
        ClassParameters parameters = ClassParameters.of(type);
        return of(type, scope, parameters.effectivelyFinal(parameters.describedNames()));
    }

    static <P> StateFields<P> of(Class<?> type, TypeResolver scope, Set<Field> effectivelyFinal) {
        List<Field> fields = new ArrayList<>();
        List<Field> constants = new ArrayList<>();
        for (Class<?> c = type; c != RoundProcess.class; c = c.getSuperclass()) {
            List<Field> own = new ArrayList<>();
            for (Field field : c.getDeclaredFields()) {
                if (isOfCompiler(field) || RoundFieldCheck.holdsRounds(field)) {
                    continue;
                }
                refuseShareable(field, scope);
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                if (isState(field) && !effectivelyFinal.contains(field)) {
                    own.add(field);
                } else {
                    constants.add(field);
                }
            }
            fields.addAll(own);
        }
        if (!Sequence.class.isAssignableFrom(type)) {
            return new StateFields<>(type, scope, fields, constants);
        }
        if (!fields.isEmpty()) {
            throw new ProtocolException(
                    named(fields.get(0)) + " is state outside the parts of a sequence; move it into a part");
        }
        return new StateFields<>(ofPart(type, scope, SequenceSide.FIRST), ofPart(type, scope, SequenceSide.SECOND));
    }

    /** Whether a field of a process can change, or its content. */
    static boolean isState(Field field) {
        return !Modifier.isFinal(field.getModifiers())
                || !RoundFieldCheck.holdsRounds(field)
                        && !Loggers.isField(field)
                        && ValueType.of(field.getGenericType()).isMutable();
    }

    private static StateFields<Object> ofPart(Class<?> whole, TypeResolver scope, SequenceSide side) {
        ValueType type = side.type(scope);
        if (Modifier.isAbstract(type.raw().getModifiers()) || type.isRaw() || type.raw() == whole) {
            throw new ProtocolException("the " + side.word() + " part of " + whole.getName() + " is declared as " + type
                    + "; name its class with its type arguments, as in Sequence<V, V, Fast<V>, LastVoting<V>>");
        }
        for (Class<?> c = type.raw(); c != null; c = c.getSuperclass()) {
            for (Field field : c.getDeclaredFields()) {
                if (isOfCompiler(field) && !Modifier.isStatic(field.getModifiers())) {
                    throw new ProtocolException("the " + side.word() + " part of " + whole.getName()
                            + " refers to an enclosing " + field.getType().getSimpleName()
                            + ", through which the parts could share state; make " + c.getSimpleName()
                            + " a static class");
                }
            }
        }
        return described(type.raw(), TypeResolver.of(type));
    }

    static void refuseFields(Class<?> type) {
        ClassParameters parameters = ClassParameters.of(type);
        of(
                type,
                TypeResolver.of(type),
                parameters.effectivelyFinal(parameters.texts().keySet()));
    }

    /** What separates processes with this state that exchange such values; null if all shapes are fixed. */
    ProcessBoundary boundary(Class<?> type, ProcessBoundary.Exchange exchange) {
        if (ownership == null && exchange.isFixed()) {
            return null;
        }
        return new ProcessBoundary(
                type, ownership == null ? new StateIsolation(type, List.of(), List.of()) : ownership, exchange);
    }

    /**
     * Whether a state can hold a mutable object, other than in the value of a type variable.
     *
     * @hidden
     */
    @Internal
    public boolean isMutable() {
        return first == null ? ownership != null && ownership.isMutable() : first.isMutable() || second.isMutable();
    }

    /**
     * Whether the state is so simple that bytes can hold it, if they can hold any value of its types.
     *
     * @hidden
     */
    @Internal
    public boolean isPlain(P process) {
        return first == null
                ? ownership == null || ownership.isPlain(process)
                : first.isPlain(SequenceSide.FIRST.of(process)) && second.isPlain(SequenceSide.SECOND.of(process));
    }

    /**
     * Whether the compiler added the field, like the reference to the enclosing object. A variable that a local class
     * captures counts as the author's.
     */
    static boolean isOfCompiler(Field field) {
        return field.isSynthetic() && !field.getName().startsWith("val$");
    }

    private static void refuseShareable(Field field, TypeResolver scope) {
        int modifiers = field.getModifiers();
        if (Modifier.isStatic(modifiers)) {
            if (!Modifier.isFinal(modifiers)) {
                throw new ProtocolException(named(field)
                        + " is static and not final, so all processes would share it; make it a field of the process");
            }
            return;
        }
        if (Loggers.isField(field)) {
            return;
        }
        if (Loggers.isType(field.getType().getName())) {
            throw new ProtocolException(named(field) + " is a logger that is not final; make it static and final");
        }
        if (field.isSynthetic() && ValueType.of(field.getGenericType()).isMutable()) {
            // a captured variable belongs to the code around the class
            throw Shape.shareable(named(field), field.getType().getTypeName());
        }
        if (field.getType() == Comparator.class) {
            throw new ProtocolException(
                    named(field) + " is a comparator, which no state can hold; return it from a static method");
        }
        if (!isState(field)) {
            shape(field, scope);
        }
    }

    static boolean isStateOfRound(Field field, Round<?> round) {
        if (isOfCompiler(field)
                || (Loggers.isField(field) && Loggers.isFromFactory(field, Snapshot.read(field, round)))) {
            return false;
        }
        int modifiers = field.getModifiers();
        return !Modifier.isFinal(modifiers)
                || (!Modifier.isStatic(modifiers)
                        && (!Shape.exists(ValueType.of(field.getGenericType()))
                                || Mutability.changeablePart(Snapshot.read(field, round)) != null));
    }

    /** Refuses a constant that could be changed from elsewhere; a type variable or a subclass can hide that. */
    void refuseChangeableConstants(P process) {
        for (StateField slot : constants) {
            Object found = Mutability.changeablePart(slot.get(process));
            if (found != null && !Loggers.isFromFactory(slot.field(), found)) {
                throw shareable(slot, found);
            }
        }
    }

    private static ProtocolException shareable(StateField slot, Object found) {
        return Shape.shareable(
                named(slot.field()), "a value of " + found.getClass().getTypeName());
    }

    /**
     * The refusal of a value of a type variable that can change, if the state holds one. That is right for a run whose
     * inputs have none: an unchecked cast has made it then, and nothing copies it.
     *
     * @hidden
     */
    @Internal
    public Optional<ProtocolException> changeableOfVariable(P process) {
        if (first != null) {
            return first.changeableOfVariable(SequenceSide.FIRST.of(process))
                    .or(() -> second.changeableOfVariable(SequenceSide.SECOND.of(process)));
        }
        for (Uncopied field : uncopied) {
            Object value = field.slot.get(process);
            if (Mutability.changeablePart(value) == null) {
                continue;
            }
            List<Object> found = new ArrayList<>();
            CompositeValues.forEachOfVariable(field.type, value, (variable, it) -> found.add(it));
            Object changeable = Mutability.changeablePart(List.copyOf(found));
            if (changeable != null) {
                return Optional.of(shareable(field.slot, changeable));
            }
        }
        return Optional.empty();
    }

    static String named(Field field) {
        return "field " + field.getName() + " of " + field.getDeclaringClass().getName();
    }

    /** The names of the fields; in a sequence, as in {@code second.x}. */
    public List<String> names() {
        return Stream.of(slots).map(StateField::name).toList();
    }

    /** The fields themselves, for readers of their types. */
    public List<Field> fields() {
        return fields;
    }

    /** The values of the fields; primitives are boxed, and mutable values are copied. */
    public Object[] values(P process) {
        if (first != null) {
            Object[] values = Arrays.copyOf(first.values(SequenceSide.FIRST.of(process)), slots.length);
            System.arraycopy(
                    second.values(SequenceSide.SECOND.of(process)), 0, values, first.slots.length, second.slots.length);
            return values;
        }
        return ownership == null ? held(process) : ownership.snapshot(process);
    }

    /**
     * The values of the fields themselves, which the caller must neither change nor keep.
     *
     * @hidden
     */
    @Internal
    public Object[] held(P process) {
        Object[] values = new Object[slots.length];
        MethodHandle all = reader;
        if (all == null) {
            for (int i = 0; i < values.length; i++) {
                values[i] = slots[i].get(process);
            }
            if (first == null && ++reads >= READS_BEFORE_READER) {
                reader = reader(0, slots.length);
            }
            return values;
        }
        try {
            all.invokeExact(values, (Object) process);
            return values;
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("access to a field throws no checked exception", e);
        }
    }

    private MethodHandle reader(int first, int count) {
        return switch (count) {
            case 0 -> MethodHandles.empty(StateField.READ);
            case 1 -> slots[first].reader(first);
            default ->
                MethodHandles.foldArguments(reader(first, count / 2), reader(first + count / 2, count - count / 2));
        };
    }

    /** Sets the fields to such values. */
    public void restore(P process, Object[] values) {
        if (first != null) {
            first.restore(SequenceSide.FIRST.of(process), values);
            second.restore(SequenceSide.SECOND.of(process), ofSecond(values));
            return;
        }
        if (ownership != null) {
            ownership.restore(process, values);
            return;
        }
        for (int i = 0; i < slots.length; i++) {
            slots[i].set(process, values[i]);
        }
    }

    private Object[] ofSecond(Object[] values) {
        return Arrays.copyOfRange(values, first.slots.length, slots.length);
    }

    /** Copies the state of one process to another. */
    public void copy(P from, P to) {
        if (first != null) {
            first.copy(SequenceSide.FIRST.of(from), SequenceSide.FIRST.of(to));
            second.copy(SequenceSide.SECOND.of(from), SequenceSide.SECOND.of(to));
            return;
        }
        if (ownership != null) {
            ownership.transfer(from, to);
            return;
        }
        MethodHandle all = copier;
        if (all == null) {
            all = copier(0, slots.length);
            copier = all;
        }
        try {
            all.invokeExact((Object) to, (Object) from);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("access to a field throws no checked exception", e);
        }
    }

    private MethodHandle copier(int first, int count) {
        return switch (count) {
            case 0 -> MethodHandles.empty(StateField.COPY);
            case 1 -> slots[first].copier();
            default ->
                MethodHandles.foldArguments(copier(first, count / 2), copier(first + count / 2, count - count / 2));
        };
    }

    /** Whether two processes are in the same state. */
    public boolean equal(P left, P right) {
        return firstDifference(left, right).isEmpty();
    }

    /** The first field in which two processes differ. */
    public Optional<String> firstDifference(P left, P right) {
        for (StateField slot : slots) {
            if (!slot.equal(left, right)) {
                return Optional.of(slot.name());
            }
        }
        boolean mayAlias = first == null ? ownership != null && ownership.mayAlias() : isMutable();
        return mayAlias ? firstOtherAlias(held(left), held(right)) : Optional.empty();
    }

    /** The first field up to which two states of the same content differ in their aliases. */
    private Optional<String> firstOtherAlias(Object[] left, Object[] right) {
        int same = left.length;
        while (!StateAliases.pattern(Arrays.copyOf(left, same))
                .equals(StateAliases.pattern(Arrays.copyOf(right, same)))) {
            same--;
        }
        return same == left.length ? Optional.empty() : Optional.of(slots[same].name());
    }

    /** The first field whose content is known to differ from the corresponding given value. */
    public Optional<String> firstDifference(P process, Object[] values) {
        Object[] now = held(process);
        for (int i = 0; i < now.length; i++) {
            if (now[i] != values[i]
                    && !CompositeValues.areClones(now[i], values[i])
                    && (Content.differ(now[i], values[i])
                            || isMutable() && ContentOrder.compare(now[i], values[i]) != 0)) {
                return Optional.of(slots[i].name());
            }
        }
        return Optional.empty();
    }

    /** A hash of the state. */
    public int hash(P process) {
        int hash = 1;
        for (StateField slot : slots) {
            hash = 31 * hash + slot.hash(process);
        }
        return hash;
    }

    /** The state as text, as in {@code x=1 decided=false}. */
    public String print(P process) {
        StringJoiner text = new StringJoiner(" ");
        for (StateField slot : slots) {
            text.add(slot.name() + "=" + show(slot.get(process)));
        }
        return text.toString();
    }

    /**
     * A value as text: options as their content or {@code -}, null as {@code -}. If an author's {@code toString}
     * throws, the text shows the exception.
     */
    public static String show(Object value) {
        return show(value, 0, new int[1]);
    }

    /** @param shown how many composite values the text has so far, which ends it if a value holds itself */
    private static String show(Object value, int depth, int[] shown) {
        if (value == null) {
            return "-";
        }
        if (StableValueText.isShownByParts(value)) {
            return depth >= CompositeValues.DEEPEST_WITH_VARIABLES || ++shown[0] > MOST_SHOWN
                    ? "…"
                    : StableValueText.byParts(
                            value, value instanceof PidMap<?> ? "," : ", ", part -> show(part, depth + 1, shown));
        }
        try {
            return String.valueOf(value.toString());
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return value.getClass().getSimpleName() + "(its toString() threw "
                    + e.getClass().getSimpleName() + ")";
        }
    }
}
