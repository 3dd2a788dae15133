package dev.earshot.runtime.experiment.processes;

import dev.earshot.runtime.core.Counters;

/** How many messages were sent, and how many came after or before their rounds. */
public record Traffic(long posted, long late, long early) {
    static final Traffic NONE = new Traffic(0, 0, 0);

    /** Of these counts. */
    public static Traffic of(long posted, Counters.Counts counts) {
        return new Traffic(posted, counts.late(), counts.kept());
    }

    Traffic plus(Traffic other) {
        return new Traffic(posted + other.posted, late + other.late, early + other.early);
    }

    Traffic minus(Traffic other) {
        return new Traffic(posted - other.posted, late - other.late, early - other.early);
    }
}
