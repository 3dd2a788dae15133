package dev.earshot.specs.values;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the object behind a view such as {@code subList} or {@code keySet}. It goes by identity, so an object with equal
 * content is never taken for it. The JDK does not tell what a view shows; where nothing else does, the candidate is
 * disturbed for a moment to see whether the view notices.
 */
@SuppressWarnings("ReferenceEquality")
final class Views {
    private static final Class<?> RANGE_OF_ARRAY =
            Arrays.asList(0, 1).subList(0, 1).getClass();

    private Views() {}

    /** Whether the view shows the object, which is no view. If so, the view may be invalid afterwards. */
    static boolean shows(Object view, Object other) {
        if (refersTo(view, other)) {
            return true;
        }
        if (other instanceof Map<?, ?> map) {
            return isOfMap(view, map);
        }
        if (other instanceof Object[] array) {
            return view.getClass() == RANGE_OF_ARRAY && isOfArray((List<?>) view, array);
        }
        return view instanceof List<?> range
                && other instanceof List<?> list
                && !Container.isWrapper(list)
                && isOfList(range, list);
    }

    /** A range of a sorted map and a synchronised collection show what is behind them to serialisation. */
    private static boolean refersTo(Object view, Object other) {
        List<Object> parts = new ArrayList<>();
        Internals.visit(view, part -> parts.add(part) && parts.size() == 1);
        return parts.stream().anyMatch(part -> part == other);
    }

    /** A map keeps its views. */
    private static boolean isOfMap(Object view, Map<?, ?> map) {
        return view == map.keySet()
                || view == map.values()
                || view == map.entrySet()
                || (map instanceof NavigableMap<?, ?> sorted && view == sorted.descendingKeySet());
    }

    /** A range fails once its list has been changed in size. */
    @SuppressWarnings({"unchecked", "ReturnValueIgnored"})
    private static boolean isOfList(List<?> range, List<?> list) {
        ((List<@Nullable Object>) list).add(null);
        list.remove(list.size() - 1);
        try {
            range.size();
            return false;
        } catch (ConcurrentModificationException e) {
            return true;
        }
    }

    private static boolean isOfArray(List<?> range, @Nullable Object[] array) {
        List<?> before = new ArrayList<>(range);
        @Nullable Object[] held = array.clone();
        Arrays.fill(array, null);
        boolean notices = !before.equals(range);
        // nothing can be disturbed among nulls alone, so such a range counts as one of the array
        notices |= !range.isEmpty()
                && held.length > 0
                && Arrays.equals(held, array)
                && Collections.frequency(range, null) == range.size();
        System.arraycopy(held, 0, array, 0, held.length);
        return notices;
    }
}
