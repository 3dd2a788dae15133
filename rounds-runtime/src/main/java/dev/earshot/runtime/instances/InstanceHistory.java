package dev.earshot.runtime.instances;

import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.wire.InstanceBar;
import dev.earshot.runtime.wire.InstanceSet;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.function.Supplier;

/**
 * What a member knows of the instances of one group. An instance is lost if it may have been decided, and the member has
 * no result and expects none. In doubt a number counts as lost.
 */
public final class InstanceHistory {
    /**
     * The machine keeps 4,096 gaps, and counts lower ones as used. These further ones wait until the peers have said
     * that nothing was decided there. They all fit in a frame.
     */
    private static final int MOST_RUNS = 12_288;

    /** The instances that run here, have had a result here, or are lost at all peers. */
    InstanceSet known = InstanceSet.exact();

    /** It takes no part in these. They are missing like any others until it has learned their results. */
    final InstanceSet barred = InstanceSet.exact();

    /** The instances that have started here, were learned, are barred, or were named in a message. */
    final InstanceSet heard = InstanceSet.exact();

    /** Whether a peer may still be able to tell the result of a barred instance. */
    boolean learning;

    /** Lost at the peers that have answered last. */
    InstanceSet doubted = InstanceSet.exact();

    /** The barred instances that are known only because they were lost at all peers. */
    private InstanceSet givenUp = InstanceSet.exact();

    /** The instances that were ever doubted, and whether they have grown since the last look. */
    private final InstanceSet everDoubted = InstanceSet.exact();

    private boolean hasNewDoubt;

    /** The step of this member has failed in these, so they are lost unless it learns their results. */
    private final InstanceSet failed = InstanceSet.exact();

    /** Undecided here, and long since left by a peer. */
    InstanceSet stalled = InstanceSet.exact();

    /** No unknown instance up to this one was or will be decided. */
    long checked;

    long revision;
    final int group;
    final Supplier<MemberMachine<?>> machine;
    private final int retained;

    InstanceHistory(int group, Supplier<MemberMachine<?>> machine, int retained) {
        this.group = group;
        this.machine = machine;
        this.retained = retained;
    }

    /** Bounds the known runs, and returns their number. Those of retained results stay apart if a question fits. */
    int coarsen() {
        return known.coarsen(missing().runs() > MOST_RUNS ? MOST_RUNS : MOST_RUNS + retained)
                .runs();
    }

    /** The peers that have answered last cannot tell the results of these missing instances. */
    void doubt(InstanceSet instances) {
        doubted = instances;
        hasNewDoubt |= instances.without(everDoubted).runs() > 0;
        everDoubted.addAll(instances);
        everDoubted.coarsen(MOST_RUNS);
    }

    boolean takeNewDoubt() {
        boolean was = hasNewDoubt;
        hasNewDoubt = false;
        return was;
    }

    /** The lost instances that the member has missed, without these and those whose results are given up anyway. */
    InstanceSet missedExcept(InstanceSet except) {
        return lostOf(everDoubted
                .without(except)
                .without(InstanceSet.upTo(machine.get().pastResults().givenUpTo())));
    }

    /** The member has left the instance without a result. The others may decide it, so it is missing again. */
    public void left(long instance, boolean hasFailed) {
        if (hasFailed) {
            failed.add(instance, instance);
            failed.coarsen(MOST_RUNS);
        }
        known = known.without(InstanceSet.exact(instance, instance));
        checked = Math.min(checked, instance - 1);
    }

    /** All peers have answered, so nobody is asked for the doubted instances again. */
    void giveUpDoubted() {
        givenUp.addAll(doubted.and(barred).without(known));
        known.addAll(doubted);
    }

    void started(long first, long last) {
        known.add(first, last);
        if (givenUp.contains(first, first)) {
            givenUp = givenUp.without(InstanceSet.exact(first, last));
        }
        // in a group that asks, each question bounds them earlier
        if (known.runs() > 2 * MOST_RUNS + retained) {
            known.coarsen(MOST_RUNS + retained);
        }
        heardOf(first, last);
    }

    void heardOf(long first, long last) {
        heard.add(first, last);
        if (heard.runs() > InstanceBar.MOST_RUNS) {
            // many gaps close at once, since each time all runs move
            heard.coarsen(InstanceBar.MOST_RUNS / 4 * 3);
        }
    }

    void bar(InstanceSet instances) {
        barred.addAll(instances);
        for (int run = 0; run < instances.runs(); run++) {
            heardOf(instances.first(run), instances.last(run));
        }
    }

    /** The instances in which the member takes no part. The caller must not change them. */
    public InstanceSet barred() {
        return barred;
    }

    /** The results of the lowest of these instances, at most so many. Its cost does not depend on the other results. */
    public SortedMap<Long, Object> lowestResults(InstanceSet wanted, int most) {
        NavigableMap<Long, Object> lowest = machine.get().liveResults(it -> wanted.contains(it, it));
        ResultStore past = machine.get().pastResults();
        int left = most;
        for (int run = 0; run < wanted.runs() && left > 0; run++) {
            for (var stored = past.between(wanted.first(run), wanted.last(run)).iterator();
                    left > 0 && stored.hasNext();
                    left--) {
                ResultStore.Stored result = stored.next();
                lowest.put(result.number(), result.value());
            }
        }
        while (lowest.size() > most) {
            lowest.pollLastEntry();
        }
        return lowest;
    }

    boolean isKnown(long instance) {
        return known.contains(instance, instance);
    }

    /**
     * Whether the member, which has no result of the instance, learns one that a peer has. The peers may decide a barred
     * instance after it was counted as lost, and a proposal is answered with that result.
     */
    boolean wants(long instance) {
        return !isKnown(instance) || givenUp.contains(instance, instance);
    }

    /** Whether a peer may still be able to tell the result of a barred instance. */
    public boolean isLearning() {
        return learning;
    }

    /** Changes when instances may have been lost without an outcome. */
    public long revision() {
        return revision;
    }

    /** The numbers in which nothing was or will be decided. */
    public InstanceSet skipped() {
        return InstanceSet.upTo(checked).without(known);
    }

    InstanceSet missing() {
        return InstanceSet.upTo(checked).complement().without(known);
    }

    /** Runs that cover the lost ones of these instances. Each run begins and ends with a lost instance. */
    public InstanceSet lostOf(InstanceSet instances) {
        InstanceSet used =
                instances.without(instances.without(known).without(doubted).without(failed));
        InstanceSet lost = InstanceSet.exact();
        for (int run = 0; run < used.runs(); run++) {
            long low = used.first(run);
            long high = used.last(run);
            long lowestLost = nextUnheld(low);
            while (lowestLost < high && isHeld(high)) {
                high = lowestOfHeldRun(lowestLost, high) - 1;
            }
            lost.add(lowestLost, high);
        }
        return lost;
    }

    /** The lowest instance from this one on that is not held. */
    private long nextUnheld(long instance) {
        long next = instance;
        while (isHeld(next)) {
            next = machine.get().pastResults().nextMissing(next + 1);
        }
        return next;
    }

    /** Where the run of archived results begins that ends at a held instance; that instance if it is not archived. */
    private long lowestOfHeldRun(long unheld, long held) {
        ResultStore past = machine.get().pastResults();
        long low = unheld;
        long high = held;
        if (past.nextArchived(held).orElse(0) == held) {
            while (high - low > 1) {
                long middle = low + (high - low) / 2;
                if (past.nextMissing(middle) > held) {
                    high = middle;
                } else {
                    low = middle;
                }
            }
        }
        return high;
    }

    private boolean isHeld(long instance) {
        MemberMachine<?> it = machine.get();
        return it.result(instance) != null
                || (it.machine(instance).isPresent() && !stalled.contains(instance, instance));
    }
}
