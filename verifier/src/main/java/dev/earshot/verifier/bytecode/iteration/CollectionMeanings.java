package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.library.LibraryMethodLookup;
import dev.earshot.verifier.bytecode.models.CollectionsModel;
import dev.earshot.verifier.bytecode.models.MapModel;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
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
final class CollectionMeanings {
    private CollectionMeanings() {}

    /** A constructor; the arguments do not include the new object. */
    static Val construct(Call call, Class<?> type) {
        Type[] parameters = Type.getArgumentTypes(call.descriptor());
        String taken = parameters.length == 0 ? "" : parameters[0].getClassName();
        if (LibraryMethodLookup.row(type, "<init>", call.descriptor(), false).isEmpty()) {
            throw new Unreadable(
                    "this constructor of " + type.getSimpleName()
                            + "; use a HashSet or HashMap without arguments, and sort where the order matters",
                    "new");
        }
        if (taken.equals("int")
                && type != ArrayDeque.class
                && !IntervalComprehensions.isNatural(IntervalComprehensions.length(call.term(0, Sort.INT)))) {
            call.require(Terms.le(Terms.integer(0), call.term(0, Sort.INT)), "the capacity is not negative");
        }
        if (taken.equals("java.lang.Class")) {
            return noneOf(call, type);
        }
        return taken.startsWith("java.util.") ? copy(call, type, call.nonNull(0)) : empty(call, type);
    }

    /** An empty EnumSet or EnumMap, which knows the type of its keys. */
    private static Val noneOf(Call call, Class<?> type) {
        Datum any = SymbolicHeap.keyed(call, constants(call)).value();
        return SymbolicHeap.allocate(
                call,
                SymbolicCollections.over(
                        SymbolicCollections.empty(type),
                        SymbolicCollections.pattern(any, SymbolicCollections.NOTHING)));
    }

    private static Val constants(Call call) {
        if (call.as(Val.Live.class, 0).object() instanceof Class<?> type && type.isEnum()) {
            return ArrayMeanings.constantsOf(call, type);
        }
        throw JdkModelInliner.unsupported(call);
    }

    private static Val empty(Call call, Class<?> type) {
        return List.class.isAssignableFrom(type)
                ? SymbolicHeap.allocate(call, type, new Val.Sequence(List.of()))
                : SymbolicHeap.allocate(call, SymbolicCollections.empty(type));
    }

    private static Val copy(Call call, Class<?> type, Val source) {
        Datum.Origin origin = Datum.Origin.of(type);
        if (SymbolicHeap.read(call, source).datum() instanceof Datum.Keyed keyed
                && keyed.origin().family() == origin.family()
                && (!origin.isSorted()
                        || (keyed.key() instanceof Datum.Atom key
                                && Sort.isOrdered(key.term().sort())))
                && !(origin.isIndexed() && keyed.extent() instanceof Literal)) {
            return SymbolicHeap.allocate(
                    call, SymbolicHeap.shallow(call, source).from(origin));
        }
        if (origin.isIndexed()) {
            Val elements = new Val.Sequence(IterationSources.runs(call, source));
            return type == ArrayDeque.class
                    ? SymbolicHeap.allocate(
                            call, SymbolicHeap.keyed(call, elements).from(origin))
                    : SymbolicHeap.allocate(call, type, elements);
        }
        Val copy = empty(call, type);
        if (origin.family() == Map.class) {
            JdkModelInliner.call(call, MapModel.class, "putAll", List.of(copy, source));
        } else {
            JdkModelInliner.call(
                    call,
                    "addEach",
                    copy,
                    IterationSources.view(Iterable.class, now -> IterationSources.runs(now, source)));
        }
        return copy;
    }

    /** The meaning of a static method; null if it is none of collections. */
    static @Nullable Meaning ofClass(Method method) {
        Class<?> owner = method.getDeclaringClass();
        Class<?> result = method.getReturnType();
        if (owner == Arrays.class) {
            return call -> ArrayMeanings.operate(call, method);
        }
        return switch (method.getName()) {
            case "of", "emptyList", "emptySet", "emptyMap", "singleton", "singletonList", "singletonMap" ->
                owner == EnumSet.class && method.isVarArgs() ? null : call -> listed(call, method);
            case "copyOf" -> call -> frozen(call, copy(call, result, call.nonNull(0)));
            case "allOf" -> call -> copy(call, result, constants(call));
            case "addAll" -> call -> JdkModelInliner.call(call, "addElements", call.argument(0), call.nonNull(1));
            case "swap" -> call -> JdkModelInliner.call(call, CollectionsModel.class, "swap", call.arguments());
            case "disjoint" -> CollectionMeanings::disjoint;
            case "noneOf" -> call -> noneOf(call, result);
            case "unmodifiableList", "unmodifiableSet", "unmodifiableMap" -> CollectionMeanings::unmodifiable;
            case "nCopies" ->
                call -> {
                    call.require(
                            Terms.le(Terms.integer(0), call.term(0, Sort.INT)), "the number of copies is not negative");
                    return SymbolicHeap.immutable(SymbolicCollections.empty(List.class)
                            .with(
                                    IntervalComprehensions.length(call.term(0, Sort.INT)),
                                    call.datum(SetAndMapMeanings.present(call, call.argument(1)))));
                };
            case "entry" ->
                call -> new Val.Data(MapEntryMeanings.of(call.datum(0), call.datum(1), MapEntryMeanings.FIXED));
            case "sort" ->
                call -> ListMeanings.replace(
                        call,
                        ComprehensionOperations.sorted(
                                ViewInvalidation.without(call, call.nonNull(0)),
                                IterationSources.runs(call, call.nonNull(0)),
                                call.arguments().size() == 1 ? Val.Data.NULL : call.argument(1)));
            case "reverse" ->
                call -> ListMeanings.replace(
                        call, ComprehensionOperations.reversed(IterationSources.runs(call, call.nonNull(0))));
            default -> null;
        };
    }

    /** The JDK may search either collection. Only a key that is refused would show which. */
    private static Val disjoint(Call call) {
        SetAndMapMeanings.requireKeys(call, call.nonNull(0), call.nonNull(1));
        SetAndMapMeanings.requireKeys(call, call.nonNull(1), call.nonNull(0));
        return JdkModelInliner.of(call, CollectionsModel.class);
    }

    private static Val unmodifiable(Call call) {
        Val content = SymbolicHeap.snapshot(call, call.nonNull(0));
        // the wrapper is of another class than what it wraps
        if (content.datum() instanceof Datum.Keyed keyed) {
            Datum.Origin inner = keyed.origin();
            return new Val.Data(keyed.from(new Datum.Origin(inner.family(), inner.mayCompare(), inner.sharers())));
        }
        if (content instanceof Val.Opaque view) {
            if (!(view.content() instanceof SetAndMapMeanings.View of
                    && of.part().equals("keySet"))) {
                throw call.refusal("a wrapper of a view other than the keys of a map; use the view, or a copy");
            }
            return IterationSources.view(Set.class, new SetAndMapMeanings.View(of.map(), of.part(), true));
        }
        return content;
    }

    private static Val frozen(Call call, Val fresh) {
        Val content = SymbolicHeap.read(call, fresh);
        if (content instanceof Val.Sequence list) {
            return new Val.Sequence(ComprehensionOperations.flatMap(
                    call,
                    list.runs(),
                    (inner, element) ->
                            List.of(ElementComprehension.of(Literal.TRUE, SetAndMapMeanings.present(inner, element)))));
        }
        return content instanceof Val.Poison ? content : SymbolicHeap.immutable(SymbolicHeap.keyed(call, fresh));
    }

    private static boolean isArrayOfUnknownLength(Call call, Val array) {
        return SymbolicHeap.read(call, array).datum() instanceof Datum.Keyed keyed
                && !(keyed.extent() instanceof Literal);
    }

    /** A collection of the arguments. */
    private static Val listed(Call call, Method method) {
        Class<?> type = method.getReturnType();
        if (type == List.class && method.isVarArgs() && isArrayOfUnknownLength(call, call.nonNull(0))) {
            return ListMeanings.ofArray(call, call.nonNull(0));
        }
        List<ElementComprehension> runs = method.isVarArgs()
                ? IterationSources.runs(call, call.nonNull(0))
                : call.arguments().stream()
                        .map(each -> ElementComprehension.of(Literal.TRUE, IterationSources.element(call, each)))
                        .toList();
        if (type == List.class) {
            return frozen(call, new Val.Sequence(runs));
        }
        if (!runs.stream().allMatch(ElementComprehension::isSingle)) {
            throw JdkModelInliner.unsupported(call);
        }
        Datum.Keyed all = SymbolicCollections.empty(type);
        for (int i = 0; i < runs.size(); i += type == Map.class ? 2 : 1) {
            Datum key = SetAndMapMeanings.key(call, all, runs.get(i).element());
            if (type != EnumSet.class) {
                call.requireModelled(
                        Terms.not(SymbolicCollections.find(all, key).has()), "the keys given to of(…) differ");
            }
            all = SymbolicCollections.put(
                    all,
                    key,
                    type == Map.class
                            ? call.datum(SetAndMapMeanings.present(
                                    call, runs.get(i + 1).element()))
                            : SymbolicCollections.NOTHING);
        }
        return type == EnumSet.class ? SymbolicHeap.allocate(call, all) : SymbolicHeap.immutable(all);
    }

    /** A method of a collection, a view of a map, or an entry. */
    static Val operate(Call call, Method method) {
        Val self = call.argument(0);
        if (call.arguments().stream().anyMatch(each -> SymbolicHeap.read(call, each) instanceof Val.Poison)) {
            return new Val.Poison(method.getReturnType() == long.class ? 2 : 1);
        }
        if (self.datum() instanceof Datum.Product entry) {
            return MapEntryMeanings.operate(call, entry);
        }
        if (self instanceof Val.Opaque view) {
            return view.content() instanceof SetAndMapMeanings.View of
                    ? SetAndMapMeanings.operate(call, method, of)
                    : common(call, method);
        }
        Class<?> family = family(call, self);
        if (family.isArray()) {
            throw call.refusal(
                    call.name() + " of an array, which depends on its identity; use Arrays.equals, or a List");
        }
        return family == List.class ? ListMeanings.operate(call, method) : SetAndMapMeanings.operate(call, method);
    }

    private static Class<?> family(Call call, Val value) {
        return value instanceof Val.Opaque view
                ? view.type()
                : SymbolicHeap.read(call, value) instanceof Val.Sequence
                        ? List.class
                        : SymbolicHeap.keyed(call, value).origin().family();
    }

    /** The methods that only need the elements. */
    static Val common(Call call, Method method) {
        Val self = call.argument(0);
        Meaning traversal = LoopAndCollectionReader.traversal(method);
        return traversal != null
                ? traversal.of(call)
                : switch (call.name()) {
                    case "size" -> ComprehensionOperations.size(call, IterationSources.runs(call, self));
                    case "isEmpty" ->
                        Val.bool(Terms.not(ComprehensionOperations.exists(call, IterationSources.runs(call, self))));
                    case "contains", "containsValue" ->
                        JdkModelInliner.call(
                                call, call.name(), self, SetAndMapMeanings.present(call, call.argument(1)));
                    case "removeAll" -> {
                        if (Set.class.isAssignableFrom(family(call, self))) {
                            // a set may look up each of them
                            SetAndMapMeanings.requireKeys(call, self, call.nonNull(1));
                        }
                        yield JdkModelInliner.of(call, CollectionsModel.class);
                    }
                    case "containsAll", "retainAll" -> JdkModelInliner.of(call, CollectionsModel.class);
                    case "equals" -> Val.bool(equal(call, self, call.argument(1)));
                    default -> throw JdkModelInliner.unsupported(call);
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
        Call both = SymbolicHeap.where(call, other.isSet());
        return Terms.and(
                other.isSet(), SetAndMapMeanings.equal(both, comparable(both, self), comparable(both, other.target())));
    }

    private static Datum.Keyed comparable(Call call, Val value) {
        Datum.Keyed keyed =
                value instanceof Val.Opaque ? SetAndMapMeanings.asSet(call, value) : SymbolicHeap.keyed(call, value);
        if (keyed.origin().isQueue()) {
            throw new Unreadable(
                    "a comparison of a queue, which may depend on its identity; compare List.copyOf(queue)", "equals");
        }
        return keyed;
    }

    static List<ElementComprehension> runs(Call call, Val source) {
        Val content = SymbolicHeap.read(call, source);
        if (content instanceof Val.Sequence list) {
            return list.runs();
        }
        return content instanceof Val.Poison
                        || !SymbolicHeap.keyed(call, source).origin().isIndexed()
                ? SetAndMapMeanings.runs(call, source, "keySet", false)
                : ListMeanings.runs(SymbolicHeap.shallow(call, source));
    }
}
