package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.folds.ElementOrder;
import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Equality;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.models.CollectionsModel;
import dev.earshot.verifier.bytecode.models.MapModel;
import dev.earshot.verifier.bytecode.models.SortedModel;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.SymbolicCollections;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.Datum;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** The methods of sets and maps. That no key or value is null is an obligation. */
final class SetAndMapMeanings {
    /** The keys, values or entries of a map. */
    record View(Val map, String part, boolean isReadOnly) implements IterationSources.LazyElements {
        @Override
        public List<ElementComprehension> runs(Call now) {
            return SetAndMapMeanings.runs(now, map, part, false);
        }
    }

    private SetAndMapMeanings() {}

    static Val operate(Call call, Method method) {
        Val self = call.argument(0);
        Datum.Keyed keyed = SymbolicHeap.keyed(call, self);
        return switch (call.name() + "/" + method.getParameterCount()) {
            case "contains/1", "containsKey/1" ->
                Val.bool(SymbolicCollections.find(keyed, key(call, keyed, call.argument(1)))
                        .has());
            case "get/1" -> get(call, self, key(call, keyed, call.argument(1)));
            case "add/1" -> {
                Datum key = key(call, keyed, call.argument(1));
                SymbolicHeap.write(call, self, SymbolicCollections.add(keyed, key));
                yield Val.bool(Terms.not(SymbolicCollections.find(keyed, key).has()));
            }
            case "put/2" -> {
                Datum key = key(call, keyed, call.argument(1));
                Val old = get(call, self, key);
                SymbolicHeap.put(call, self, key, present(call, call.argument(2)));
                yield old;
            }
            case "remove/1" -> {
                Datum key = key(call, keyed, call.argument(1));
                Val old = keyed.origin().family() == Set.class
                        ? Val.bool(SymbolicCollections.find(keyed, key).has())
                        : get(call, self, key);
                SymbolicHeap.write(
                        call,
                        self,
                        new Val.Data(apart(SymbolicCollections.remove(keyed, key))),
                        other -> SymbolicCollections.same(key, other));
                yield old;
            }
            case "clear/0" -> {
                SymbolicHeap.write(call, self, apart(keyed.with(Literal.FALSE, keyed.value())));
                yield Val.Poison.WORD;
            }
            case "replaceAll/1" -> replaceAll(call, apart(SymbolicHeap.shallow(call, self)));
            case "removeIf/1" -> removeIf(call, new View(self, "keySet", false));
            case "keySet/0", "values/0", "entrySet/0" ->
                IterationSources.view(method.getReturnType(), new View(self, call.name(), false));
            case "first/0", "firstKey/0" ->
                ComprehensionOperations.requireFirst(call, IterationSources.runs(call, self));
            case "last/0", "lastKey/0" ->
                ComprehensionOperations.requireFirst(
                        call, ComprehensionOperations.reversed(IterationSources.runs(call, self)));
            case "merge/3", "compute/2", "computeIfAbsent/2", "computeIfPresent/2" -> withFunction(call, method);
            case "getOrDefault/2", "firstEntry/0", "lastEntry/0" ->
                JdkModelInliner.call(call, MapModel.class, call.name(), call.arguments());
            case "replace/3", "remove/2" -> {
                // maps differ in whose equals they call
                Equality.requireBuiltIn(call, keyed.value(), "use get");
                Equality.requireBuiltIn(call, call.datum(call.argument(2)), "use get");
                yield change(call, MapModel.class, call.arguments());
            }
            case "putIfAbsent/2", "putAll/1", "replace/2" -> change(call, MapModel.class, call.arguments());
            case "addAll/1" -> change(call, CollectionsModel.class, List.of(self, call.nonNull(1)));
            case "pollFirst/0", "pollLast/0", "pollFirstEntry/0", "pollLastEntry/0" ->
                change(call, SortedModel.class, call.arguments());
            case "floor/1",
                    "lower/1",
                    "ceiling/1",
                    "higher/1",
                    "floorKey/1",
                    "lowerKey/1",
                    "ceilingKey/1",
                    "higherKey/1" ->
                JdkModelInliner.call(
                        call,
                        SortedModel.class,
                        call.name().replace("Key", ""),
                        List.of(
                                IterationSources.view(Set.class, new View(self, "keySet", true)),
                                present(call, call.argument(1))));
            default -> CollectionMeanings.common(call, method);
        };
    }

    /** A method of the keys, values or entries. */
    static Val operate(Call call, Method method, View view) {
        if (call.name().equals("contains") && view.part.equals("entrySet")) {
            if (!(call.datum(present(call, call.argument(1))) instanceof Datum.Product entry)
                    || entry.type() != Map.Entry.class) {
                throw call.refusal("a search for an entry that is not of the JDK; use get, or Map.entry");
            }
            Equality.requireBuiltIn(call, SymbolicHeap.keyed(call, view.map).value(), "use get");
            Equality.requireBuiltIn(call, entry, "use get");
            return JdkModelInliner.call(call, MapModel.class, "holds", List.of(view.map, new Val.Data(entry)));
        }
        if (view.isReadOnly && !call.name().equals("contains")) {
            return CollectionMeanings.common(call, method);
        }
        if (call.name().equals("removeIf")) {
            return removeIf(call, view);
        }
        if (call.name().equals("clear") || (call.name().equals("contains") && view.part.equals("keySet"))) {
            List<Val> arguments = new ArrayList<>(call.arguments());
            arguments.set(0, view.map);
            return operate(call.with(arguments), method);
        }
        return call.name().equals("remove") && view.part.equals("keySet")
                ? Val.bool(operate(call.with(List.of(view.map, call.argument(1))), method)
                        .isSet())
                : CollectionMeanings.common(call, method);
    }

    private static Val change(Call call, Class<?> models, List<Val> arguments) {
        SymbolicHeap.requireMutable(call, call.argument(0));
        if (call.name().matches("merge|compute|computeIfAbsent|putAll")
                && !SymbolicHeap.keyed(call, call.argument(0)).origin().isSorted()) {
            // a hash table may grow even for a key that it has, and a traversal then meets entries twice
            ViewInvalidation.spoil(call, call.argument(0), null);
        }
        return JdkModelInliner.call(call, models, call.name(), arguments);
    }

    /** The JDK throws if the function changes the map. */
    private static Val withFunction(Call call, Method method) {
        int last = method.getParameterCount();
        Class<?> type = method.getParameterTypes()[last - 1];
        StreamMeanings.Boxing function = new StreamMeanings.Boxing(type, call.nonNull(last));
        List<Val> arguments = new ArrayList<>(call.arguments());
        arguments.set(last, new Val.Opaque(type, (Meaning) inner -> {
            Set<Val.Cell> roots = SymbolicHeap.roots(inner, call.argument(0)).keySet();
            int before = ViewInvalidation.written(call).size();
            Val result = function.of(inner);
            if (ViewInvalidation.written(call).stream().skip(before).anyMatch(roots::contains)) {
                throw call.refusal("the function given to " + call.name() + " changes the map; use get and put");
            }
            return result;
        }));
        return change(call, MapModel.class, arguments);
    }

    private static Val get(Call call, Val map, Datum key) {
        SymbolicCollections.KeyLookup found = SymbolicCollections.find(SymbolicHeap.keyed(call, map), key);
        return SymbolicHeap.entry(call, map, key, Datum.nullable(found.has(), found.value()));
    }

    static Val present(Call call, Val value) {
        call.requireModelled(value.isSet(), "no null is put into a collection, or looked up in one");
        return value.target();
    }

    /** What the code gives for each member of the domain. If it always fails, an obligation says that there is none. */
    static Datum element(Call call, FoldDomain domain, Function<Call, Val> code) {
        try {
            return ComprehensionOperations.purely(call, domain, inner -> {
                int refused = call.refusals().mark();
                Val result = code.apply(inner);
                return call.refusals().mark() != refused
                        ? SymbolicCollections.NOTHING
                        : inner.datum(present(inner, result));
            });
        } catch (Machine.NeverReturns always) {
            return SymbolicCollections.NOTHING;
        }
    }

    static Datum key(Call call, Datum.Keyed in, Val value) {
        Datum datum = call.datum(value);
        Datum whole = Arrival.whole(datum);
        // keys are compared part by part, so equal ones must have one shape
        Datum key = Arrival.filled(whole);
        requireKey(call, in, key);
        call.requireModelled(Arrival.isWhole(datum), "no null is put into a collection, or looked up in one");
        call.requireModelled(
                Arrival.isFilled(whole), "no key holds an empty OptionalInt or OptionalLong (use Optional)");
        return key;
    }

    private static void requireKey(Call call, Datum.Keyed in, Datum key) {
        if (key instanceof Datum.Product entry && entry.type() == Map.Entry.class) {
            throw call.refusal("an entry is used as a key; use its own key, or a record");
        }
        Equality.requireBuiltIn(call, key, "remove that equals");
        Equality.requireBuiltInHash(call, key);
        if (in.origin().mayCompare()) {
            if (!(in.key() instanceof Datum.Nothing)
                    && SymbolicCollections.pattern(in.key(), key) instanceof Datum.Choice) {
                throw call.refusal(Describe.kind(key) + " is used as a key beside " + Describe.kind(in.key())
                        + ", which a sorted set or map cannot compare; test its type first");
            }
            SymbolicCollections.requireSortable(key, call.name());
        }
    }

    /** Checks the elements for which the JDK may search a collection or the keys of a map. */
    static void requireKeys(Call call, Val searched, Val elements) {
        Val owner = searched instanceof Val.Opaque view && view.content() instanceof View of && of.part.equals("keySet")
                ? of.map
                : searched;
        Val content = SymbolicHeap.read(call, owner);
        ComprehensionOperations.flatMap(call, IterationSources.runs(call, elements), (inner, element) -> {
            if (present(inner, element) instanceof Val.Data key) {
                requireKey(
                        inner,
                        content.datum() instanceof Datum.Keyed in
                                        && !in.origin().isIndexed()
                                ? in
                                : SymbolicCollections.empty(Set.class),
                        key.datum());
            }
            return List.of();
        });
    }

    static List<ElementComprehension> runs(Call call, Val map, String part, boolean isOfIterator) {
        if (SymbolicHeap.read(call, map) instanceof Val.Poison) {
            return List.of(ElementComprehension.of(Literal.TRUE, Val.Poison.WORD));
        }
        Datum.Keyed keyed =
                apart(part.equals("keySet") ? SymbolicHeap.keyed(call, map) : SymbolicHeap.shallow(call, map));
        if (keyed.extent().equals(Literal.FALSE)) {
            return List.of();
        }
        ElementComprehension run = run(keyed, part, MapEntryMeanings.mark(call, map, isOfIterator));
        return List.of(run.as(run.domain().reduced()));
    }

    private static Datum.Keyed apart(Datum.Keyed keyed) {
        return SymbolicCollections.over(keyed, SymbolicCollections.pattern(keyed.key(), SymbolicCollections.NOTHING));
    }

    private static ElementComprehension run(Datum.Keyed keyed, String part, Datum mark) {
        ElementOrder order = ElementOrder.UNKNOWN;
        if (keyed.origin().isSorted() && keyed.key() instanceof Datum.Atom key) {
            order = order.sortedBy(List.of(new ElementOrder.Key(
                    key.term().sort() == Sort.PID ? FoldDomain.position(key.term()) : key.term(), false)));
        }
        Datum element = part.equals("keySet")
                ? keyed.key()
                : part.equals("values") ? keyed.value() : MapEntryMeanings.of(keyed.key(), keyed.value(), mark);
        return new ElementComprehension(
                new FoldDomain(keyed.variables(), keyed.has(), List.of(), order), new Val.Data(element));
    }

    private static Val replaceAll(Call call, Datum.Keyed map) {
        Val function = call.nonNull(1);
        Datum value = map.extent().equals(Literal.FALSE)
                ? map.value()
                : element(
                        ViewInvalidation.without(call, call.argument(0)),
                        FoldDomain.unordered(map.variables(), map.has()),
                        inner -> inner.applied(
                                BiFunction.class,
                                function,
                                inner.path(),
                                new Val.Data(map.key()),
                                new Val.Data(map.value())));
        SymbolicHeap.write(
                call,
                call.argument(0),
                apart(map.with(map.extent(), value instanceof Datum.Nothing ? map.value() : value)));
        return Val.Poison.WORD;
    }

    static Val removeIf(Call call, View view) {
        Datum.Keyed keyed = apart(SymbolicHeap.keyed(call, view.map));
        ElementComprehension run = run(keyed, view.part, MapEntryMeanings.FIXED);
        Val test = call.nonNull(1);
        Term goes = keyed.extent().equals(Literal.FALSE)
                ? Literal.FALSE
                : ComprehensionOperations.purely(
                        ViewInvalidation.without(call, view.map),
                        run.domain(),
                        inner -> inner.holds(Predicate.class, test, inner.path(), run.element()));
        SymbolicHeap.write(
                call,
                view.map,
                new Val.Data(apart(keyed.with(Terms.and(keyed.extent(), Terms.not(goes)), keyed.value()))),
                key -> SymbolicCollections.find(keyed.with(goes, SymbolicCollections.NOTHING), key)
                        .has());
        return Val.bool(run.domain().where(goes).exists());
    }

    /** The elements of any collection as a set. */
    static Datum.Keyed asSet(Call call, Val source) {
        Val set = SymbolicHeap.allocate(call, SymbolicCollections.empty(Set.class));
        JdkModelInliner.call(call, "addEach", set, source);
        return SymbolicHeap.keyed(call, set);
    }

    /** {@code equals} of two sets, maps or lists. */
    static Term equal(Call call, Datum.Keyed one, Datum.Keyed other) {
        Datum pattern = SymbolicCollections.pattern(one.key(), other.key());
        Datum.Keyed a = SymbolicCollections.over(one, pattern);
        Datum.Keyed b = SymbolicCollections.over(other, pattern);
        Equality.requireBuiltIn(call, a.value(), "remove that equals");
        Equality.requireBuiltIn(call, b.value(), "remove that equals");
        FoldDomain keys = FoldDomain.unordered(a.variables(), a.has());
        Term same = ComprehensionOperations.purely(
                call,
                keys.where(b.has()),
                inner -> Equality.nullSafe(inner, new Val.Data(a.value()), new Val.Data(b.value())));
        return a.origin().isIndexed()
                ? Terms.and(
                        Terms.eq(a.extent(), b.extent()),
                        Terms.and(ListMeanings.indices(b.extent() instanceof Literal ? b : a).stream()
                                .map(index -> index.domain()
                                        .forAll(Rewriting.substitute(
                                                same, a.variables().get(0), Numbers.asInt(index.element()))))
                                .toList()))
                : Terms.and(
                        keys.forAll(Terms.and(b.has(), same)),
                        keys.with(b.has()).forAll(a.has()));
    }
}
