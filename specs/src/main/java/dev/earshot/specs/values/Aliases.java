package dev.earshot.specs.values;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The mutable objects that a state holds in two places. Journals, traces and proofs give each place a value of its own,
 * which means the same only as long as such an object is not changed.
 */
public final class Aliases {
    /** Where an object was met first: the field, and how many mutable objects were met before. */
    private record Visit(int field, int number) {}

    /** An object, and the indices of two fields that hold it; they may be equal. */
    record Alias(Object object, int first, int second) {}

    private final IdentityHashMap<Object, Visit> visits = new IdentityHashMap<>(8);
    private final Set<Object> immutable = Collections.newSetFromMap(new IdentityHashMap<>(4));
    private final List<Object> objects = new ArrayList<>();
    private final List<Alias> found = new ArrayList<>();
    private final List<Integer> pattern = new ArrayList<>();
    private int count;

    Aliases() {}

    /** Equal for states of equal content in which the same places alias; empty if none do. */
    public static List<Integer> pattern(@Nullable Object[] state) {
        Aliases aliases = null;
        for (int f = 0; f < state.length; f++) {
            if (!Copier.isPlain(state[f] instanceof Optional<?> option ? option.orElse(null) : state[f])) {
                aliases = aliases == null ? new Aliases() : aliases;
                aliases.add(state[f], f, 0);
            }
        }
        return aliases == null ? List.of() : aliases.pattern;
    }

    void add(@Nullable Object value, int field, int depth) {
        if (value == null || Copier.isPlain(value) || immutable.contains(value)) {
            return;
        }
        Parts.requireShallow(value, depth);
        Object backing = Copier.backing(value);
        if (backing != null) {
            add(backing, field, depth + 1);
            return;
        }
        int before = count;
        if (Parts.canChange(value)) {
            Visit first = visits.putIfAbsent(value, new Visit(field, count++));
            if (first != null) {
                found.add(new Alias(value, first.field, field));
                Collections.addAll(pattern, first.number, before);
                return;
            }
            objects.add(value);
        }
        if (value instanceof Object[] || !value.getClass().isArray()) {
            for (Object part : Parts.of(value)) {
                add(part, field, depth + 1);
            }
        }
        if (count == before) {
            immutable.add(value);
        }
    }

    List<Alias> found() {
        return found;
    }

    /** All mutable objects, in the order in which they were met. */
    List<Object> objects() {
        return objects;
    }

    int fieldOf(Object object) {
        return Objects.requireNonNull(visits.get(object)).field;
    }

    /** An object of the state of which this view may show a part. */
    Optional<Object> behind(Object view) {
        return objects.stream()
                .filter(other -> !Container.isView(other) && shows(view, other))
                .findFirst();
    }

    /** A map keeps its views. Other views are recognised by their content. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean shows(Object view, Object other) {
        if (other instanceof Map<?, ?> map) {
            return view == map.keySet()
                    || view == map.values()
                    || view == map.entrySet()
                    || (view instanceof SortedMap<?, ?> part
                            && map instanceof SortedMap<?, ?>
                            && new ArrayList<Object>(map.keySet()).containsAll(part.keySet()));
        }
        return view instanceof List<?> part
                && other instanceof List<?> list
                && !part.isEmpty()
                && Collections.indexOfSubList(list, part) >= 0;
    }
}
