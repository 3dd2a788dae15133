package dev.earshot.specs.engine.values;

import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;

/**
 * How much of its collection or map a read-only wrapper shows. A wrapper may have a more general interface than what it wraps,
 * and then answers {@code instanceof} and {@code equals} otherwise. Journals and the wire store the ordinals.
 */
public enum ReadOnlyView {
    /** There is no wrapper. */
    NONE(""),
    /** The most specific interface that has a wrapper, as {@code unmodifiableList} of a list. */
    WHOLE("read-only-"),
    /** {@code unmodifiableCollection} of a list or a set. */
    COLLECTION("read-only-collection-of-"),
    /** {@code unmodifiableSet} or {@code unmodifiableMap} of a tree. */
    UNSORTED("read-only-unsorted-"),
    /** {@code unmodifiableSortedSet} or {@code unmodifiableSortedMap} of a tree. */
    SORTED("read-only-sorted-");

    private final String prefix;

    ReadOnlyView(String prefix) {
        this.prefix = prefix;
    }

    /** The view that a value gives of the collection or map behind all its wrappers. */
    static ReadOnlyView of(Object value, Object inner) {
        if (!CollectionWrappers.isReadOnly(value.getClass())) {
            return NONE;
        }
        if (isSorted(value)) {
            return value instanceof NavigableSet<?> || value instanceof NavigableMap<?, ?> ? WHOLE : SORTED;
        }
        if (isListOrSet(inner) && !isListOrSet(value)) {
            return COLLECTION;
        }
        return isSorted(inner) ? UNSORTED : WHOLE;
    }

    private static boolean isSorted(Object value) {
        return value instanceof SortedSet<?> || value instanceof SortedMap<?, ?>;
    }

    private static boolean isListOrSet(Object value) {
        return value instanceof List<?> || value instanceof Set<?>;
    }

    /** Whether a collection or map of the form can have this view. */
    public boolean fits(CollectionForm form) {
        return switch (this) {
            case NONE, WHOLE -> true;
            case COLLECTION -> List.class.isAssignableFrom(form.type()) || Set.class.isAssignableFrom(form.type());
            case UNSORTED, SORTED -> form == CollectionForm.TREE_SET || form == CollectionForm.TREE_MAP;
        };
    }

    /** What precedes the name of the form in a trace. */
    String prefix() {
        return prefix;
    }
}
