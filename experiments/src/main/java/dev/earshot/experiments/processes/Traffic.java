package dev.earshot.experiments.processes;

import dev.earshot.runtime.core.Counters;
import dev.earshot.runtime.model.Meter;

/** How many messages were sent, how many of them were signals and notices, and how many came after or before their rounds. */
public record Traffic(long posted, long signals, long notices, long late, long early) {
    static final Traffic NONE = new Traffic(0, 0, 0, 0, 0);

    /** Of these counts. */
    public static Traffic of(Meter meter, Counters.Counts counts) {
        long signals = meter.sent(Meter.Purpose.SIGNAL);
        long notices = meter.sent(Meter.Purpose.NOTICE);
        return new Traffic(
                meter.sent(Meter.Purpose.ALGORITHM) + signals + notices,
                signals,
                notices,
                counts.late(),
                counts.kept());
    }

    Traffic plus(Traffic it) {
        return new Traffic(
                posted + it.posted, signals + it.signals, notices + it.notices, late + it.late, early + it.early);
    }

    Traffic minus(Traffic it) {
        return plus(new Traffic(-it.posted, -it.signals, -it.notices, -it.late, -it.early));
    }
}
