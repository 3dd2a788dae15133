package dev.earshot.runtime.member;

import dev.earshot.specs.api.Internal;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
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
 * <p>A journal moves the older results to {@linkplain ArchivedResults an archive}. Those count as equally old, and as older
 * than all in memory.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class ResultStore implements PastResults {
    /** The round of a result that this process has not put out itself. */
    public static final int LEARNED = -1;

    /** The capacity of a store that evicts nothing. */
    public static final int ALL = Integer.MAX_VALUE;

    static final long OLDEST = 0;

    /** Each new result removes at most so many from the archive, so that no turn takes long. */
    private static final int REMOVED_PER_RESULT = 64;

    private static final int REMOVED_AT_ONCE = 1 << 14;

    /**
     * The result of one instance.
     *
     * @param round after which it was put out, or {@link #LEARNED}
     * @param date rises with each result that comes here
     * @hidden
     */
    public record Stored(long number, Object value, int round, long date) {}

    private final long capacity;
    private final @Nullable ArchivedResults archive;
    private final PagedLongMap<Stored> byNumber = new PagedLongMap<>();
    /** The results that were added in the order of their dates, as most are. */
    private final Deque<Stored> ended = new ArrayDeque<>();
    /** All others, by date. */
    private final Queue<Stored> backdated = new PriorityQueue<>(ResultStore::compareDates);

    private LongPredicate isBarred = number -> false;
    private long latest = OLDEST;
    private long givenUpTo;

    /** An empty store for so many results, and at least one. */
    public ResultStore(int capacity) {
        this(capacity, null);
    }

    /** A store that begins with the results of the archive, if there is one. */
    public ResultStore(int capacity, @Nullable ArchivedResults archive) {
        this.capacity = capacity == ALL ? Long.MAX_VALUE : Math.max(1, capacity);
        this.archive = archive;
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
        if (!isGivenUp(result.number()) && archived(result.number()) == null && byNumber.add(result.number(), result)) {
            queue.add(result);
        }
    }

    /** Evicts the results beyond the capacity. A large excess in the archive takes several calls. */
    public void evict() {
        trimArchive(REMOVED_PER_RESULT);
        while (byNumber.size() > capacity && archivedCount() == 0) {
            removeOldest();
        }
    }

    private void trimArchive(int most) {
        for (int left = most; left > 0 && archive != null && (size() > capacity || givenUpTo > 0); left--) {
            OptionalLong lowest = archive.ceiling(1);
            if (lowest.isEmpty() || (size() <= capacity && !isGivenUp(lowest.getAsLong()))) {
                return;
            }
            archive.remove(lowest.getAsLong());
        }
    }

    private Stored removeOldest() {
        boolean isEndedOlder =
                backdated.isEmpty() || (!ended.isEmpty() && compareDates(ended.element(), backdated.element()) < 0);
        Stored oldest = (isEndedOlder ? ended : backdated).remove();
        byNumber.remove(oldest.number());
        return oldest;
    }

    /** Moves the older half of the results in memory to the archive, if there is one. */
    public void archiveOlderHalf() {
        for (int left = (byNumber.size() + 1) / 2; left > 0 && archive != null; left--) {
            Stored oldest = removeOldest();
            archive.add(oldest.number(), oldest.value());
        }
    }

    /** Gives up the results of all instances from 1 to this one, also those that are yet to come. */
    public void giveUpTo(long last) {
        if (last <= givenUpTo) {
            return;
        }
        givenUpTo = last;
        for (Stored it = byNumber.floor(last); it != null; it = byNumber.floor(last)) {
            byNumber.remove(it.number());
        }
        ended.removeIf(it -> it.number() <= last);
        backdated.removeIf(it -> it.number() <= last);
        trimArchive(REMOVED_AT_ONCE);
    }

    /** The instance up to which results are given up; 0 if none is. */
    public long givenUpTo() {
        return givenUpTo;
    }

    private boolean isGivenUp(long number) {
        return givenUpTo > 0 && number <= givenUpTo;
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
        return result == null ? archived(number) : result.value();
    }

    private @Nullable Object archived(long number) {
        return archive == null || isGivenUp(number) ? null : archive.get(number);
    }

    /** The lowest instance with a result in the archive, from this one on. */
    public OptionalLong nextArchived(long number) {
        return archive == null ? OptionalLong.empty() : archive.ceiling(Math.max(number, givenUpTo + 1));
    }

    private long archivedCount() {
        return archive == null ? 0 : archive.size();
    }

    /** The number of results, including those that are given up and not yet removed. */
    public long size() {
        return byNumber.size() + archivedCount();
    }

    /** The number of results in memory. */
    public int inMemory() {
        return byNumber.size();
    }

    /** Whether the next result evicts one. */
    public boolean isFull() {
        return size() >= capacity;
    }

    /** The lowest instance with a result, from this one on. */
    public OptionalLong next(long number) {
        Stored recent = byNumber.ceiling(number);
        OptionalLong old = nextArchived(number);
        return recent == null || (old.isPresent() && old.getAsLong() < recent.number())
                ? old
                : OptionalLong.of(recent.number());
    }

    /** The lowest instance without a result, from this one on. It passes a run in the archive without reading it. */
    public long nextMissing(long number) {
        long next = number;
        while (true) {
            if (byNumber.get(next) != null) {
                next++;
            } else if (archive != null && nextArchived(next).equals(OptionalLong.of(next))) {
                next = archive.lastOfRun(next) + 1;
            } else {
                return next;
            }
        }
    }

    /** A view of the results from first to last, inclusive, by ascending number. */
    public Iterable<Stored> between(long first, long last) {
        return () -> Stream.iterate(from(first, last), Objects::nonNull, it -> after(it, last))
                .iterator();
    }

    private @Nullable Stored after(Stored result, long last) {
        return result.number() == last ? null : from(result.number() + 1, last);
    }

    private @Nullable Stored from(long first, long last) {
        OptionalLong next = next(first);
        if (next.isEmpty() || next.getAsLong() > last) {
            return null;
        }
        long number = next.getAsLong();
        Stored recent = byNumber.get(number);
        return recent != null ? recent : new Stored(number, Objects.requireNonNull(archived(number)), LEARNED, OLDEST);
    }

    private Stream<Stored> all() {
        return Stream.concat(backdated.stream(), ended.stream());
    }

    /** The results in memory, in the order in which they will be evicted. */
    public List<Stored> recent() {
        return all().sorted(ResultStore::compareDates).toList();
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
