package dev.earshot.runtime.member;

import dev.earshot.specs.api.Internal;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The results of a group's ended instances, sorted by number. A deployed member and its journal share one store.
 *
 * <p>A full store evicts its oldest result, and the lowest number among equally old ones. A result dates from the end of
 * its instance here. One that is fetched from a peer has no such date. If its instance is barred, it is older than this
 * incarnation, and otherwise as old as the result with the next lower number.
 *
 * <p>A member has 1 and 2, decides 9, and then fetches 3 and 4. It evicts 1, 2, 3, 4 and 9, in that order.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ResultStore implements PastResults {
    /** The round of a result that this process has not put out itself. */
    public static final int LEARNED = -1;

    private static final long OLDEST = 0;

    /**
     * The result of one instance.
     *
     * @param round after which it was put out, or {@link #LEARNED}
     * @param date counts the instances that have ended here
     * @hidden
     */
    public record Stored(long number, Object value, int round, long date) {}

    private final int capacity;
    private final NavigableMap<Long, Stored> byNumber = new TreeMap<>();
    private final NavigableSet<Stored> byDate = new TreeSet<>(ResultStore::compareDates);
    private LongPredicate isBarred = number -> false;
    private long latest = OLDEST;

    /** An empty store for so many results, and at least one. */
    public ResultStore(int capacity) {
        this.capacity = Math.max(1, capacity);
    }

    private static int compareDates(Stored one, Stored other) {
        return one.date() == other.date()
                ? Long.compare(one.number(), other.number())
                : Long.compare(one.date(), other.date());
    }

    @Override
    public void put(long number, @Nullable Object result) {
        if (result != null) {
            add(number, result, LEARNED);
            evict();
        }
    }

    @Override
    public void putFetched(long number, Object result) {
        addFetched(number, result);
        evict();
    }

    /** Adds the newest result, unless the instance has one. It {@linkplain #evict evicts} nothing yet. */
    public void add(long number, Object value, int round) {
        insert(new Stored(number, value, round, ++latest));
    }

    /** The same for an instance that has never run here. */
    public void addFetched(long number, Object value) {
        insert(new Stored(number, value, LEARNED, dateOfFetched(number)));
    }

    private long dateOfFetched(long number) {
        Map.Entry<Long, Stored> below = isBarred.test(number) ? null : byNumber.lowerEntry(number);
        return below == null ? OLDEST : below.getValue().date();
    }

    private void insert(Stored result) {
        if (byNumber.putIfAbsent(result.number(), result) == null) {
            byDate.add(result);
        }
    }

    private void remove(Stored result) {
        byDate.remove(result);
        byNumber.remove(result.number());
    }

    /** Evicts the results beyond the capacity. */
    public void evict() {
        while (byNumber.size() > capacity) {
            remove(byDate.first());
        }
    }

    /** Names the instances from before this incarnation, and dates their results back. */
    public void bar(LongPredicate barred) {
        isBarred = barred;
        for (Stored result :
                byDate.stream().filter(it -> barred.test(it.number())).toList()) {
            remove(result);
            addFetched(result.number(), result.value());
        }
    }

    @Override
    public @Nullable Object get(long number) {
        Stored result = byNumber.get(number);
        return result == null ? null : result.value();
    }

    /** The number of results. */
    public int size() {
        return byNumber.size();
    }

    /** A view of the results from first to last, inclusive, by ascending number. */
    public Iterable<Stored> between(long first, long last) {
        return byNumber.subMap(first, true, last, true).values();
    }

    /** The newest results, at most so many, in the order in which they will be evicted. */
    public List<Stored> newest(int most) {
        return byDate.stream().skip(Math.max(0, size() - most)).toList();
    }

    @Override
    public void clear() {
        byNumber.clear();
        byDate.clear();
    }

    @Override
    public void addTo(Map<Long, Object> all) {
        byNumber.forEach((number, result) -> all.put(number, result.value()));
    }

    @Override
    public ResultStore byAge() {
        return this;
    }
}
