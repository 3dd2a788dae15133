package dev.earshot.verifier.explore.independence;

import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.transition.Layout;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What code can tell of the phases that a state holds: their order, the early ones, the age of the recent ones, and the
 * current phase modulo a period.
 *
 * @param fields the layouts of the fields that hold timestamps, by index
 * @param scales for each timestamp, by how much it grows in a phase; the rest of that division is never changed
 * @param early the last phase that is told apart from later ones; at least -1
 * @param recent how many phases, counted back from the current one, are told apart from older ones
 * @param ahead by how many phases a timestamp can exceed the current one
 * @param isPlain whether all timestamps are int fields that hold 0 or a phase counted from 1, and only their order matters
 */
@NullMarked
public record TimestampAbstraction(
        Map<Integer, Layout> fields,
        Map<Function, Long> scales,
        int early,
        int recent,
        int ahead,
        int period,
        boolean isPlain) {
    /** Phases before this one stand for themselves only. */
    public int firstMerged() {
        return Math.max(1, early + Math.max(1, recent));
    }

    /** The first of the phases that stand for all the others. It leaves room for as many ranks as there are timestamps. */
    public int canonical(int n) {
        return Math.max(firstMerged(), early + recent + cells(n));
    }

    /** The number of timestamps that a group of n holds. */
    public int cells(int n) {
        return (int) scales.keySet().stream()
                .mapToDouble(function -> Math.pow(n, function.parameters().size()))
                .sum();
    }

    /** The indices of the fields, ascending. */
    public int[] indices() {
        return fields.keySet().stream().mapToInt(field -> field).sorted().toArray();
    }

    /** The fields of a process with the phase of each timestamp changed. */
    public Object[] moved(Object[] state, LongUnaryOperator change) {
        Object[] moved = state.clone();
        fields.forEach((field, layout) -> moved[field] = moved(state[field], layout, change));
        return moved;
    }

    private @Nullable Object moved(@Nullable Object value, Layout layout, LongUnaryOperator change) {
        if (value == null || layout.functions().stream().noneMatch(scales::containsKey)) {
            return value;
        }
        if (layout instanceof Layout.Plain plain) {
            return moved((Number) value, scales.getOrDefault(plain.function(), 1L), change);
        }
        if (layout instanceof Layout.Maybe maybe && !maybe.optional()) {
            return moved(value, maybe.content(), change);
        }
        if (layout instanceof Layout.Choice choice) {
            return moved(
                    value,
                    choice.cases().stream()
                            // by name, since the value may be of a copy of the class
                            .filter(each -> isInstance(each.type().getName(), value.getClass()))
                            .findFirst()
                            .orElseThrow()
                            .layout(),
                    change);
        }
        Object[] parts = CompositeValues.of(value).clone();
        for (int i = 0; i < parts.length; i++) {
            if (!(value instanceof Map) || i % 2 == 1) {
                parts[i] = moved(parts[i], part(layout, i), change);
            }
        }
        Object made = CompositeValues.like(value, parts);
        for (int i = 0; made instanceof Record && i < parts.length; i++) {
            if (Content.differ(CompositeValues.of(made)[i], parts[i])) {
                throw new IllegalArgumentException("the constructor of a record changes what it is given");
            }
        }
        return made;
    }

    private static boolean isInstance(String type, @Nullable Class<?> actual) {
        return actual != null && (actual.getName().equals(type) || isInstance(type, actual.getSuperclass()));
    }

    private static Layout part(Layout whole, int index) {
        if (whole instanceof Layout.Product product) {
            return product.components().get(index);
        }
        return whole instanceof Layout.Maybe maybe ? maybe.content() : ((Layout.Table) whole).content();
    }

    private static Object moved(Number number, long scale, LongUnaryOperator change) {
        long phase = Math.floorDiv(number.longValue(), scale);
        long moved = number.longValue() + scale * (change.applyAsLong(phase) - phase);
        if (number instanceof Integer) {
            return Math.toIntExact(moved);
        }
        return moved;
    }

    /** Whether {@link #moved} reaches all of these functions in the layout. */
    static boolean canMove(Layout layout, Set<Function> timestamps) {
        if (layout.functions().stream().noneMatch(timestamps::contains)) {
            return true;
        }
        if (layout instanceof Layout.Plain plain) {
            return Set.of(int.class, long.class, Integer.class, Long.class).contains(plain.type());
        }
        if (layout instanceof Layout.Choice choice) {
            return choice.cases().stream().allMatch(each -> canMove(each.layout(), timestamps));
        }
        if (layout instanceof Layout.Product product) {
            return product.components().stream().allMatch(each -> canMove(each, timestamps));
        }
        return (layout instanceof Layout.Maybe || layout instanceof Layout.Table)
                && canMove(part(layout, 0), timestamps);
    }
}
