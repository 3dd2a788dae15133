package dev.earshot.runtime.monitor;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Whom each process has heard of in one round of a run, as a key that is quick to make and to find. */
@NullMarked
final class Hearing {
    private final @Nullable PidSet[] heard;
    private final int hash;

    /** @param heard by process, null for one that has stopped; somebody runs, and nobody changes the array */
    Hearing(@Nullable PidSet[] heard) {
        this.heard = heard;
        long mixed = 0;
        for (PidSet set : heard) {
            mixed = (mixed + (set == null ? 0 : set.hashCode())) * 0x9e3779b97f4a7c15L;
        }
        this.hash = Long.hashCode(mixed);
    }

    /** The round for lock-step, in which a stopped process hears what the first running one hears. */
    HeardOfSets sets() {
        int first = 0;
        while (heard[first] == null) {
            first++;
        }
        PidSet[] sets = new PidSet[heard.length];
        PidSet stopped = PidSet.empty();
        for (int p = 0; p < sets.length; p++) {
            sets[p] = Objects.requireNonNull(heard[heard[p] == null ? first : p]);
            stopped = heard[p] == null ? stopped.with(Pid.of(p)) : stopped;
        }
        return HeardOfSets.of(sets).observed(stopped);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Hearing that && Arrays.equals(heard, that.heard);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
