package dev.earshot.runtime.core;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What one instance did, round by round.
 *
 * @deprecated use {@code dev.earshot.runtime.monitor.RunRecord}, the only implementation
 */
@Deprecated(since = "0.2.0")
@NullMarked
public interface RunRecord {
    /** A closed round. */
    interface Closed {
        /** The heard-of set. */
        PidSet heardOf();

        /** Why the round closed. */
        Cause cause();
    }

    /** The output of a process. */
    interface Result {
        /** The round after which it was first seen. */
        int round();

        /** Its value. */
        Object value();
    }

    /** What one process did. */
    interface OfProcess {
        /** The rounds it closed, from round 0 on. */
        List<? extends Closed> rounds();

        /** Its field values at the start of each round it reached. */
        List<List<Object>> states();

        /** Its output, if it has one. */
        Optional<? extends Result> output();

        /** How it ended, if it did. */
        Optional<End> end();
    }

    /** The name of the algorithm's class. */
    String protocol();

    /** The algorithm's parameters. */
    Map<String, Integer> parameters();

    /** The inputs of p0, p1, … */
    List<Object> inputs();

    /** The coin tosses, those of one process in the order made. */
    List<RecordedCoins.Toss> coins();

    /** What p0, p1, … did. */
    List<? extends OfProcess> processes();

    /** The number of processes. */
    int n();

    /** The number of rounds of the process that did most. */
    int rounds();

    /** How many rounds, of all processes together, were closed for this reason. */
    long closings(Cause cause);

    /** The heard-of sets as a lock-step schedule. */
    Schedule toSchedule();
}
