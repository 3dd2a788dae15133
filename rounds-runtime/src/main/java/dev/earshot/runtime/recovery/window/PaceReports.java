package dev.earshot.runtime.recovery.window;

import dev.earshot.runtime.progress.PaceReport;
import dev.earshot.runtime.progress.Timestamps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes and takes the reports of one member. Besides measuring round trips, they tell bounded members which instances
 * have begun elsewhere. The messages of an instance may not show that: in LastVoting, only the coordinator gets any at
 * first. If a member that the instance needs kept it dormant, it would time out, and cost several times as much.
 */
final class PaceReports {
    private static final Timestamps NO_TIMES = new Timestamps(Timestamps.NONE, Timestamps.NONE);

    private final RoundTrips roundTrips;
    /** For each peer that is bounded, the instances that it has not been told of yet. */
    private final Map<Integer, List<Long>> untold = new HashMap<>();

    private boolean isBounded;

    /** For a member that measures these round trips. */
    PaceReports(RoundTrips roundTrips) {
        this.roundTrips = roundTrips;
    }

    /** The bound of this member begins or ends. */
    void setBounded(boolean bounded) {
        isBounded = bounded;
    }

    /** This member has sent its first messages in the instance. */
    void begun(long number) {
        if (untold.isEmpty()) {
            return;
        }
        for (List<Long> numbers : untold.values()) {
            if (numbers.size() < PaceReport.MOST_BEGUN) {
                numbers.add(number);
            }
        }
    }

    /** What a batch that leaves now carries; null for most batches of a busy member. */
    @Nullable
    PaceReport toSend(int to, long now) {
        Timestamps timestamps = roundTrips.toSend(to, now);
        List<Long> numbers = untold.isEmpty() ? null : untold.get(to);
        if (numbers == null || numbers.isEmpty()) {
            return timestamps == null ? null : new PaceReport(timestamps, isBounded, List.of());
        }
        untold.put(to, new ArrayList<>());
        return new PaceReport(timestamps == null ? NO_TIMES : timestamps, isBounded, numbers);
    }

    /** The member handles a batch with this report, after all that was queued before it. */
    void received(int from, PaceReport report, long now) {
        roundTrips.received(from, report.timestamps(), now);
        if (report.isBounded()) {
            untold.computeIfAbsent(from, peer -> new ArrayList<>());
        } else {
            untold.remove(from);
        }
    }
}
