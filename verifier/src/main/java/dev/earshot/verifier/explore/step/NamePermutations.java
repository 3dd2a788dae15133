package dev.earshot.verifier.explore.step;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.types.RecordReflection;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.StateAliases;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.util.Arrays;
import java.util.IdentityHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The renamings of the processes, for states that hold names: a {@link Pid}, a {@link PidSet}, a {@link PidMap}, or a map
 * with such keys. Each name is replaced wherever it stands.
 */
@NullMarked
final class NamePermutations implements Permutations {
    private final LocalStates locals;
    private final int[][] permutations;
    /** The renamed objects of the state or message at hand, so that aliases stay aliases. */
    private final IdentityHashMap<Object, Object> images = new IdentityHashMap<>();
    /** By permutation and local state, one more than the number of the renamed local state, 0 if not known. */
    private final int[][] moved;

    NamePermutations(SearchSpace<?> plan) {
        this.locals = plan.locals();
        this.permutations = ValuePermutations.permutations(plan.setup().n());
        this.moved = new int[permutations.length][64];
    }

    @Override
    public int size() {
        return permutations.length;
    }

    @Override
    public int process(int permutation, int p) {
        return p < 0 || p >= permutations[permutation].length ? p : permutations[permutation][p];
    }

    @Override
    public int local(int permutation, int local) {
        if (local >= moved[permutation].length) {
            moved[permutation] = Arrays.copyOf(moved[permutation], 2 * local);
        }
        if (moved[permutation][local] == 0) {
            images.clear();
            @Nullable Object[] values = renamedAll(permutation, locals.values(local));
            if (!StateAliases.pattern(values).equals(StateAliases.pattern(locals.values(local)))) {
                throw Refinement.valuesApart("a state with aliases");
            }
            moved[permutation][local] = 1 + locals.id(values);
        }
        return moved[permutation][local] - 1;
    }

    @Override
    public Object message(int permutation, Object message) {
        images.clear();
        return renamed(permutation, message);
    }

    private @Nullable Object[] renamedAll(int permutation, @Nullable Object[] values) {
        @Nullable Object[] renamed = new Object[values.length];
        for (int i = 0; i < values.length; i++) {
            Object value = values[i];
            renamed[i] = value == null ? null : renamed(permutation, value);
        }
        return renamed;
    }

    private Object renamed(int permutation, Object value) {
        if (value instanceof Pid pid) {
            return Pid.of(process(permutation, pid.index()));
        }
        if (value instanceof PidSet set) {
            PidSet renamed = PidSet.empty();
            for (Pid pid : set) {
                renamed = renamed.with(Pid.of(process(permutation, pid.index())));
            }
            return renamed;
        }
        if (!CompositeValues.isComposite(value)) {
            return value;
        }
        Object image = images.get(value);
        if (image == null) {
            image = composed(permutation, value);
            images.put(value, image);
        }
        return image;
    }

    private Object composed(int permutation, Object value) {
        @Nullable Object[] parts = renamedAll(permutation, CompositeValues.of(value));
        if (value instanceof PidMap<?> && parts.length == permutations[permutation].length) {
            @Nullable Object[] byOldName = parts.clone();
            for (int p = 0; p < parts.length; p++) {
                parts[process(permutation, p)] = byOldName[p];
            }
        }
        try {
            // a record that its constructor changes would not be the renamed one
            return value instanceof Record
                    ? RecordReflection.of(value.getClass()).makeExactly(parts, Content::differ)
                    : CompositeValues.like(value, parts);
        } catch (RecordReflection.Rejected | IllegalArgumentException e) {
            throw Refinement.valuesApart(value.getClass().getSimpleName());
        }
    }
}
