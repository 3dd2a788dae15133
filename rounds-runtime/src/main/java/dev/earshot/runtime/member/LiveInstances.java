package dev.earshot.runtime.member;

import dev.earshot.runtime.core.End;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.Timing.Stragglers;
import dev.earshot.runtime.recovery.Recovery;
import dev.earshot.specs.RoundProcess;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;

/**
 * The instances of one process, from their start to their end. It remembers the used numbers and the latest results.
 */
final class LiveInstances<P extends RoundProcess<?, ?>> {
    private final ProcessContext<P> context;
    private final int mostLive;
    private final long seed;
    private final Turn<P> turn;
    private final Deadlines<P> deadlines;
    private final Lingering<P> done;
    private final Outcomes<P> outcomes;
    private final MachinePool<P> machines;
    private PastResults archive;
    final Stragglers stragglers;
    /** The results of instances that have ended here and are not over; null if only the archive keeps results. */
    private final Map<Long, Object> retained;

    private final LiveInstance.Table<P> live = new LiveInstance.Table<>();
    final Recovery<P> recovery;

    private UsedNumbers used = new UsedNumbers();

    LiveInstances(
            ProcessContext<P> context,
            int mostLive,
            PastResults archive,
            boolean retains,
            long seed,
            Turn<P> turn,
            Deadlines<P> deadlines,
            Lingering<P> done,
            Outcomes<P> outcomes) {
        this.context = context;
        this.mostLive = mostLive;
        this.seed = seed;
        this.turn = turn;
        this.deadlines = deadlines;
        this.done = done;
        this.outcomes = outcomes;
        this.machines = new MachinePool<>(context, turn);
        this.recovery = MemberPace.recovery(context, turn, live, this);
        this.archive = archive;
        this.stragglers = new Stragglers(context);
        this.retained = retains ? new HashMap<>() : null;
    }

    /** Returns null if the instance is not live. */
    LiveInstance<P> get(long number) {
        return live.get(number);
    }

    int size() {
        return live.size();
    }

    UsedNumbers used() {
        return used;
    }

    /** Starts an instance. Returns false if the constructor of the process threw. */
    boolean begin(long number, Object input, Instance<P> instance) {
        used.add(number);
        while (live.size() >= mostLive && done.oldest() != null) {
            stop(done.oldest());
        }
        LiveInstance<P> it;
        try {
            it = machines.forInstance(number, instance);
        } catch (Throwable thrown) {
            outcomes.failed(instance, ProcessFailure.ofConstructor(context, thrown));
            if (instance.observer() != null) {
                instance.observer().ended(context.self(), End.FAILED);
            }
            return false;
        }
        live.add(it);
        recovery.starting(it);
        turn.of(it).start(input, coins(number), turn.clock());
        reclaimIfEnded(it);
        return true;
    }

    void adopt(long number, Object result) {
        used.add(number);
        archive.putFetched(number, result);
        turn.adopted(number, result);
    }

    void recover(Recovered kept, LongFunction<Instance<P>> instances) {
        used = kept.used();
        kept.results().forEach(archive::put);
        kept.live().forEach((number, persisted) -> {
            LiveInstance<P> it = machines.forInstance(number, instances.apply(number));
            live.add(it);
            if (persisted.result() != null) {
                // the journal knows the true date, and stores the result first; once evicted, it must not come back
                it.resultDate = ResultStore.OLDEST;
            }
            recovery.resuming(it);
            turn.of(it).resume(persisted, coins(number), turn.clock());
            reclaimIfEnded(it);
        });
    }

    private long coins(long number) {
        return seed + number * 0x9e3779b97f4a7c15L;
    }

    /**
     * Lets each instance close the rounds that wait only for suspected processes.
     *
     * @param reconnected whether the process has been cut off, so that its timeouts have grown for no good reason
     */
    void reconsider(boolean reconnected) {
        for (LiveInstance<P> it : inOrder()) {
            if (it.instance == null) {
                // it has got the place of an earlier one, and has ended
                continue;
            }
            if (reconnected) {
                turn.of(it).resetTimeouts(turn.clock());
            }
            turn.of(it).reconsider(turn.clock());
            reclaimIfEnded(it);
        }
    }

    void neverStarted(Instance<P> instance, End reason) {
        if (instance.observer() != null) {
            instance.observer().ended(context.self(), reason);
        }
        outcomes.absent(instance);
    }

    void timedOut(LiveInstance<P> it) {
        recovery.timerRanOut(it);
        turn.of(it).timedOut(it.timerRound, turn.clock());
        reclaimIfEnded(it);
    }

    void abandon(long number) {
        LiveInstance<P> it = get(number);
        if (it != null) {
            done.told(it);
            stop(it);
        }
        release(number);
    }

    void over(long number) {
        LiveInstance<P> it = get(number);
        if (it != null) {
            done.told(it);
            turn.of(it).allDone();
            recovery.remove(it);
            reclaim(it);
            recovery.schedule();
        } else {
            release(number);
        }
    }

    private void release(long number) {
        if (retained != null) {
            retained.remove(number);
        }
    }

    private void stop(LiveInstance<P> it) {
        turn.of(it).stop(End.STOPPED);
        reclaimIfEnded(it);
    }

    /** Frees the instance if its machine has ended, and lets waiting instances take its place. Call this after each event. */
    void reclaimIfEnded(LiveInstance<P> it) {
        if (it.result != null && it.resultDate == PastResults.UNDATED) {
            it.resultDate = archive.nextDate();
        }
        recovery.update(it);
        if (it.machine.hasEnded()) {
            if (retained != null && it.result != null) {
                retained.put(it.number, it.result);
            }
            reclaim(it);
        }
        recovery.schedule();
    }

    private void reclaim(LiveInstance<P> it) {
        if (it.lingers && it.noticeDue != Long.MAX_VALUE) {
            turn.tellDone(it);
        }
        remove(it);
        archive.put(it.number, it.result, it.resultDate);
        stragglers.ended(it.number, it.machine);
        machines.giveBack(it);
    }

    private void remove(LiveInstance<P> it) {
        if (!it.reported) {
            outcomes.absent(it.instance);
        }
        live.remove(it);
        deadlines.cancel(it);
        done.remove(it);
    }

    /** Ends all instances and forgets all results. The other processes get no notice. */
    void crash() {
        for (LiveInstance<P> it : inOrder()) {
            turn.of(it).stop(End.CRASHED);
            remove(it);
        }
        recovery.clear();
        machines.clear();
        deadlines.clear();
        archive.clear();
        if (retained != null) {
            retained.clear();
        }
    }

    void allowGaps() {
        archive = archive.byAge();
    }

    /** Returns null if no result is known. */
    Object result(long number) {
        LiveInstance<P> it = get(number);
        if (it != null) {
            return it.result;
        }
        Object archived = archive.get(number);
        return archived == null && retained != null ? retained.get(number) : archived;
    }

    ResultStore pastResults() {
        return archive.byAge();
    }

    NavigableMap<Long, Object> liveResults(LongPredicate wanted) {
        NavigableMap<Long, Object> results = new TreeMap<>();
        live.all().stream()
                .filter(it -> it.result != null && wanted.test(it.number))
                .forEach(it -> results.put(it.number, it.result));
        return results;
    }

    SortedMap<Long, Object> results() {
        SortedMap<Long, Object> all = new TreeMap<>();
        archive.addTo(all);
        if (retained != null) {
            all.putAll(retained);
        }
        all.putAll(liveResults(any -> true));
        return all;
    }

    /**
     * Returns a copy, lowest number first. So the order of the map never shows, and the caller may remove instances.
     */
    private List<LiveInstance<P>> inOrder() {
        return live.all().stream()
                .sorted(Comparator.comparingLong(it -> it.number))
                .toList();
    }
}
