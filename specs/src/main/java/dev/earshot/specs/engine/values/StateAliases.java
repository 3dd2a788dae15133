package dev.earshot.specs.engine.values;

import dev.earshot.specs.engine.types.TypePath;
import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which places of a state hold the same mutable object. That is a part of the state, since a change shows in all of
 * them: whoever stores the fields one by one stores their aliases too.
 *
 * <p>The <em>places</em> are those of the composite values, numbered from 0 in the order in which they are written:
 * field by field, and a value before its parts. A wrapper has the place of what it shows. After {@code a = new
 * ArrayList<>(); b = Optional.of(unmodifiableList(a))}, places 0 and 2 hold the same list.
 */
@SuppressWarnings("ReferenceEquality")
public final class StateAliases {
    private static final int MOST_PLACES = 1 << 24;

    /** As docs/formats/journal.md has it. Stored patterns depend on this. */
    private static final ClassValue<Boolean> RECORD_IS_PLACE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return TypePath.of(ValueType.of(type))
                    .first(it -> it.kind().isContainer()
                            || it.kind() == ValueKind.OBJECT
                            || it.kind() == ValueKind.VARIABLE
                            || it.kind() == ValueKind.OTHER)
                    .isPresent();
        }
    };

    private StateAliases() {}

    /** Pairs of a place and the first place that holds the same object with a mutable part, ascending; empty if there is none. */
    public static List<Integer> pattern(@Nullable Object[] state) {
        List<Object> places = places(state);
        if (places.size() < 2) {
            return List.of();
        }
        IdentityHashMap<Object, Integer> firsts = new IdentityHashMap<>(places.size());
        List<Integer> pattern = new ArrayList<>();
        for (int place = 0; place < places.size(); place++) {
            Integer first = firsts.putIfAbsent(places.get(place), place);
            if (first != null && CompositeValues.any(places.get(place), Mutability::canChange)) {
                Collections.addAll(pattern, place, first);
            }
        }
        return pattern;
    }

    /**
     * The state whose fields were read one by one, with the aliases of a {@link #pattern}.
     *
     * @throws IllegalArgumentException if the pattern is not one of such a state
     */
    public static @Nullable Object[] restored(@Nullable Object[] fields, List<Integer> pattern) {
        List<Object> places = places(fields);
        IdentityHashMap<Object, Object> same = new IdentityHashMap<>();
        for (int i = 0; i + 1 < pattern.size(); i += 2) {
            int place = pattern.get(i);
            int first = pattern.get(i + 1);
            if (first < 0 || first >= place || place >= places.size()) {
                throw new IllegalArgumentException("there are no places " + first + " and " + place);
            }
            Object later = places.get(place);
            Object kept = same.getOrDefault(places.get(first), places.get(first));
            if (ContentOrder.compare(asList(kept), asList(later)) != 0) {
                throw new IllegalArgumentException("places " + first + " and " + place + " hold different values");
            }
            // an array that was read behind a list does not fit a field that declares its elements
            Object both = kept.getClass().isArray() && !later.getClass().isInstance(kept) ? later : kept;
            if (both != kept) {
                same.replaceAll((each, target) -> target == kept ? both : target);
            }
            same.put(places.get(first), both);
            same.put(later, both);
        }
        ValueCopier copier = ValueCopier.ofState(fields, null, true).substituting(same);
        @Nullable Object[] state = new Object[fields.length];
        Arrays.setAll(state, f -> copier.copy(Shape.ANY, fields[f]));
        if (copier.beginsAgain()) {
            Arrays.setAll(state, f -> copier.copy(Shape.ANY, fields[f]));
        }
        return state;
    }

    private static Object asList(Object value) {
        return value instanceof Object[] array ? Arrays.asList(array) : value;
    }

    private static List<Object> places(@Nullable Object[] state) {
        List<Object> places = new ArrayList<>();
        for (Object field : state) {
            visit(field, 0, places);
        }
        return places;
    }

    private static boolean isPlace(Object value) {
        return value instanceof Record ? RECORD_IS_PLACE.get(value.getClass()) : CompositeValues.isComposite(value);
    }

    private static void visit(@Nullable Object value, int depth, List<Object> places) {
        if (value == null || !isPlace(value)) {
            return;
        }
        CompositeValues.requireShallow(value, depth, CompositeValues.DEEPEST_WITH_VARIABLES);
        Object backing = CollectionWrappers.backing(value);
        if (backing != null) {
            visit(backing, depth, places);
            return;
        }
        if (places.size() == MOST_PLACES) {
            throw Uncopyable.refusal("more than " + MOST_PLACES + " objects, perhaps the same again and again");
        }
        places.add(value);
        if (!value.getClass().isArray() || value instanceof Object[]) {
            for (Object part : CompositeValues.of(value)) {
                visit(part, depth + 1, places);
            }
        }
    }
}
