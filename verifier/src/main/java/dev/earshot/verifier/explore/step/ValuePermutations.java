package dev.earshot.verifier.explore.step;

import dev.earshot.specs.PidMap;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.StateAliases;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.ProtocolStructure;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Permutations of the input values, for algorithms that can only tell whether two values are equal. This symmetry is
 * tried if the input type is an unbounded type parameter. It is tested during the search: every send, update, claim and
 * condition is also run under every permutation. If an outcome is not the permuted one, the search restarts without the
 * reduction. So soundness does not depend on which objects this class treats as values. One per thread.
 *
 * @param <P> the process
 */
public final class ValuePermutations<P extends RoundProcess<?, ?>> implements Permutations {
    private static final ValueType UNKNOWN = ValueType.of(Object.class);

    private final LocalStates locals;
    private final List<Object> domain;
    /** By what the values hold, their places in the domain. */
    private final Map<Object, Integer> places = new HashMap<>();

    private final Map<Class<?>, ValueType> records = new HashMap<>();
    /** The permuted objects of the state or message at hand, so that aliases stay aliases. */
    private final Map<Object, Object> images = new IdentityHashMap<>();

    private final ValueType[] fields;
    private final int[][] permutations;
    /** By permutation and local state, one more than the number of the permuted local state, 0 if not known. */
    private final int[][] moved;

    public ValuePermutations(SearchSpace<P> plan) {
        this.locals = plan.locals();
        this.domain = plan.setup().domain();
        domain.forEach(value -> places.putIfAbsent(Content.key(value), places.size()));
        TypeResolver scope = TypeResolver.of(plan.setup().protocol().type());
        this.fields = ProtocolStructure.fields(plan.setup().protocol(), scope).stream()
                .toArray(ValueType[]::new);
        this.permutations = permutations(domain.size());
        this.moved = new int[permutations.length][64];
    }

    /** All permutations but the identity. */
    static int[][] permutations(int size) {
        List<int[]> all = new ArrayList<>();
        all.add(new int[0]);
        for (int length = 1; length <= size; length++) {
            List<int[]> longer = new ArrayList<>();
            for (int[] shorter : all) {
                for (int at = shorter.length; at >= 0; at--) {
                    int[] permutation = new int[length];
                    System.arraycopy(shorter, 0, permutation, 0, at);
                    permutation[at] = length - 1;
                    System.arraycopy(shorter, at, permutation, at + 1, shorter.length - at);
                    longer.add(permutation);
                }
            }
            all = longer;
        }
        return all.subList(1, all.size()).toArray(int[][]::new);
    }

    /** The number of permutations, the identity not counted. */
    @Override
    public int size() {
        return permutations.length;
    }

    /** The local state with its values permuted. */
    @Override
    public int local(int permutation, int local) {
        int[] known = moved[permutation];
        if (local >= known.length) {
            known = Arrays.copyOf(known, Math.max(local + 1, 2 * known.length));
            moved[permutation] = known;
        }
        if (known[local] == 0) {
            images.clear();
            Object[] values = locals.values(local).clone();
            for (int f = 0; f < values.length; f++) {
                values[f] = permuted(permutation, values[f], fields[f]);
            }
            if (!StateAliases.pattern(values).equals(StateAliases.pattern(locals.values(local)))) {
                throw Refinement.valuesApart("a state with aliases");
            }
            known[local] = 1 + locals.id(values);
        }
        return known[local] - 1;
    }

    /** The message with its values permuted. */
    @Override
    public Object message(int permutation, Object message) {
        images.clear();
        return ofUnknownType(permutation, message);
    }

    @Override
    public int process(int permutation, int p) {
        return p;
    }

    private Object ofUnknownType(int permutation, Object message) {
        return CompositeValues.isComposite(message)
                ? permuted(permutation, message, UNKNOWN)
                : input(permutation, message);
    }

    /** An input under the permutation; another object as it is. */
    public Object input(int permutation, Object value) {
        Integer place = places.get(Content.key(value));
        return place == null ? value : domain.get(permutations[permutation][place]);
    }

    /** The index to which the permutation maps the input with this index. */
    public int input(int permutation, int place) {
        return permutations[permutation][place];
    }

    private Object permuted(int permutation, Object value, ValueType type) {
        if (value == null) {
            return null;
        }
        if (value instanceof Optional<?> option) {
            ValueType inner = type.kind() == ValueKind.OPTIONAL ? type.content() : UNKNOWN;
            return option.map(it -> permuted(permutation, it, inner));
        }
        if (value instanceof Record) {
            return permutedRecord(permutation, value);
        }
        if (type.kind() != ValueKind.VARIABLE && CompositeValues.isComposite(value) && !(value instanceof PidMap<?>)) {
            return permutedParts(permutation, value, type);
        }
        return type.kind() == ValueKind.VARIABLE ? input(permutation, value) : value;
    }

    /** The elements of a message, whose type is not known here, are taken to be values. */
    private Object permutedParts(int permutation, Object value, ValueType declared) {
        if (!images.containsKey(value)) {
            boolean isObject = ValueKind.of(value.getClass()) == ValueKind.OBJECT;
            ValueType type = isObject ? records.computeIfAbsent(value.getClass(), ValueType::of) : declared;
            Object[] parts = CompositeValues.of(value);
            for (int i = 0; i < parts.length; i++) {
                parts[i] = type.kind() != ValueKind.OTHER
                        ? permuted(permutation, parts[i], CompositeValues.type(type, i))
                        : ofUnknownType(permutation, parts[i]);
            }
            images.put(value, CompositeValues.like(value, parts));
        }
        return images.get(value);
    }

    /** Whatever a type parameter of the record's class stands for is taken to be a value. */
    private Object permutedRecord(int permutation, Object value) {
        List<ValueType.Component> components =
                records.computeIfAbsent(value.getClass(), ValueType::of).components();
        RecordReflection type = RecordReflection.of(value.getClass());
        Object[] parts = type.parts(value);
        for (int i = 0; i < parts.length; i++) {
            parts[i] = permuted(permutation, parts[i], components.get(i).type());
        }
        try {
            // a record that its constructor changes would not be the permuted one
            return type.makeExactly(parts, Content::differ);
        } catch (RecordReflection.Rejected | IllegalArgumentException e) {
            throw Refinement.valuesApart(value.getClass().getSimpleName());
        }
    }
}
