package dev.earshot.specs.lockstep;

import dev.earshot.specs.PidMap;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.RoundFieldCheck;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.engine.types.StringLikeType;
import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.ContentOrder;
import dev.earshot.specs.engine.values.DeepCopier;
import dev.earshot.specs.engine.values.StableValueText;
import dev.earshot.specs.engine.values.StateIsolation;
import dev.earshot.specs.sequence.Sequence;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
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

    private final List<Field> fields;
    private final StateField[] slots;
    /** The state fields and final fields whose types do not guarantee immutability. */
    private final StateField[] open;

    /** Copies all fields in one call, which compiles to plain moves. Made on first use; a race only makes it twice. */
    private MethodHandle copier;

    /** Reads all fields in one call; null until states have been read often. Races only shift that moment. */
    private MethodHandle reader;

    private int reads;

    /** Null if the types of all fields are immutable. */
    private final StateIsolation ownership;

    /** Null unless the process is a sequence, whose state is that of its parts. */
    private final StateFields<Object> first;

    private final StateFields<Object> second;

    private StateFields(StateFields<Object> first, StateFields<Object> second) {
        this.first = first;
        this.second = second;
        this.ownership = null;
        this.open = new StateField[0];
        this.slots = Stream.concat(
                        Stream.of(first.slots).map(it -> it.in(SequenceSide.FIRST)),
                        Stream.of(second.slots).map(it -> it.in(SequenceSide.SECOND)))
                .toArray(StateField[]::new);
        this.fields = Stream.of(slots).map(StateField::field).toList();
    }

    private StateFields(Class<?> type, TypeResolver scope, List<Field> fields, List<Field> constants) {
        this.first = null;
        this.second = null;
        this.ownership = fields.stream().anyMatch(field -> scope.field(field).isMutable())
                ? new StateIsolation(type, fields)
                : null;
        this.fields = List.copyOf(fields);
        this.slots = fields.stream().map(StateField::new).toArray(StateField[]::new);
        this.open = Stream.concat(fields.stream(), constants.stream())
                .filter(field -> !Content.isImmutable(field.getType()))
                .map(StateField::new)
                .toArray(StateField[]::new);
    }

    /**
     * The state fields of a process class.
     *
     * @throws ProtocolException if a field could be shared between processes or states: an unknown type, a
     *     non-final static
     */
    public static <P extends RoundProcess<?, ?>> StateFields<P> of(Class<P> type) {
        return of(type, TypeResolver.of(type));
    }

    static <P> StateFields<P> of(Class<?> type, TypeResolver scope) {
        List<Field> fields = new ArrayList<>();
        List<Field> constants = new ArrayList<>();
        for (Class<?> c = type; c != RoundProcess.class; c = c.getSuperclass()) {
            List<Field> own = new ArrayList<>();
            for (Field field : c.getDeclaredFields()) {
                if (isOfCompiler(field) || RoundFieldCheck.holdsRounds(field)) {
                    continue;
                }
                refuseShareable(field);
                if (Modifier.isStatic(field.getModifiers())) {
                    continue;
                }
                if (isState(field)) {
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
        return of(type.raw(), TypeResolver.of(type));
    }

    @SuppressWarnings("unchecked")
    static void refuseFields(Class<?> type) {
        of((Class<RoundProcess<?, ?>>) type);
    }

    /** What copies the values of a process with this state and these rounds; null if none is mutable. */
    StateIsolation ownership(Class<?> type, TypeResolver scope, List<Class<?>> rounds) {
        if (ownership != null) {
            return ownership;
        }
        return scope.exchangesMutable(rounds) ? new StateIsolation(type, List.of()) : null;
    }

    /**
     * Whether the compiler added the field, like the reference to the enclosing object. A variable that a local class
     * captures counts as the author's.
     */
    static boolean isOfCompiler(Field field) {
        return field.isSynthetic() && !field.getName().startsWith("val$");
    }

    private static void refuseShareable(Field field) {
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
            throw shareable(field, field.getType().getTypeName());
        }
        if (field.getType() == Comparator.class) {
            throw new ProtocolException(
                    named(field) + " is a comparator, which no state can hold; return it from a static method");
        }
        String obstacle = obstacle(field.getGenericType());
        if (obstacle != null) {
            throw shareable(field, obstacle);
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
                        && (obstacle(field.getGenericType()) != null
                                || Content.changeable(Snapshot.read(field, round)) != null));
    }

    private static ProtocolException shareable(Field field, String obstacle) {
        return new ProtocolException(
                named(field) + ": " + obstacle
                        + " could be shared between processes or states; use numbers, strings, enums, Pid, PidSet, the algorithm's"
                        + " value type, or a declared record, helper class, array, List, Set, Map, Optional, PidMap or Slots of these");
    }

    /**
     * Refuses a field's value if it could be changed from elsewhere: a type variable, a raw type or an unchecked cast
     * can hide that from {@link #of}.
     *
     * @throws ProtocolException if a value is not known to be immutable
     */
    void refuseShareable(P process) {
        if (first != null) {
            first.refuseShareable(SequenceSide.FIRST.of(process));
            second.refuseShareable(SequenceSide.SECOND.of(process));
        }
        for (StateField slot : open) {
            if (ownership != null && fields.contains(slot.field())) {
                Object value = slot.get(process);
                CompositeValues.any(value == null || DeepCopier.isFlat(value) ? null : value, part -> {
                    if (!CompositeValues.isComposite(part) && Content.changeable(part) != null) {
                        throw shareable(
                                slot.field(), "a value of " + part.getClass().getTypeName());
                    }
                    return false;
                });
                continue;
            }
            Object found = Content.changeable(slot.get(process));
            if (found != null && !Loggers.isFromFactory(slot.field(), found)) {
                throw shareable(slot.field(), "a value of " + found.getClass().getTypeName());
            }
        }
    }

    /** The name of the type that is neither immutable nor can be copied, or null. */
    static String obstacle(Type type) {
        return TypePath.of(ValueType.of(type))
                .firstNamed(StateFields::mayChange)
                .map(place -> place.type().raw().getTypeName())
                .orElse(null);
    }

    private static boolean mayChange(ValueType type) {
        return switch (type.kind()) {
            case VOID -> true;
            case OTHER ->
                type.raw() != Comparable.class && StringLikeType.of(type.raw()).isEmpty();
            default -> false;
        };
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

    private Object[] held(P process) {
        Object[] values = new Object[slots.length];
        MethodHandle all = reader;
        if (all == null) {
            for (int i = 0; i < values.length; i++) {
                values[i] = slots[i].get(process);
            }
            if (++reads >= READS_BEFORE_READER) {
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
        return Optional.empty();
    }

    /** The first field whose content is known to differ from the corresponding given value. */
    public Optional<String> firstDifference(P process, Object[] values) {
        if (first != null) {
            return first.firstDifference(SequenceSide.FIRST.of(process), values)
                    .map(name -> "first." + name)
                    .or(() -> second.firstDifference(SequenceSide.SECOND.of(process), ofSecond(values))
                            .map(name -> "second." + name));
        }
        Object[] now = held(process);
        for (int i = 0; i < now.length; i++) {
            if (now[i] != values[i]
                    && !CompositeValues.areClones(now[i], values[i])
                    && (Content.differ(now[i], values[i])
                            || ownership != null && ContentOrder.compare(now[i], values[i]) != 0)) {
                return Optional.of(slots[i].field().getName());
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
        if (value instanceof Optional<?> option) {
            return option.map(StateFields::show).orElse("-");
        }
        if (value instanceof PidMap<?> map) {
            return map.values().stream().map(StateFields::show).collect(Collectors.joining(",", "[", "]"));
        }
        if (value == null) {
            return "-";
        }
        try {
            return StableValueText.of(value, StateFields::show);
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return value.getClass().getSimpleName() + "(its toString() threw "
                    + e.getClass().getSimpleName() + ")";
        }
    }
}
