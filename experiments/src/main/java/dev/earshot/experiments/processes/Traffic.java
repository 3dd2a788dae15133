package dev.earshot.experiments.processes;

import dev.earshot.runtime.core.Counters;
import dev.earshot.runtime.model.MessageMeter;

/** How many messages were sent, how many of them were signals and notices, and how many came after or before their rounds. */
public record Traffic(long posted, long signals, long notices, long late, long early) {
    public static final Traffic NONE = new Traffic(0, 0, 0, 0, 0);

    /** Of these counts. */
    public static Traffic of(MessageMeter meter, Counters.Counts counts) {
        long signals = meter.sent(MessageMeter.Purpose.SIGNAL);
        long notices = meter.sent(MessageMeter.Purpose.NOTICE);
        return new Traffic(
                meter.sent(MessageMeter.Purpose.ALGORITHM) + signals + notices,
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
