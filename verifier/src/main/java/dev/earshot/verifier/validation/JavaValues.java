package dev.earshot.verifier.validation;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.types.ObjectReflection;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Tense;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Between Java objects and what functions yield in a structure.
 *
 * <p>Unless told otherwise, the values of an algorithm's value type are integers counted from 0, in order; of {@code
 * String} and {@code BigInteger} those made from such integers.
 */
public final class JavaValues {
    /** Thrown when the constructor of a record rejects or changes its components, or an integer is none of its type. */
    public static final class Rejected extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Rejected(Throwable cause) {
            super(cause);
        }
    }

    /** What stands for a record with given components. */
    @FunctionalInterface
    interface Records {
        Object of(Class<?> type, List<Object> parts);
    }

    static final Records IMAGES = RecordSnapshot::new;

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

        /** For how many more elements than usual a list has indices. */
        default int width() {
            return 0;
        }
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
                Object part = isOpen ? ANYTHING : RecordSnapshot.component(object, i);
                write(product.components().get(i), part, at, moment, filling, builder);
            }
        } else if (layout instanceof Layout.Choice choice) {
            writeChoice(choice, object, at, moment, filling, builder);
        } else if (layout instanceof Layout.Keyed keyed) {
            CollectionConverter.write(keyed, isOpen ? null : object, at, moment, filling, builder);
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
        if (at.size() == 1) {
            return List.of(at.get(0), new Value.Process(element));
        }
        List<Value> more = new ArrayList<>(at);
        more.add(new Value.Process(element));
        return more;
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
            return new Value.Constant(
                    enumeration,
                    object instanceof String text
                            ? enumeration.constants().indexOf('"' + text + '"')
                            : ((Enum<?>) object).ordinal());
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

    /**
     * The object at the moment, with the keys of collections from the structure.
     *
     * @param exactly whether its records hold exactly what the functions of the layout yield
     * @throws Rejected if they must, and a constructor makes no such record
     */
    public static Object read(
            Layout layout, Values values, Structure keys, List<Value> at, Tense moment, boolean exactly) {
        return new Reading(
                        JavaValues::usual,
                        exactly ? JavaValues::exactly : JavaValues::record,
                        keys.n(),
                        CollectionConverter.domains(keys, null))
                .read(layout, values, at, moment);
    }

    /** Makes objects of values in a group of n. */
    record Reading(Elements elements, Records records, int n, java.util.function.Function<Sort, List<Value>> domains) {
        /** The object that there is for the arguments that the functions of the layout take. */
        Object read(Layout layout, Values values, List<Value> at, Tense moment) {
            if (layout instanceof Layout.Plain plain) {
                return object(values.of(moment.of(plain.function()), at), plain.type(), elements);
            }
            if (layout instanceof Layout.Maybe maybe) {
                boolean present = truth(values.of(moment.of(maybe.present()), at));
                Object content = present ? read(maybe.content(), values, at, moment) : null;
                return maybe.optional() ? Optional.ofNullable(content) : content;
            }
            if (layout instanceof Layout.Product product) {
                List<Object> parts = new ArrayList<>();
                product.components().forEach(component -> parts.add(read(component, values, at, moment)));
                return records.of(product.type(), parts);
            }
            if (layout instanceof Layout.Choice choice) {
                Value kind = values.of(moment.of(choice.kind()), at);
                return read(choice.cases().get(((Value.Constant) kind).index()).layout(), values, at, moment);
            }
            if (layout instanceof Layout.Keyed keyed) {
                List<Object> parts = CollectionConverter.parts(this, keyed, values, at, moment);
                return records == IMAGES
                        ? RecordSnapshot.ofParts(keyed.origin().family(), parts)
                        : CollectionConverter.make(keyed, parts);
            }
            if (layout instanceof Layout.Table table) {
                return PidMap.of(n, e -> read(table.content(), values, with(at, e.index()), moment));
            }
            Function function = moment.of(((Layout.Members) layout).function());
            return PidMap.of(n, e -> values.of(function, with(at, e.index()))).where(JavaValues::truth);
        }

        /** The object that a datum denotes, given the values of terms. */
        Object read(Datum datum, BiFunction<Term, Map<Var, Value>, Value> values) {
            if (datum instanceof Datum.Atom atom) {
                return object(values.apply(atom.term(), Map.of()), atom.type(), elements);
            }
            if (datum instanceof Datum.Product product) {
                List<Object> parts = new ArrayList<>();
                for (Datum part : product.components()) {
                    // code sees a short as an int, and may give an int for a long
                    Class<?> declared = RecordSnapshot.declared(product.type(), parts.size());
                    parts.add(
                            declared.isPrimitive() && part instanceof Datum.Atom atom
                                    ? object(values.apply(atom.term(), Map.of()), declared, elements)
                                    : read(part, values));
                }
                return records.of(product.type(), parts);
            }
            if (datum instanceof Datum.Maybe maybe) {
                boolean present = truth(values.apply(maybe.present(), Map.of()));
                Object content = present ? read(maybe.content(), values) : null;
                return maybe.optional() ? Optional.ofNullable(content) : content;
            }
            if (datum instanceof Datum.Choice choice) {
                for (Datum.Case each : choice.cases()) {
                    if (truth(values.apply(each.guard(), Map.of()))) {
                        return read(each.content(), values);
                    }
                }
                throw new AssertionError("none of the cases holds: " + choice);
            }
            if (datum instanceof Datum.Keyed keyed) {
                return RecordSnapshot.ofParts(keyed.origin().family(), CollectionConverter.parts(this, keyed, values));
            }
            if (datum instanceof Datum.Table table) {
                return PidMap.of(
                        n,
                        e -> read(table.content(), (term, outer) -> values.apply(term, with(outer, table.key(), e))));
            }
            if (datum instanceof Datum.Members members) {
                return PidMap.of(n, e -> values.apply(members.body(), with(Map.of(), members.element(), e)))
                        .where(JavaValues::truth);
            }
            return null;
        }
    }

    private static Map<Var, Value> with(Map<Var, Value> known, Var variable, Pid process) {
        if (known.isEmpty()) {
            return Map.of(variable, new Value.Process(process.index()));
        }
        Map<Var, Value> more = new HashMap<>(known);
        more.put(variable, new Value.Process(process.index()));
        return more;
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
            String name = constant.sort().constants().get(constant.index());
            return type == String.class
                    ? name.substring(1, name.length() - 1)
                    : type.getEnumConstants()[constant.index()];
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
        if (type == int.class || type == Integer.class) {
            return (int) number;
        }
        ValueKind kind = ValueKind.of(type);
        return (kind.isInteger() ? kind : ValueKind.INT).integer(BigInteger.valueOf(number));
    }

    private static Object usual(Value.Element element) {
        return switch (element.sort().name()) {
            case "String" -> "v" + element.rank();
            default -> element.rank();
        };
    }

    /** What the constructor makes of the parts. */
    static Object record(Class<?> type, List<Object> parts) {
        // the layout may know that a component is never null
        return made(type, parts, (held, given) -> held == null && given != null);
    }

    private static Object exactly(Class<?> type, List<Object> parts) {
        return made(type, parts, Content::differ);
    }

    private static Object made(Class<?> type, List<Object> parts, BiPredicate<Object, Object> differ) {
        if (RecordSnapshot.isNumberOption(type)) {
            return CompositeValues.make(
                    ValueType.of(type), Stream.ofNullable(parts.get(0)).toArray());
        }
        if (!type.isRecord()) {
            return ObjectReflection.of(type).make(parts.toArray());
        }
        try {
            return RecordReflection.of(type).makeExactly(parts.toArray(), differ);
        } catch (RecordReflection.Rejected e) {
            throw new Rejected(e.getCause() == null ? e : e.getCause());
        }
    }
}
