package dev.earshot.verifier.validation;

import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Converts between Java collections and the values of the functions that represent them in a structure. */
@NullMarked
final class CollectionConverter {
    private static final int LONGEST = 10_000;

    /** Integer variables range over this many indices beyond n, which covers most lists that a step builds. */
    private static final int SPARE_INDICES = 12;

    private CollectionConverter() {}

    static void write(
            Layout.Keyed layout,
            @Nullable Object collection,
            List<Value> at,
            Tense moment,
            JavaValues.Filling filling,
            Structure.Builder builder) {
        layout.functions().forEach(each -> builder.otherwise(moment.of(each), Value.defaultOf(each.result())));
        @Nullable Object[] parts = collection == null ? new Object[0] : CompositeValues.of(collection);
        if (layout.origin().isIndexed()) {
            builder.set(moment.of(layout.extent()), at, new Value.Int(parts.length));
            builder.alsoIntegers(0, (long) parts.length + filling.n() + SPARE_INDICES + filling.width());
        }
        for (int i = 0; i < parts.length; i++) {
            List<Value> entry = new ArrayList<>(at);
            if (layout.origin().isIndexed()) {
                entry.add(new Value.Int(i));
            } else {
                if (Content.holdsNull(parts[i]) || parts[i] == null) {
                    i += layout.content().isPresent() ? 1 : 0;
                    continue;
                }
                ValueLeafWalker.visit(
                        layout.key(),
                        parts[i],
                        Integer.MAX_VALUE,
                        (sort, leaf) -> entry.add(filling.value(leaf, sort)));
                entry.stream()
                        .filter(Value.Int.class::isInstance)
                        .map(Value.Int.class::cast)
                        .forEach(key -> builder.alsoIntegers(key.value(), key.value()));
                builder.set(moment.of(layout.extent()), entry, new Value.Truth(true));
                i += layout.content().isPresent() ? 1 : 0;
            }
            if (layout.content().isPresent()) {
                JavaValues.write(layout.content().get(), parts[i], entry, moment, filling, builder);
            }
        }
    }

    /** The elements, or the keys and values in turn. */
    static List<@Nullable Object> parts(
            JavaValues.Reading reading, Layout.Keyed layout, JavaValues.Values values, List<Value> at, Tense moment) {
        List<@Nullable Object> parts = new ArrayList<>();
        Function extent = moment.of(layout.extent());
        List<Function> components = layout.key().functions();
        boolean isIndexed = layout.origin().isIndexed();
        for (List<Value> key : isIndexed
                ? indices(fixedLength(layout, reading.n()).orElseGet(() -> values.of(extent, at)))
                : tuples(reading, components.stream().map(Function::result).toList())) {
            List<Value> entry = new ArrayList<>(at);
            entry.addAll(key);
            if (isIndexed || JavaValues.truth(values.of(extent, entry))) {
                if (!isIndexed) {
                    parts.add(reading.read(
                            layout.key(), (function, none) -> key.get(components.indexOf(function)), at, Tense.NOW));
                }
                layout.content().ifPresent(content -> parts.add(reading.read(content, values, entry, moment)));
            }
        }
        return parts;
    }

    /** The elements of a collection that is made of terms; for a map, its keys and values in turn. */
    static List<@Nullable Object> parts(
            JavaValues.Reading reading, Datum.Keyed keyed, BiFunction<Term, Map<Var, Value>, Value> values) {
        List<@Nullable Object> parts = new ArrayList<>();
        List<Var> variables = keyed.variables();
        for (List<Value> key : keyed.origin().isIndexed()
                ? indices(values.apply(keyed.extent(), Map.of()))
                : tuples(reading, variables.stream().map(Var::sort).toList())) {
            BiFunction<Term, Map<Var, Value>, Value> there = (term, inner) -> {
                Map<Var, Value> all = new HashMap<>(binding(variables, key));
                all.putAll(inner);
                return values.apply(term, all);
            };
            if (JavaValues.truth(there.apply(keyed.has(), Map.of()))) {
                if (!keyed.origin().isIndexed()) {
                    parts.add(reading.read(keyed.key(), there));
                }
                if (keyed.origin().family() != Set.class) {
                    parts.add(reading.read(keyed.value(), there));
                }
            }
        }
        return parts;
    }

    static Map<Var, Value> binding(List<Var> variables, List<Value> values) {
        if (variables.size() == 1) {
            return Map.of(variables.get(0), values.get(0));
        }
        Map<Var, Value> binding = new HashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            binding.put(variables.get(i), values.get(i));
        }
        return binding;
    }

    static Object sample(Layout.Keyed layout, ValueUniverse universe) {
        int size = fixedLength(layout, universe.n())
                .map(length -> indices(length).size())
                .orElseGet(() -> universe.random.nextInt(4));
        Set<Object> keys = new HashSet<>();
        List<@Nullable Object> parts = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            Object key = layout.origin().isIndexed() ? i : Objects.requireNonNull(universe.sample(layout.key()));
            if (keys.add(key)) {
                if (!layout.origin().isIndexed()) {
                    parts.add(key);
                }
                layout.content().ifPresent(content -> parts.add(universe.sample(content)));
            }
        }
        return make(layout, parts);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the class of the enum is known only now
    static Object make(Layout.Keyed layout, List<@Nullable Object> parts) {
        if (layout.type() != EnumSet.class && layout.type() != EnumMap.class) {
            return CompositeValues.make(ValueType.of(layout.type()), parts.toArray());
        }
        Class constants = ((Layout.Plain) layout.key()).type();
        return CompositeValues.like(
                layout.type() == EnumSet.class ? EnumSet.noneOf(constants) : new EnumMap(constants), parts.toArray());
    }

    /** What variables range over in the structure, and the integers in the object besides. */
    static java.util.function.Function<Sort, List<Value>> domains(Structure structure, @Nullable Object object) {
        return sort -> {
            if (sort instanceof Sort.Values ordered && !structure.sorts().contains(ordered)) {
                return List.of();
            }
            Set<Value> domain = new LinkedHashSet<>(structure.domain(sort));
            if (sort == Sort.INT) {
                CompositeValues.any(object, part -> {
                    if (part instanceof Number number) {
                        domain.add(new Value.Int(number.longValue()));
                    }
                    return false;
                });
                domain.addAll(structure.storedIntegerKeys());
            }
            return List.copyOf(domain);
        };
    }

    private static Optional<Value> fixedLength(Layout.Keyed layout, int n) {
        return layout.length()
                .map(length -> Evaluator.evaluate(length, Structure.of(n).build()));
    }

    private static List<List<Value>> indices(Value length) {
        long size = ((Value.Int) length).value();
        if (size > LONGEST) {
            throw new JavaValues.Rejected(new IllegalArgumentException("a list of " + size + " elements"));
        }
        return LongStream.range(0, size)
                .mapToObj(i -> List.<Value>of(new Value.Int(i)))
                .toList();
    }

    /** They are made one by one, so that a meter can end the work before they fill the memory. */
    private static Iterable<List<Value>> tuples(JavaValues.Reading reading, List<Sort> sorts) {
        List<List<Value>> domains = sorts.stream().map(reading.domains()).toList();
        long count = (long) domains.stream().mapToDouble(List::size).reduce(1, (one, other) -> one * other);
        return () -> LongStream.range(0, count)
                .mapToObj(number -> {
                    Value[] tuple = new Value[domains.size()];
                    long rest = number;
                    for (int i = tuple.length - 1; i >= 0; i--) {
                        tuple[i] =
                                domains.get(i).get((int) (rest % domains.get(i).size()));
                        rest /= domains.get(i).size();
                    }
                    return List.of(tuple);
                })
                .iterator();
    }
}
