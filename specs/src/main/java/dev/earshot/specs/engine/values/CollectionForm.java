package dev.earshot.specs.engine.values;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;

/**
 * The implementations of collections and maps that code can tell apart. Journals and the wire store their ordinals, and
 * traces their names. The first that fits a declared type is its default.
 */
public enum CollectionForm {
    ARRAY_LIST(ArrayList.class),
    ARRAY_DEQUE(ArrayDeque.class),
    LINKED_LIST(LinkedList.class),
    VECTOR(Vector.class),
    STACK(Stack.class),
    PRIORITY_QUEUE(PriorityQueue.class),
    /** What {@code Arrays.asList} gives. */
    FIXED_SIZE_LIST(List.class),
    IMMUTABLE_LIST(List.class),
    HASH_SET(HashSet.class),
    LINKED_HASH_SET(LinkedHashSet.class),
    TREE_SET(TreeSet.class),
    ENUM_SET(EnumSet.class),
    IMMUTABLE_SET(Set.class),
    HASH_MAP(HashMap.class),
    LINKED_HASH_MAP(LinkedHashMap.class),
    TREE_MAP(TreeMap.class),
    ENUM_MAP(EnumMap.class),
    IMMUTABLE_MAP(Map.class);

    private final Class<?> type;

    CollectionForm(Class<?> type) {
        this.type = type;
    }

    /** The most specific public type of such objects. */
    Class<?> type() {
        return type;
    }

    /** Whether Java leaves the order of iteration open. Copies then iterate in {@link ContentOrder}. */
    public boolean isUnordered() {
        return this == HASH_SET || this == IMMUTABLE_SET || this == HASH_MAP || this == IMMUTABLE_MAP;
    }

    /** Whether nothing can be added, removed or replaced. */
    public boolean isImmutable() {
        return this == IMMUTABLE_LIST || this == IMMUTABLE_SET || this == IMMUTABLE_MAP;
    }

    /** Whether it may have a comparator. */
    public boolean isSorted() {
        return this == TREE_SET || this == TREE_MAP || this == PRIORITY_QUEUE;
    }
}
