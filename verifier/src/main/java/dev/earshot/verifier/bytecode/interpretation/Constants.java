package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.ContentOrder;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

/** Converts live objects, the constants of the algorithm, to values. */
public final class Constants {
    private static final int MOST_ELEMENTS = 256;

    private final Machine machine;

    /** The mutable objects that the constructor has left in fields. */
    private final Map<Object, Field> owners = new IdentityHashMap<>();

    Constants(Machine machine) {
        this.machine = machine;
    }

    /** What the field holds; the object is null for a static field. */
    public Val read(Field field, Object object) {
        Object value = value(field, object);
        if (Loggers.isFromFactory(field, value)) {
            return PrintValues.logger(value);
        }
        if (field.isSynthetic() && field.getName().startsWith("$SwitchMap$") && value instanceof int[] table) {
            return new Val.SwitchTable(table);
        }
        return unboxed(of(value), field.getType());
    }

    /** The value out of its box, if the type is primitive. */
    static Val unboxed(Val value, Class<?> type) {
        return type.isPrimitive() && Numbers.term(value) != null ? Val.of(Numbers.term(value), width(type)) : value;
    }

    /** The live object in the field. */
    public static Object value(Field field, Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException | RuntimeException e) {
            throw new Unreadable(
                    "field " + field.getName()
                            + " cannot be read by reflection; open its package to dev.earshot.verifier",
                    field.getName());
        }
    }

    /** What a field of the state holds, where a collection or array belongs to the process. */
    Val owned(Field field, Object process) {
        Val value = read(field, process);
        if (!(value instanceof Val.Live live)) {
            return value;
        }
        Class<?> type = live.object() instanceof EnumSet<?>
                ? EnumSet.class
                : live.object().getClass();
        if (ClassFiles.isHelper(type) && owners.put(live.object(), field) == null) {
            List<Datum> parts = ObjectReflection.of(type).fields().stream()
                    .map(each -> owned(each, live.object()).datum())
                    .toList();
            return parts.contains(null) ? value : new Val.Data(new Datum.Product(type, parts));
        }
        if ((LibraryMethodLookup.isCollection(type) || type == EnumSet.class || type.isArray())
                && owners.put(live.object(), field) == null) {
            Datum content = keyed(live.object(), type, Set.of());
            return content == null ? value : new Val.Data(content);
        }
        return value;
    }

    /** Whether the value holds a mutable object of the process that was read. */
    public boolean holdsOwned(Object value) {
        return CompositeValues.any(value, owners::containsKey);
    }

    /** The rows of an array belong to its owner, unless they are held twice. */
    private Datum element(Object whole, Object part, Set<Object> sharers) {
        if (part != null && part.getClass().isArray() && whole.getClass().isArray() && sharers.isEmpty()) {
            return owners.put(part, owners.get(whole)) == null ? keyed(part, part.getClass(), sharers) : null;
        }
        return datum(part);
    }

    /** A collection or array as data; null if it is too large, or holds what is none. */
    Datum keyed(Object object, Class<?> type, Set<Object> sharers) {
        Datum.Keyed keyed = SymbolicCollections.empty(type);
        Object[] parts = CompositeValues.of(object);
        try {
            for (int i = 0; i < parts.length; i++) {
                Datum part = parts[i] == null && type.isArray() ? Datum.Maybe.NULL : element(object, parts[i], sharers);
                Datum value = object instanceof Map<?, ?> ? datum(parts[++i]) : SymbolicCollections.NOTHING;
                if (part == null
                        || value == null
                        || parts.length > MOST_ELEMENTS
                        || !keyed.origin().isIndexed() && !(part instanceof Datum.Atom)) {
                    return null;
                }
                keyed = object instanceof Map<?, ?>
                        ? SymbolicCollections.put(keyed, part, value)
                        : SymbolicCollections.add(keyed, part);
            }
        } catch (Unreadable noData) {
            return null;
        }
        return keyed.from(keyed.origin().sharedWith(sharers));
    }

    /** The type on the stack. */
    static Class<?> width(Class<?> type) {
        return type == long.class || type == boolean.class ? type : int.class;
    }

    /** The object as a value; numbers in boxes. */
    public Val of(Object object) {
        if (object == null) {
            return Val.Data.NULL;
        }
        Datum datum = datum(object);
        if (datum != null) {
            return new Val.Data(datum);
        }
        if (machine.model.isSample(object)) {
            return machine.model.ofSample(object);
        }
        if (object instanceof Comparator<?> && object.getClass().isHidden() && ClassFiles.isOfJdk(object.getClass())) {
            throw new Unreadable("a comparator in a field is not supported;"
                    + " build it where it is used, or return it from a static method");
        }
        Optional<Val.Lambda> lambda = Lambdas.of(object, this);
        return lambda.isPresent() ? lambda.get() : new Val.Live(object);
    }

    /** The object as data; null if it is none. */
    private Datum datum(Object object) {
        if (object instanceof Integer || object instanceof Long || object instanceof Short || object instanceof Byte) {
            return new Datum.Atom(Terms.integer(((Number) object).longValue()), object.getClass());
        }
        if (object instanceof BigInteger number
                && object.getClass() == BigInteger.class
                && number.bitLength() < Long.SIZE) {
            return new Datum.Atom(Terms.integer(number.longValueExact()), BigInteger.class);
        }
        if (object instanceof Boolean truth) {
            return new Datum.Atom(Literal.of(truth), Boolean.class);
        }
        if (object instanceof Enum<?> constant) {
            return new Datum.Atom(enumConstant(constant), constant.getDeclaringClass());
        }
        if (object instanceof String text) {
            Sort.Enumeration texts = machine.model.layouts.texts.get();
            return texts.constants().contains('"' + text + '"')
                    ? new Datum.Atom(Terms.constant(texts, '"' + text + '"'), String.class)
                    : null;
        }
        if (object instanceof OptionalInt || object instanceof OptionalLong) {
            Object[] content = CompositeValues.of(object);
            return new Datum.Product(
                    object.getClass(), List.of(content.length == 0 ? Datum.Maybe.NULL : datum(content[0])));
        }
        if (object instanceof Pid first && first.index() == 0) {
            return new Datum.Atom(Terms.apply(Function.IN_TURN, Terms.integer(0)), Pid.class);
        }
        if (object instanceof Pid) {
            throw new Unreadable(
                    "the process " + object + " in a constant, where n is not known; call Pid.of in the round");
        }
        if (object instanceof Optional<?> option) {
            Datum content = option.isPresent() ? datum(option.get()) : new Datum.Nothing();
            return content == null ? null : new Datum.Maybe(Literal.of(option.isPresent()), content, true);
        }
        if (object instanceof PidSet set) {
            if (!set.isEmpty()) {
                throw new Unreadable(
                        "the set " + set + ", which names processes; processes are alike: start from the empty"
                                + " set or PidSet.all(n())");
            }
            return new Datum.Members(Var.fresh("e", Sort.PID), Literal.FALSE);
        }
        if (object instanceof Float || object instanceof Double) {
            throw Instructions.floating();
        }
        if (object != null && LibraryMethodLookup.isImmutable(object.getClass())) {
            return keyed(object, Datum.Origin.of(object.getClass()).family(), Set.of(Datum.Origin.FOREIGN));
        }
        return object instanceof Record record ? product(record) : null;
    }

    private Datum product(Record record) {
        List<Datum> components = new ArrayList<>();
        RecordReflection type = RecordReflection.of(record.getClass());
        for (int i = 0; i < type.size(); i++) {
            Object value = type.get(record, i);
            Datum datum = value == null ? Datum.Maybe.NULL : datum(value);
            if (datum == null) {
                return null;
            }
            components.add(unboxed(new Val.Data(datum), type.erasure(i)).datum());
        }
        try {
            if (ProtocolStructure.writes(machine.model.protocol, record.getClass())) {
                type.makeExactly(type.parts(record), (held, given) -> ContentOrder.compare(held, given) != 0);
            }
        } catch (RecordReflection.Rejected e) {
            throw new Unreadable("a constant cannot be copied, since " + e.getMessage() + "; use a static method");
        }
        return new Datum.Product(record.getClass(), components);
    }

    /** Whether the two have the same content, regardless of the author's {@code equals}. */
    public static boolean areSame(Object one, Object two) {
        if (one instanceof Record left && two instanceof Record right && left.getClass() == right.getClass()) {
            RecordReflection type = RecordReflection.of(left.getClass());
            return IntStream.range(0, type.size()).allMatch(i -> areSame(type.get(left, i), type.get(right, i)));
        }
        if (one instanceof Optional<?> left && two instanceof Optional<?> right) {
            return areSame(left.orElse(null), right.orElse(null));
        }
        boolean known = one != null && (ClassFiles.isOfJdk(one.getClass()) || one instanceof PidSet);
        return one == two || known && one.equals(two);
    }

    /** The sort of an enum. */
    static Sort.Enumeration sort(Class<?> type) {
        if (type.getEnumConstants().length == 0) {
            throw new Unreadable(
                    "enum " + type.getSimpleName()
                            + " has no constants, and every type in a proof has a value; give it a constant",
                    type.getSimpleName());
        }
        return new Sort.Enumeration(
                type.getSimpleName(),
                Arrays.stream(type.getEnumConstants())
                        .map(constant -> ((Enum<?>) constant).name())
                        .toList());
    }

    static Term enumConstant(Enum<?> constant) {
        return Terms.constant(sort(constant.getDeclaringClass()), constant.name());
    }

    /** The table that a static method made by the Eclipse compiler gives. */
    Val table(Method maker) {
        try {
            maker.setAccessible(true);
            return new Val.SwitchTable((int[]) maker.invoke(null));
        } catch (InvocationTargetException | IllegalAccessException e) {
            throw new Unreadable("the table of a switch cannot be read: " + e, "switch");
        }
    }
}
