package dev.earshot.runtime.instances;

import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.wire.InstanceSet;
import java.util.function.Supplier;

/**
 * What a member knows of the instances of group 0. An instance is lost if it may have been decided, and the member has
 * no result and expects none. In doubt a number counts as lost.
 */
public final class InstanceHistory {
    /**
     * The machine keeps 4,096 gaps, and counts lower ones as used. These further ones wait until the peers have said
     * that nothing was decided there. They all fit in a frame.
     */
    private static final int MOST_RUNS = 12_288;

    /** The instances that have started here, were learned, or are lost at all peers. */
    final InstanceSet known = InstanceSet.exact();

    final InstanceSet barred = InstanceSet.exact();

    /** Lost at the peers that have answered last. */
    InstanceSet doubted = InstanceSet.exact();

    /** Undecided here, and long since left by a peer. */
    InstanceSet stalled = InstanceSet.exact();

    /** No unknown instance up to this one was or will be decided, unless it is barred. */
    long checked;

    long revision;
    final Supplier<MemberMachine<?>> machine;
    private final int retained;

    public InstanceHistory(Supplier<MemberMachine<?>> machine, int retained) {
        this.machine = machine;
        this.retained = retained;
    }

    /** Bounds the known runs, and returns their number. Those of retained results stay apart if a question fits. */
    int coarsen() {
        return known.coarsen(missing().runs() > MOST_RUNS ? MOST_RUNS : MOST_RUNS + retained)
                .runs();
    }

    public void started(int group, long first, long last) {
        if (group == 0) {
            known.add(first, last);
        }
    }

    public void bar(InstanceSet instances) {
        barred.addAll(instances);
    }

    /** Changes when instances may have been lost without an outcome. */
    public long revision() {
        return revision;
    }

    /** The numbers in which nothing was or will be decided. */
    public InstanceSet skipped() {
        return InstanceSet.upTo(checked).without(known).without(barred);
    }

    InstanceSet missing() {
        return InstanceSet.upTo(checked).complement().without(known).without(barred);
    }

    /** Runs that cover the lost ones of these instances. Each run begins and ends with a lost instance. */
    public InstanceSet lostOf(InstanceSet instances) {
        InstanceSet used =
                instances.without(instances.without(known).without(barred).without(doubted));
        InstanceSet lost = InstanceSet.exact();
        for (int run = 0; run < used.runs(); run++) {
            long low = used.first(run);
            long high = used.last(run);
            // each step passes an instance that is in memory
            while (low <= high && isHeld(low)) {
                low++;
            }
            while (low < high && isHeld(high)) {
                high--;
            }
            lost.add(low, high);
        }
        return lost;
    }

    private boolean isHeld(long instance) {
        MemberMachine<?> it = machine.get();
        return it.result(instance) != null
                || (it.machine(instance).isPresent() && !stalled.contains(instance, instance));
    }
}
