package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.library.Library;
import dev.earshot.verifier.bytecode.models.CollectionsModel;
import dev.earshot.verifier.bytecode.models.MapModel;
import dev.earshot.verifier.bytecode.values.Keys;
import dev.earshot.verifier.bytecode.values.Run;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.transition.Datum;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** Reads the constructors and factories of collections, and dispatches their methods by the kind of collection. */
final class Containers {
    private Containers() {}

    /** A constructor; the arguments do not include the new object. */
    static Val construct(Call call, Class<?> type) {
        Type[] parameters = Type.getArgumentTypes(call.descriptor());
        String taken = parameters.length == 0 ? "" : parameters[0].getClassName();
        if (Library.row(type, "<init>", call.descriptor(), false).isEmpty()) {
            throw new Unreadable(
                    "this constructor of " + type.getSimpleName()
                            + "; use a HashSet or HashMap without arguments, and sort where the order matters",
                    "new");
        }
        if (taken.equals("int")
                && type != ArrayDeque.class
                && !Intervals.isNatural(Intervals.length(call.term(0, Sort.INT)))) {
            call.require(Terms.le(Terms.integer(0), call.term(0, Sort.INT)), "the capacity is not negative");
        }
        if (taken.equals("java.lang.Class")) {
            return noneOf(call, type);
        }
        return taken.startsWith("java.util.") ? copy(call, type, call.nonNull(0)) : empty(call, type);
    }

    /** An empty EnumSet or EnumMap, which knows the type of its keys. */
    private static Val noneOf(Call call, Class<?> type) {
        Datum any = Store.keyed(call, constants(call)).value();
        return Store.allocate(call, Keys.over(Keys.empty(type), Keys.pattern(any, Keys.NOTHING)));
    }

    private static Val constants(Call call) {
        if (call.as(Val.Live.class, 0).object() instanceof Class<?> type && type.isEnum()) {
            return ArrayAccess.constantsOf(call, type);
        }
        throw Models.unsupported(call);
    }

    private static Val empty(Call call, Class<?> type) {
        return List.class.isAssignableFrom(type)
                ? Store.allocate(call, type, new Val.Sequence(List.of()))
                : Store.allocate(call, Keys.empty(type));
    }

    private static Val copy(Call call, Class<?> type, Val source) {
        Datum.Origin origin = Datum.Origin.of(type);
        if (Store.read(call, source).datum() instanceof Datum.Keyed keyed
                && keyed.origin().family() == origin.family()
                && (!origin.isSorted()
                        || (keyed.key() instanceof Datum.Atom key
                                && Sort.isOrdered(key.term().sort())))
                && !(origin.isIndexed() && keyed.extent() instanceof Literal)) {
            return Store.allocate(call, Store.shallow(call, source).from(origin));
        }
        if (origin.isIndexed()) {
            Val elements = new Val.Sequence(Sources.runs(call, source));
            return type == ArrayDeque.class
                    ? Store.allocate(call, Store.keyed(call, elements).from(origin))
                    : Store.allocate(call, type, elements);
        }
        Val copy = empty(call, type);
        if (origin.family() == Map.class) {
            Models.call(call, MapModel.class, "putAll", List.of(copy, source));
        } else {
            Models.call(call, "addEach", copy, Sources.view(Iterable.class, now -> Sources.runs(now, source)));
        }
        return copy;
    }

    /** The meaning of a static method; null if it is none of collections. */
    static @Nullable Meaning ofClass(Method method) {
        Class<?> owner = method.getDeclaringClass();
        Class<?> result = method.getReturnType();
        if (owner == Arrays.class) {
            return call -> ArrayAccess.operate(call, method);
        }
        return switch (method.getName()) {
            case "of", "emptyList", "emptySet", "emptyMap", "singleton", "singletonList", "singletonMap" ->
                owner == EnumSet.class && method.isVarArgs() ? null : call -> listed(call, method);
            case "copyOf" -> call -> frozen(call, copy(call, result, call.nonNull(0)));
            case "allOf" -> call -> copy(call, result, constants(call));
            case "addAll" -> call -> Models.call(call, "addElements", call.argument(0), call.nonNull(1));
            case "swap" -> call -> Models.call(call, CollectionsModel.class, "swap", call.arguments());
            case "disjoint" -> Containers::disjoint;
            case "noneOf" -> call -> noneOf(call, result);
            case "unmodifiableList", "unmodifiableSet", "unmodifiableMap" -> Containers::unmodifiable;
            case "nCopies" ->
                call -> {
                    call.require(
                            Terms.le(Terms.integer(0), call.term(0, Sort.INT)), "the number of copies is not negative");
                    return Store.immutable(Keys.empty(List.class)
                            .with(
                                    Intervals.length(call.term(0, Sort.INT)),
                                    call.datum(Maps.present(call, call.argument(1)))));
                };
            case "entry" -> call -> new Val.Data(Entries.of(call.datum(0), call.datum(1), Entries.FIXED));
            case "sort" ->
                call -> Lists.replace(
                        call,
                        Sequences.sorted(
                                Views.without(call, call.nonNull(0)),
                                Sources.runs(call, call.nonNull(0)),
                                call.arguments().size() == 1 ? Val.Data.NULL : call.argument(1)));
            case "reverse" -> call -> Lists.replace(call, Sequences.reversed(Sources.runs(call, call.nonNull(0))));
            default -> null;
        };
    }

    /** The JDK may search either collection. Only a key that is refused would show which. */
    private static Val disjoint(Call call) {
        Maps.requireKeys(call, call.nonNull(0), call.nonNull(1));
        Maps.requireKeys(call, call.nonNull(1), call.nonNull(0));
        return Models.of(call, CollectionsModel.class);
    }

    private static Val unmodifiable(Call call) {
        Val content = Store.snapshot(call, call.nonNull(0));
        // the wrapper is of another class than what it wraps
        if (content.datum() instanceof Datum.Keyed keyed) {
            Datum.Origin inner = keyed.origin();
            return new Val.Data(keyed.from(new Datum.Origin(inner.family(), inner.mayCompare(), inner.sharers())));
        }
        if (content instanceof Val.Opaque view) {
            if (!(view.content() instanceof Maps.View of && of.part().equals("keySet"))) {
                throw call.refusal("a wrapper of a view other than the keys of a map; use the view, or a copy");
            }
            return Sources.view(Set.class, new Maps.View(of.map(), of.part(), true));
        }
        return content;
    }

    private static Val frozen(Call call, Val fresh) {
        Val content = Store.read(call, fresh);
        if (content instanceof Val.Sequence list) {
            return new Val.Sequence(Sequences.flatMap(
                    call,
                    list.runs(),
                    (inner, element) -> List.of(Run.of(Literal.TRUE, Maps.present(inner, element)))));
        }
        return content instanceof Val.Poison ? content : Store.immutable(Store.keyed(call, fresh));
    }

    /** A collection of the arguments. */
    private static Val listed(Call call, Method method) {
        Class<?> type = method.getReturnType();
        List<Run> runs = method.isVarArgs()
                ? Sources.runs(call, call.nonNull(0))
                : call.arguments().stream()
                        .map(each -> Run.of(Literal.TRUE, Sources.element(call, each)))
                        .toList();
        if (type == List.class) {
            return frozen(call, new Val.Sequence(runs));
        }
        if (!runs.stream().allMatch(Run::isSingle)) {
            throw Models.unsupported(call);
        }
        Datum.Keyed all = Keys.empty(type);
        for (int i = 0; i < runs.size(); i += type == Map.class ? 2 : 1) {
            Datum key = Maps.key(call, all, runs.get(i).element());
            if (type != EnumSet.class) {
                call.requireModelled(Terms.not(Keys.find(all, key).has()), "the keys given to of(…) differ");
            }
            all = Keys.put(
                    all,
                    key,
                    type == Map.class
                            ? call.datum(Maps.present(call, runs.get(i + 1).element()))
                            : Keys.NOTHING);
        }
        return type == EnumSet.class ? Store.allocate(call, all) : Store.immutable(all);
    }

    /** A method of a collection, a view of a map, or an entry. */
    static Val operate(Call call, Method method) {
        Val self = call.argument(0);
        if (call.arguments().stream().anyMatch(each -> Store.read(call, each) instanceof Val.Poison)) {
            return new Val.Poison(method.getReturnType() == long.class ? 2 : 1);
        }
        if (self.datum() instanceof Datum.Product entry) {
            return Entries.operate(call, entry);
        }
        if (self instanceof Val.Opaque view) {
            return view.content() instanceof Maps.View of ? Maps.operate(call, method, of) : common(call, method);
        }
        Class<?> family = family(call, self);
        if (family.isArray()) {
            throw call.refusal(
                    call.name() + " of an array, which depends on its identity; use Arrays.equals, or a List");
        }
        return family == List.class ? Lists.operate(call, method) : Maps.operate(call, method);
    }

    private static Class<?> family(Call call, Val value) {
        return value instanceof Val.Opaque view
                ? view.type()
                : Store.read(call, value) instanceof Val.Sequence
                        ? List.class
                        : Store.keyed(call, value).origin().family();
    }

    /** The methods that only need the elements. */
    static Val common(Call call, Method method) {
        Val self = call.argument(0);
        Meaning traversal = Iterations.traversal(method);
        return traversal != null
                ? traversal.of(call)
                : switch (call.name()) {
                    case "size" -> Sequences.size(call, Sources.runs(call, self));
                    case "isEmpty" -> Val.bool(Terms.not(Sequences.exists(call, Sources.runs(call, self))));
                    case "contains", "containsValue" ->
                        Models.call(call, call.name(), self, Maps.present(call, call.argument(1)));
                    case "removeAll" -> {
                        if (Set.class.isAssignableFrom(family(call, self))) {
                            // a set may look up each of them
                            Maps.requireKeys(call, self, call.nonNull(1));
                        }
                        yield Models.of(call, CollectionsModel.class);
                    }
                    case "containsAll", "retainAll" -> Models.of(call, CollectionsModel.class);
                    case "equals" -> Val.bool(equal(call, self, call.argument(1)));
                    default -> throw Models.unsupported(call);
                };
    }

    private static Term equal(Call call, Val self, Val other) {
        if (other.target().datum() instanceof Datum.Nothing) {
            return Literal.FALSE;
        }
        if (family(call, self) != family(call, other.target()) || family(call, self) == Collection.class) {
            throw new Unreadable(
                    "a comparison of collections of different kinds; compare two sets, lists or maps", "equals");
        }
        Call both = Store.where(call, other.isSet());
        return Terms.and(other.isSet(), Maps.equal(both, comparable(both, self), comparable(both, other.target())));
    }

    private static Datum.Keyed comparable(Call call, Val value) {
        Datum.Keyed keyed = value instanceof Val.Opaque ? Maps.asSet(call, value) : Store.keyed(call, value);
        if (keyed.origin().isQueue()) {
            throw new Unreadable(
                    "a comparison of a queue, which may depend on its identity; compare List.copyOf(queue)", "equals");
        }
        return keyed;
    }

    static List<Run> runs(Call call, Val source) {
        Val content = Store.read(call, source);
        if (content instanceof Val.Sequence list) {
            return list.runs();
        }
        return content instanceof Val.Poison
                        || !Store.keyed(call, source).origin().isIndexed()
                ? Maps.runs(call, source, "keySet", false)
                : Lists.runs(Store.shallow(call, source));
    }
}
