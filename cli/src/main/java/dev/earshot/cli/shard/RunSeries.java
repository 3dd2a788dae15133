package dev.earshot.cli.shard;

import java.util.List;
import java.util.concurrent.CancellationException;

/**
 * Runs that are numbered from 0 and summed in that order, up to the first one that fails. A run fails if a claim is
 * false in it, or it throws.
 */
public interface RunSeries {
    /**
     * The figures of consecutive runs, none of which failed.
     *
     * @param beforeFailure whether the run after them fails
     */
    record Stretch(int runs, List<String> figures, boolean beforeFailure) {
        /** Copies the list. */
        public Stretch {
            figures = List.copyOf(figures);
        }
    }

    /** How many runs there are. */
    int size();

    /**
     * Makes some runs from the first on, all before the end, without adding them to the sum. Where the stretch ends
     * depends only on the arguments, so that a shard that was interrupted writes the same file.
     *
     * @throws CancellationException if the process is told to end
     */
    Stretch make(int first, int end);

    /** Adds a stretch to the sum; false if its first run was repeated and came out differently. */
    boolean add(int first, int runs, ShardRecord figures);

    /** Makes one run again and adds all of it to the sum; whether a claim was false. It throws what the run throws. */
    boolean repeat(int run);
}
