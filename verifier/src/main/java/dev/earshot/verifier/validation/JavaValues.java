package dev.earshot.verifier.validation;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.transition.Datum;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.Tense;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Between Java objects and what functions yield in a structure.
 *
 * <p>Unless told otherwise, the values of an algorithm's value type are integers counted from 0, in order; of {@code
 * String} and {@code BigInteger} those made from such integers.
 */
public final class JavaValues {
    /** Thrown when the constructor of a record does not accept its components, or an integer is none of its type. */
    public static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Rejected(Throwable cause) {
            super(cause);
        }
    }

    /** How a record is made and taken apart: by its fields, since its accessors may be the author's. */
    private record RecordAccess(Constructor<?> constructor, Field[] fields) {}

    private static final ClassValue<RecordAccess> RECORDS = new ClassValue<>() {
        @Override
        protected RecordAccess computeValue(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            Field[] fields = new Field[components.length];
            try {
                for (int i = 0; i < fields.length; i++) {
                    fields[i] = type.getDeclaredField(components[i].getName());
                    fields[i].setAccessible(true);
                }
                Constructor<?> constructor = type.getDeclaredConstructor(
                        Arrays.stream(fields).map(Field::getType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return new RecordAccess(constructor, fields);
            } catch (ReflectiveOperationException e) {
                throw new AssertionError("the components of " + type + " cannot be reached", e);
            }
        }
    };

    private JavaValues() {}

    /** Stands for an object of which nothing is said: what is behind null, and in an empty option. */
    private static final Object ANYTHING = new Object();

    /** What objects stand for where that is not written in themselves, and what stands where nothing is said. */
    interface Filling {
        /** The number of processes. */
        int n();

        /** What stands for the object. */
        Value value(Object object, Sort sort);

        /** What stands where nothing is said, in a field of the type. */
        Value random(Sort sort, Class<?> type);

        /** The same of a truth value. */
        boolean coin();
    }

    /** Puts the object into the functions of the layout, for one process; what it leaves open is filled in. */
    static void write(
            Layout layout, Object object, int process, Tense moment, Filling filling, Structure.Builder builder) {
        write(layout, object, List.of(new Value.Process(process)), moment, filling, builder);
    }

    /** The same for the arguments that the functions of the layout take. */
    static void write(
            Layout layout, Object object, List<Value> at, Tense moment, Filling filling, Structure.Builder builder) {
        boolean isOpen = object == null || object == ANYTHING;
        if (layout instanceof Layout.Plain plain) {
            Function function = moment.of(plain.function());
            Sort sort = function.result();
            builder.set(function, at, isOpen ? filling.random(sort, plain.type()) : filling.value(object, sort));
        } else if (layout instanceof Layout.Maybe maybe) {
            Object content = maybe.optional() && object instanceof Optional<?> option ? option.orElse(null) : object;
            boolean present = content == ANYTHING ? filling.coin() : content != null;
            builder.set(moment.of(maybe.present()), at, new Value.Truth(present));
            write(maybe.content(), content == null ? ANYTHING : content, at, moment, filling, builder);
        } else if (layout instanceof Layout.Product product) {
            for (int i = 0; i < product.components().size(); i++) {
                Object part = isOpen ? ANYTHING : component(object, i);
                write(product.components().get(i), part, at, moment, filling, builder);
            }
        } else if (layout instanceof Layout.Choice choice) {
            writeChoice(choice, object, at, moment, filling, builder);
        } else if (layout instanceof Layout.Table table) {
            for (int e = 0; e < filling.n(); e++) {
                write(
                        table.content(),
                        isOpen ? ANYTHING : ((PidMap<?>) object).get(Pid.of(e)),
                        with(at, e),
                        moment,
                        filling,
                        builder);
            }
        } else {
            Function function = moment.of(((Layout.Members) layout).function());
            for (int e = 0; e < filling.n(); e++) {
                boolean member = isOpen ? filling.coin() : ((PidSet) object).contains(e);
                builder.set(function, with(at, e), new Value.Truth(member));
            }
        }
    }

    private static void writeChoice(
            Layout.Choice choice,
            Object object,
            List<Value> at,
            Tense moment,
            Filling filling,
            Structure.Builder builder) {
        Function kind = moment.of(choice.kind());
        Value tag = filling.random(kind.result(), Object.class);
        for (int i = 0; i < choice.cases().size(); i++) {
            Layout.Case each = choice.cases().get(i);
            boolean is = each.type().isInstance(object);
            if (is) {
                tag = new Value.Constant((Sort.Enumeration) kind.result(), i);
            }
            write(each.layout(), is ? object : ANYTHING, at, moment, filling, builder);
        }
        builder.set(kind, at, tag);
    }

    private static List<Value> with(List<Value> at, int element) {
        List<Value> more = new ArrayList<>(at);
        more.add(new Value.Process(element));
        return more;
    }

    static Object component(Object record, int index) {
        try {
            return RECORDS.get(record.getClass()).fields()[index].get(record);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("a component of " + record.getClass() + " cannot be read", e);
        }
    }

    /** The value of an object that is one term. */
    static Value value(Object object, Sort sort) {
        if (sort == Sort.BOOL) {
            return new Value.Truth((Boolean) object);
        }
        if (sort == Sort.INT) {
            return new Value.Int(
                    object instanceof BigInteger number ? number.longValueExact() : ((Number) object).longValue());
        }
        if (sort == Sort.PID) {
            return new Value.Process(((Pid) object).index());
        }
        if (sort instanceof Sort.Enumeration enumeration) {
            return new Value.Constant(enumeration, ((Enum<?>) object).ordinal());
        }
        throw new IllegalArgumentException(object + " is no value of sort " + sort + " by itself");
    }

    /** What a function yields for arguments. */
    @FunctionalInterface
    public interface Values {
        /** The value; never null. */
        Value of(Function function, List<Value> arguments);
    }

    /** The object that an element of an ordered sort stands for. */
    @FunctionalInterface
    interface Elements {
        Object of(Value.Element element);
    }

    /** The object that the process, one of n, has at the moment, given what the functions of the layout yield. */
    public static Object read(Layout layout, Values values, int n, int process, Tense moment) {
        return read(layout, values, JavaValues::usual, n, process, moment);
    }

    /** The same with the objects that elements stand for. */
    static Object read(Layout layout, Values values, Elements elements, int n, int process, Tense moment) {
        return read(layout, values, elements, n, List.of(new Value.Process(process)), moment);
    }

    /** The object that there is for the arguments that the functions of the layout take. */
    public static Object read(Layout layout, Values values, int n, List<Value> at, Tense moment) {
        return read(layout, values, JavaValues::usual, n, at, moment);
    }

    /** The same with the objects that elements stand for. */
    static Object read(Layout layout, Values values, Elements elements, int n, List<Value> at, Tense moment) {
        if (layout instanceof Layout.Plain plain) {
            return object(values.of(moment.of(plain.function()), at), plain.type(), elements);
        }
        if (layout instanceof Layout.Maybe maybe) {
            boolean present = truth(values.of(moment.of(maybe.present()), at));
            Object content = present ? read(maybe.content(), values, elements, n, at, moment) : null;
            return maybe.optional() ? Optional.ofNullable(content) : content;
        }
        if (layout instanceof Layout.Product product) {
            List<Object> parts = new ArrayList<>();
            product.components().forEach(component -> parts.add(read(component, values, elements, n, at, moment)));
            return record(product.type(), parts);
        }
        if (layout instanceof Layout.Choice choice) {
            Value kind = values.of(moment.of(choice.kind()), at);
            Layout.Case is = choice.cases().get(((Value.Constant) kind).index());
            return read(is.layout(), values, elements, n, at, moment);
        }
        if (layout instanceof Layout.Table table) {
            return PidMap.of(n, e -> read(table.content(), values, elements, n, with(at, e.index()), moment));
        }
        Function function = moment.of(((Layout.Members) layout).function());
        PidSet set = PidSet.empty();
        for (int e = 0; e < n; e++) {
            if (truth(values.of(function, with(at, e)))) {
                set = set.with(Pid.of(e));
            }
        }
        return set;
    }

    /** The object that a datum denotes, given the values of terms. */
    static Object object(Datum datum, BiFunction<Term, Map<Var, Value>, Value> values, Elements elements, int n) {
        if (datum instanceof Datum.Atom atom) {
            return object(values.apply(atom.term(), Map.of()), atom.type(), elements);
        }
        if (datum instanceof Datum.Product product) {
            List<Object> parts = new ArrayList<>();
            product.components().forEach(part -> parts.add(object(part, values, elements, n)));
            return record(product.type(), parts);
        }
        if (datum instanceof Datum.Maybe maybe) {
            boolean present = truth(values.apply(maybe.present(), Map.of()));
            Object content = present ? object(maybe.content(), values, elements, n) : null;
            return maybe.optional() ? Optional.ofNullable(content) : content;
        }
        if (datum instanceof Datum.Choice choice) {
            for (Datum.Case each : choice.cases()) {
                if (truth(values.apply(each.guard(), Map.of()))) {
                    return object(each.content(), values, elements, n);
                }
            }
            throw new AssertionError("none of the cases holds: " + choice);
        }
        if (datum instanceof Datum.Table table) {
            return PidMap.of(
                    n,
                    e -> object(
                            table.content(),
                            (term, none) -> values.apply(term, Map.of(table.key(), new Value.Process(e.index()))),
                            elements,
                            n));
        }
        if (datum instanceof Datum.Members members) {
            PidSet set = PidSet.empty();
            for (int e = 0; e < n; e++) {
                if (truth(values.apply(members.body(), Map.of(members.element(), new Value.Process(e))))) {
                    set = set.with(Pid.of(e));
                }
            }
            return set;
        }
        return null;
    }

    static boolean truth(Value value) {
        return ((Value.Truth) value).value();
    }

    static Object object(Value value, Class<?> type, Elements elements) {
        if (value instanceof Value.Truth truth) {
            return truth.value();
        }
        if (value instanceof Value.Process process) {
            return Pid.of(process.index());
        }
        if (value instanceof Value.Constant constant) {
            return type.getEnumConstants()[constant.index()];
        }
        if (value instanceof Value.Element element) {
            return elements.of(element);
        }
        return integer(((Value.Int) value).value(), type);
    }

    private static Object integer(long number, Class<?> type) {
        if (Drawing.within(type, number) != number) {
            throw new Rejected(new ArithmeticException(number + " is no " + type.getSimpleName()));
        }
        if (type == long.class || type == Long.class) {
            return number;
        }
        if (type == BigInteger.class) {
            return BigInteger.valueOf(number);
        }
        if (type == short.class || type == Short.class) {
            return (short) number;
        }
        return type == byte.class || type == Byte.class ? (Object) (byte) number : (Object) (int) number;
    }

    private static Object usual(Value.Element element) {
        return switch (element.sort().name()) {
            case "String" -> "v" + element.rank();
            default -> element.rank();
        };
    }

    static Object record(Class<?> type, List<Object> parts) {
        try {
            Constructor<?> constructor = RECORDS.get(type).constructor();
            Class<?>[] types = constructor.getParameterTypes();
            for (int i = 0; i < types.length; i++) {
                if (types[i] == short.class || types[i] == byte.class) {
                    parts.set(i, integer(((Number) parts.get(i)).longValue(), types[i]));
                }
            }
            Object made = constructor.newInstance(parts.toArray());
            for (int i = 0; i < types.length; i++) {
                // the layout may know that this component is never null
                if (!types[i].isPrimitive() && parts.get(i) != null && component(made, i) == null) {
                    throw new Rejected(new IllegalArgumentException(
                            "the constructor of " + type.getSimpleName() + " makes a component null"));
                }
            }
            return made;
        } catch (InvocationTargetException e) {
            throw new Rejected(e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("a " + type + " cannot be made of " + parts, e);
        }
    }
}
