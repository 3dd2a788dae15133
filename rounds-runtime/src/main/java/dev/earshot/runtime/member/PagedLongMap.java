package dev.earshot.runtime.member;

import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map whose keys are mostly consecutive. Neighbouring keys share a page, which is found by hashing, so the sorted
 * index changes only when a page comes or goes. A {@link TreeMap} of all results makes an instance a third more costly.
 */
@NullMarked
final class PagedLongMap<V> {
    /** Pages are small, since scattered keys have one each. */
    private static final int PAGE_BITS = 4;

    private static final int PAGE_SIZE = 1 << PAGE_BITS;

    private static final class Page<V> {
        @SuppressWarnings("unchecked")
        final @Nullable V[] values = (@Nullable V[]) new Object[PAGE_SIZE];

        int count;
    }

    private final Long2ObjectHashMap<Page<V>> pages = new Long2ObjectHashMap<>();
    private final NavigableMap<Long, Page<V>> sortedPages = new TreeMap<>();
    private int size;

    private static long pageOf(long key) {
        return key >> PAGE_BITS;
    }

    private static int slotOf(long key) {
        return (int) key & (PAGE_SIZE - 1);
    }

    int size() {
        return size;
    }

    @Nullable
    V get(long key) {
        Page<V> page = pages.get(pageOf(key));
        return page == null ? null : page.values[slotOf(key)];
    }

    /** Returns false, and changes nothing, if the key has a value. */
    boolean add(long key, V value) {
        Page<V> page = pages.get(pageOf(key));
        if (page == null) {
            page = new Page<>();
            pages.put(pageOf(key), page);
            sortedPages.put(pageOf(key), page);
        } else if (page.values[slotOf(key)] != null) {
            return false;
        }
        page.values[slotOf(key)] = value;
        page.count++;
        size++;
        return true;
    }

    /** The key must have a value. */
    void remove(long key) {
        Page<V> page = Objects.requireNonNull(pages.get(pageOf(key)));
        page.values[slotOf(key)] = null;
        size--;
        if (--page.count == 0) {
            pages.remove(pageOf(key));
            sortedPages.remove(pageOf(key));
        }
    }

    /** The value of the greatest key that is at most this one. */
    @Nullable
    V floor(long key) {
        V near = scan(pages.get(pageOf(key)), slotOf(key), -1);
        if (near != null) {
            return near;
        }
        Map.Entry<Long, Page<V>> lower = sortedPages.lowerEntry(pageOf(key));
        return lower == null ? null : scan(lower.getValue(), PAGE_SIZE - 1, -1);
    }

    /** The value of the least key that is at least this one. */
    @Nullable
    V ceiling(long key) {
        V near = scan(pages.get(pageOf(key)), slotOf(key), 1);
        if (near != null) {
            return near;
        }
        Map.Entry<Long, Page<V>> higher = sortedPages.higherEntry(pageOf(key));
        return higher == null ? null : scan(higher.getValue(), 0, 1);
    }

    private @Nullable V scan(@Nullable Page<V> page, int from, int step) {
        for (int slot = from; page != null && slot >= 0 && slot < PAGE_SIZE; slot += step) {
            if (page.values[slot] != null) {
                return page.values[slot];
            }
        }
        return null;
    }

    void clear() {
        pages.clear();
        sortedPages.clear();
        size = 0;
    }
}
