package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.folds.Domain;
import dev.earshot.verifier.bytecode.folds.Ranking;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Equality;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.models.CollectionsModel;
import dev.earshot.verifier.bytecode.models.MapModel;
import dev.earshot.verifier.bytecode.models.SortedModel;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Keys;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Run;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.transition.Arrival;
import dev.earshot.verifier.transition.Datum;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** The methods of sets and maps. That no key or value is null is an obligation. */
final class Maps {
    /** The keys, values or entries of a map. */
    record View(Val map, String part, boolean isReadOnly) implements Sources.Lazy {
        @Override
        public List<Run> runs(Call now) {
            return Maps.runs(now, map, part, false);
        }
    }

    private Maps() {}

    static Val operate(Call call, Method method) {
        Val self = call.argument(0);
        Datum.Keyed keyed = Store.keyed(call, self);
        return switch (call.name() + "/" + method.getParameterCount()) {
            case "contains/1", "containsKey/1" ->
                Val.bool(Keys.find(keyed, key(call, keyed, call.argument(1))).has());
            case "get/1" -> get(call, self, key(call, keyed, call.argument(1)));
            case "add/1" -> {
                Datum key = key(call, keyed, call.argument(1));
                Store.write(call, self, Keys.add(keyed, key));
                yield Val.bool(Terms.not(Keys.find(keyed, key).has()));
            }
            case "put/2" -> {
                Datum key = key(call, keyed, call.argument(1));
                Val old = get(call, self, key);
                Store.put(call, self, key, present(call, call.argument(2)));
                yield old;
            }
            case "remove/1" -> {
                Datum key = key(call, keyed, call.argument(1));
                Val old = keyed.origin().family() == Set.class
                        ? Val.bool(Keys.find(keyed, key).has())
                        : get(call, self, key);
                Store.write(call, self, new Val.Data(apart(Keys.remove(keyed, key))), other -> Keys.same(key, other));
                yield old;
            }
            case "clear/0" -> {
                Store.write(call, self, apart(keyed.with(Literal.FALSE, keyed.value())));
                yield Val.Poison.WORD;
            }
            case "replaceAll/1" -> replaceAll(call, apart(Store.shallow(call, self)));
            case "removeIf/1" -> removeIf(call, new View(self, "keySet", false));
            case "keySet/0", "values/0", "entrySet/0" ->
                Sources.view(method.getReturnType(), new View(self, call.name(), false));
            case "first/0", "firstKey/0" -> Sequences.requireFirst(call, Sources.runs(call, self));
            case "last/0", "lastKey/0" -> Sequences.requireFirst(call, Sequences.reversed(Sources.runs(call, self)));
            case "merge/3", "compute/2", "computeIfAbsent/2", "computeIfPresent/2" -> withFunction(call, method);
            case "getOrDefault/2", "firstEntry/0", "lastEntry/0" ->
                Models.call(call, MapModel.class, call.name(), call.arguments());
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
                Models.call(
                        call,
                        SortedModel.class,
                        call.name().replace("Key", ""),
                        List.of(
                                Sources.view(Set.class, new View(self, "keySet", true)),
                                present(call, call.argument(1))));
            default -> Containers.common(call, method);
        };
    }

    /** A method of the keys, values or entries. */
    static Val operate(Call call, Method method, View view) {
        if (call.name().equals("contains") && view.part.equals("entrySet")) {
            if (!(call.datum(present(call, call.argument(1))) instanceof Datum.Product entry)
                    || entry.type() != Map.Entry.class) {
                throw call.refusal("a search for an entry that is not of the JDK; use get, or Map.entry");
            }
            Equality.requireBuiltIn(call, Store.keyed(call, view.map).value(), "use get");
            Equality.requireBuiltIn(call, entry, "use get");
            return Models.call(call, MapModel.class, "holds", List.of(view.map, new Val.Data(entry)));
        }
        if (view.isReadOnly && !call.name().equals("contains")) {
            return Containers.common(call, method);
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
                : Containers.common(call, method);
    }

    private static Val change(Call call, Class<?> models, List<Val> arguments) {
        Store.requireMutable(call, call.argument(0));
        if (call.name().matches("merge|compute|computeIfAbsent|putAll")
                && !Store.keyed(call, call.argument(0)).origin().isSorted()) {
            // a hash table may grow even for a key that it has, and a traversal then meets entries twice
            Views.spoil(call, call.argument(0), null);
        }
        return Models.call(call, models, call.name(), arguments);
    }

    /** The JDK throws if the function changes the map. */
    private static Val withFunction(Call call, Method method) {
        int last = method.getParameterCount();
        Class<?> type = method.getParameterTypes()[last - 1];
        Streams.Boxing function = new Streams.Boxing(type, call.nonNull(last));
        List<Val> arguments = new ArrayList<>(call.arguments());
        arguments.set(last, new Val.Opaque(type, (Meaning) inner -> {
            Set<Val.Cell> roots = Store.roots(inner, call.argument(0)).keySet();
            int before = Views.written(call).size();
            Val result = function.of(inner);
            if (Views.written(call).stream().skip(before).anyMatch(roots::contains)) {
                throw call.refusal("the function given to " + call.name() + " changes the map; use get and put");
            }
            return result;
        }));
        return change(call, MapModel.class, arguments);
    }

    private static Val get(Call call, Val map, Datum key) {
        Keys.Found found = Keys.find(Store.keyed(call, map), key);
        return Store.entry(call, map, key, Datum.nullable(found.has(), found.value()));
    }

    static Val present(Call call, Val value) {
        call.requireModelled(value.isSet(), "no null is put into a collection, or looked up in one");
        return value.target();
    }

    /** What the code gives for each member of the domain. If it always fails, an obligation says that there is none. */
    static Datum element(Call call, Domain domain, Function<Call, Val> code) {
        try {
            return Sequences.purely(call, domain, inner -> {
                int refused = call.refusals().mark();
                Val result = code.apply(inner);
                return call.refusals().mark() != refused ? Keys.NOTHING : inner.datum(present(inner, result));
            });
        } catch (Machine.NeverReturns always) {
            return Keys.NOTHING;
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
        Equality.requireBuiltIn(call, key, "leave that equals out");
        Equality.requireBuiltInHash(call, key);
        if (in.origin().mayCompare()) {
            if (!(in.key() instanceof Datum.Nothing) && Keys.pattern(in.key(), key) instanceof Datum.Choice) {
                throw call.refusal(Describe.kind(key) + " is used as a key beside " + Describe.kind(in.key())
                        + ", which a sorted set or map cannot compare; test its type first");
            }
            Keys.requireSortable(key, call.name());
        }
    }

    /** Checks the elements for which the JDK may search a collection or the keys of a map. */
    static void requireKeys(Call call, Val searched, Val elements) {
        Val owner = searched instanceof Val.Opaque view && view.content() instanceof View of && of.part.equals("keySet")
                ? of.map
                : searched;
        Val content = Store.read(call, owner);
        Sequences.flatMap(call, Sources.runs(call, elements), (inner, element) -> {
            if (present(inner, element) instanceof Val.Data key) {
                requireKey(
                        inner,
                        content.datum() instanceof Datum.Keyed in
                                        && !in.origin().isIndexed()
                                ? in
                                : Keys.empty(Set.class),
                        key.datum());
            }
            return List.of();
        });
    }

    static List<Run> runs(Call call, Val map, String part, boolean isOfIterator) {
        if (Store.read(call, map) instanceof Val.Poison) {
            return List.of(Run.of(Literal.TRUE, Val.Poison.WORD));
        }
        Datum.Keyed keyed = apart(part.equals("keySet") ? Store.keyed(call, map) : Store.shallow(call, map));
        if (keyed.extent().equals(Literal.FALSE)) {
            return List.of();
        }
        Run run = run(keyed, part, Entries.mark(call, map, isOfIterator));
        return List.of(run.as(run.domain().reduced()));
    }

    private static Datum.Keyed apart(Datum.Keyed keyed) {
        return Keys.over(keyed, Keys.pattern(keyed.key(), Keys.NOTHING));
    }

    private static Run run(Datum.Keyed keyed, String part, Datum mark) {
        Ranking order = Ranking.UNKNOWN;
        if (keyed.origin().isSorted() && keyed.key() instanceof Datum.Atom key) {
            order = order.sortedBy(List.of(
                    new Ranking.Key(key.term().sort() == Sort.PID ? Domain.position(key.term()) : key.term(), false)));
        }
        Datum element = part.equals("keySet")
                ? keyed.key()
                : part.equals("values") ? keyed.value() : Entries.of(keyed.key(), keyed.value(), mark);
        return new Run(new Domain(keyed.variables(), keyed.has(), List.of(), order), new Val.Data(element));
    }

    private static Val replaceAll(Call call, Datum.Keyed map) {
        Val function = call.nonNull(1);
        Datum value = map.extent().equals(Literal.FALSE)
                ? map.value()
                : element(
                        Views.without(call, call.argument(0)),
                        Domain.unordered(map.variables(), map.has()),
                        inner -> inner.applied(
                                BiFunction.class,
                                function,
                                inner.path(),
                                new Val.Data(map.key()),
                                new Val.Data(map.value())));
        Store.write(
                call,
                call.argument(0),
                apart(map.with(map.extent(), value instanceof Datum.Nothing ? map.value() : value)));
        return Val.Poison.WORD;
    }

    static Val removeIf(Call call, View view) {
        Datum.Keyed keyed = apart(Store.keyed(call, view.map));
        Run run = run(keyed, view.part, Entries.FIXED);
        Val test = call.nonNull(1);
        Term goes = keyed.extent().equals(Literal.FALSE)
                ? Literal.FALSE
                : Sequences.purely(
                        Views.without(call, view.map),
                        run.domain(),
                        inner -> inner.holds(Predicate.class, test, inner.path(), run.element()));
        Store.write(
                call,
                view.map,
                new Val.Data(apart(keyed.with(Terms.and(keyed.extent(), Terms.not(goes)), keyed.value()))),
                key -> Keys.find(keyed.with(goes, Keys.NOTHING), key).has());
        return Val.bool(run.domain().where(goes).exists());
    }

    /** The elements of any collection as a set. */
    static Datum.Keyed asSet(Call call, Val source) {
        Val set = Store.allocate(call, Keys.empty(Set.class));
        Models.call(call, "addEach", set, source);
        return Store.keyed(call, set);
    }

    /** {@code equals} of two sets, maps or lists. */
    static Term equal(Call call, Datum.Keyed one, Datum.Keyed other) {
        Datum pattern = Keys.pattern(one.key(), other.key());
        Datum.Keyed a = Keys.over(one, pattern);
        Datum.Keyed b = Keys.over(other, pattern);
        Equality.requireBuiltIn(call, a.value(), "leave that equals out");
        Equality.requireBuiltIn(call, b.value(), "leave that equals out");
        Domain keys = Domain.unordered(a.variables(), a.has());
        Term same = Sequences.purely(
                call,
                keys.where(b.has()),
                inner -> Equality.nullSafe(inner, new Val.Data(a.value()), new Val.Data(b.value())));
        return a.origin().isIndexed()
                ? Terms.and(
                        Terms.eq(a.extent(), b.extent()),
                        Terms.and(Lists.indices(b.extent() instanceof Literal ? b : a).stream()
                                .map(index -> index.domain()
                                        .forAll(Rewriting.substitute(
                                                same, a.variables().get(0), Numbers.asInt(index.element()))))
                                .toList()))
                : Terms.and(
                        keys.forAll(Terms.and(b.has(), same)),
                        keys.with(b.has()).forAll(a.has()));
    }
}
