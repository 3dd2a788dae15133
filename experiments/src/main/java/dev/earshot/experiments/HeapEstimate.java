package dev.earshot.experiments;

import dev.earshot.runtime.monitor.CheckedCuts;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Lower bounds on the heap that a setting takes, by which one that cannot start is refused. */
@NullMarked
enum HeapEstimate {
    /** The runs of an experiment, which are all queued at its start. */
    RUNS("runs", 100),
    /** The instances that are undecided at one time, counted once for each process. */
    OPEN_INSTANCES("open instances, counted at each process,", 1000),
    /** The ordered pairs of processes. */
    LINKS("links between processes", 32),
    /** The faults and repairs that are drawn at one time. */
    INCIDENTS("faults and repairs in a run", 100);

    private final String noun;
    private final int bytesEach;

    HeapEstimate(String noun, int bytesEach) {
        this.noun = noun;
        this.bytesEach = bytesEach;
    }

    /**
     * Checks that the heap of this JVM has room for so many, beside the checked cuts of a study.
     *
     * @throws IllegalArgumentException if it has not
     */
    void require(double count) {
        long heap = Runtime.getRuntime().maxMemory();
        long room = heap - CheckedCuts.MOST_BYTES;
        if (count > room / (double) bytesEach) {
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "%.0f %s are too many: the limit is %d with this heap of %d MB, which EARSHOT_JAVA_OPTS=-Xmx… sets",
                    count,
                    noun,
                    room / bytesEach,
                    heap / 1_000_000));
        }
    }
}
