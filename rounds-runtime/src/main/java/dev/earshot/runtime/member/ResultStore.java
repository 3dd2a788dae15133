package dev.earshot.runtime.member;

import dev.earshot.specs.api.Internal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The results of a group's ended instances, sorted by number. A deployed member and its journal share one store.
 *
 * <p>A full store evicts its oldest result, and the lowest number among equally old ones. A result dates from when it
 * came, however long its instance then waits for other members. One that is fetched from a peer has no such date. If its
 * instance is barred, it is older than this incarnation, and otherwise as old as the older of its two neighbours by number.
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

    static final long OLDEST = 0;

    /**
     * The result of one instance.
     *
     * @param round after which it was put out, or {@link #LEARNED}
     * @param date rises with each result that comes here
     * @hidden
     */
    public record Stored(long number, Object value, int round, long date) {}

    private final int capacity;
    private final PagedLongMap<Stored> byNumber = new PagedLongMap<>();
    /** The results that were added in the order of their dates, as most are. */
    private final Deque<Stored> ended = new ArrayDeque<>();
    /** All others, by date. */
    private final Queue<Stored> backdated = new PriorityQueue<>(ResultStore::compareDates);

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
        put(number, result, UNDATED);
    }

    @Override
    public void put(long number, @Nullable Object result, long date) {
        if (result != null) {
            add(number, result, LEARNED, date == UNDATED ? nextDate() : date);
            evict();
        }
    }

    @Override
    public long nextDate() {
        return ++latest;
    }

    @Override
    public void putFetched(long number, Object result) {
        addFetched(number, result);
        evict();
    }

    /** Adds a result, unless the instance has one. It {@linkplain #evict evicts} nothing yet. */
    public void add(long number, Object value, int round, long date) {
        boolean isInOrder = ended.isEmpty() || ended.getLast().date() < date;
        insert(new Stored(number, value, round, date), isInOrder ? ended : backdated);
    }

    /** The same for an instance that has never run here. */
    public void addFetched(long number, Object value) {
        insert(new Stored(number, value, LEARNED, dateOfFetched(number)), backdated);
    }

    private long dateOfFetched(long number) {
        Stored below = isBarred.test(number) ? null : byNumber.floor(number);
        if (below == null) {
            return OLDEST;
        }
        Stored above = byNumber.ceiling(number);
        return above == null || isBarred.test(above.number()) ? below.date() : Math.min(below.date(), above.date());
    }

    private void insert(Stored result, Queue<Stored> queue) {
        if (byNumber.add(result.number(), result)) {
            queue.add(result);
        }
    }

    /** Evicts the results beyond the capacity. */
    public void evict() {
        while (byNumber.size() > capacity) {
            boolean isEndedOlder =
                    backdated.isEmpty() || (!ended.isEmpty() && compareDates(ended.element(), backdated.element()) < 0);
            byNumber.remove((isEndedOlder ? ended : backdated).remove().number());
        }
    }

    /** Names the instances from before this incarnation, and dates their results back. */
    public void bar(LongPredicate barred) {
        isBarred = barred;
        Predicate<Stored> isOld = result -> barred.test(result.number());
        List<Stored> old = all().filter(isOld).toList();
        ended.removeIf(isOld);
        backdated.removeIf(isOld);
        for (Stored result : old) {
            byNumber.remove(result.number());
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
        return () -> Stream.iterate(byNumber.ceiling(first), it -> it != null && it.number() <= last, this::after)
                .iterator();
    }

    private @Nullable Stored after(Stored result) {
        return result.number() == Long.MAX_VALUE ? null : byNumber.ceiling(result.number() + 1);
    }

    private Stream<Stored> all() {
        return Stream.concat(backdated.stream(), ended.stream());
    }

    /** The newest results, at most so many, in the order in which they will be evicted. */
    public List<Stored> newest(int most) {
        return all().sorted(ResultStore::compareDates)
                .skip(Math.max(0, size() - most))
                .toList();
    }

    @Override
    public void clear() {
        byNumber.clear();
        ended.clear();
        backdated.clear();
    }

    @Override
    public void addTo(Map<Long, Object> all) {
        all().forEach(result -> all.put(result.number(), result.value()));
    }

    @Override
    public ResultStore byAge() {
        return this;
    }
}
