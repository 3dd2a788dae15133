package dev.earshot.log.clock.release060;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The time that a member gives to the next batch of one log, in milliseconds since 1970.
 *
 * <p>That is the <i>date</i>, which the clocks of a majority of the voters have reached. If the log's time is beyond the
 * date, it can neither fall nor wait. It is then <i>carried</i> on by the steady clock, a little slower, so that the date
 * gains on it.
 *
 * <p>Where the clocks leave the date open, the time takes the earlier one, so that no key ends early. It may then jump
 * forward later, so new keys are prolonged by the <i>doubt</i>: how much later the date may be.
 */
public final class LogClock {
    /** Carried time loses one part in so many. */
    private static final long SLEW = 1000;

    /** A clock that is further ahead of the log than a day is taken to be wrong. */
    private static final long MOST_DOUBT = 86_400_000;

    /** A majority of the clocks shows at least the first, and a majority at most the second. */
    private record Range(long earliest, long latest) {}

    private final Clocks clocks;
    private final Supplier<List<ConfiguredMember>> voters;
    private final Predicate<String> isReachable;
    private long applied;
    private long anchor;
    private long anchoredAt;
    private long doubt;
    private boolean hasProposed;
    private long[] readings = {};

    /** That of a log with these voters. */
    public LogClock(Clocks clocks, Supplier<List<ConfiguredMember>> voters, Predicate<String> isReachable) {
        this.clocks = clocks;
        this.voters = voters;
        this.isReachable = isReachable;
    }

    /** Whether a majority of the voters was heard. If their clocks differ, the others get a moment to speak too. */
    public boolean isKnown() {
        long now = clocks.readOwn();
        return hasMajority() && !(clocks.isSettling(now) && doubt(time(now), now) > WallClock.TOLERANCE);
    }

    /** How far the time that was last proposed may be behind the date. */
    public long doubt() {
        return doubt;
    }

    private long doubt(long time, long now) {
        long latest = range(now, true).latest();
        long behind = latest - Math.max(time, applied);
        boolean isOwn = time == clocks.own(now) && behind <= WallClock.TOLERANCE;
        return isOwn || behind < 0 ? 0 : behind;
    }

    private boolean hasMajority() {
        List<ConfiguredMember> all = voters.get();
        int heard = 0;
        for (ConfiguredMember voter : all) {
            heard += counts(voter.name()) ? 1 : 0;
        }
        return 2 * heard > all.size();
    }

    private boolean counts(String voter) {
        return clocks.isSelf(voter) || (clocks.hasHeard(voter) && isReachable.test(voter));
    }

    /** The log has this time after the batch. It is carried on from there, unless this member carried it there. */
    public void applied(LogBatch batch, long time) {
        applied = time;
        if (batch.time() != 0 && !(hasProposed && clocks.isSelf(batch.proposer()))) {
            restored(time);
        }
    }

    /** The log has this time after a snapshot. */
    public void restored(long time) {
        applied = time;
        anchor = time;
        anchoredAt = clocks.steady();
    }

    /** The time for a batch that this member proposes. */
    public long propose() {
        long now = clocks.readOwn();
        long time = time(now);
        if (time != carried(now)) {
            anchor = time;
            anchoredAt = now;
        }
        hasProposed = true;
        long behind = doubt(time, now);
        doubt = behind > MOST_DOUBT ? 0 : behind;
        return time;
    }

    /** The time that a batch would get now. */
    public long millis() {
        return time(clocks.readOwn());
    }

    /** How far the log's time is ahead of the date; 0 if late frames could explain it. */
    public long skew() {
        long now = clocks.readOwn();
        long skew = hasMajority() ? time(now) - date(range(now, false), now, true) : 0;
        return skew > Clocks.FAR ? skew : 0;
    }

    private long time(long now) {
        long carried = carried(now);
        if (!hasMajority()) {
            return carried;
        }
        Range range = range(now, false);
        long date = date(range, now, !hasProposed);
        // late frames make the other clocks seem behind
        long limit = Math.max(range.latest(), Math.min(clocks.own(now), range.latest() + Clocks.FAR));
        // a steady clock that is fast must not take the log beyond the clocks
        long continued = applied > limit + 2 * WallClock.TOLERANCE ? carried : Math.min(carried, limit);
        return continued > date + WallClock.TOLERANCE ? continued : date;
    }

    private long carried(long now) {
        long elapsed = now - anchoredAt;
        return anchor + elapsed - elapsed / SLEW;
    }

    /** With a voter down, two clocks may disagree. The later one counts only if the log refutes the earlier. */
    private long date(Range range, long now, boolean mayBeLatest) {
        long behind = carried(now) - range.earliest();
        boolean isRefuted = behind > Clocks.FAR && behind > range.latest() - carried(now);
        long date = mayBeLatest && isRefuted ? range.latest() : range.earliest();
        return Math.abs(clocks.own(now) - date) <= WallClock.TOLERANCE ? clocks.own(now) : date;
    }

    /** A voter that is down counts as it was last heard, which settles which of two other clocks is wrong. */
    private Range range(long now, boolean atMost) {
        List<ConfiguredMember> all = voters.get();
        readings = readings.length < all.size() ? new long[all.size()] : readings;
        int count = 0;
        for (ConfiguredMember voter : all) {
            long reading = clocks.hasHeard(voter.name()) ? clocks.of(voter.name(), now, atMost) : Clocks.UNTOLD;
            if (reading != Clocks.UNTOLD) {
                readings[count++] = reading;
            }
        }
        if (count == 0) {
            return new Range(clocks.own(now), clocks.own(now));
        }
        Arrays.sort(readings, 0, count);
        int majority = Math.min(count, all.size() / 2 + 1);
        return new Range(readings[count - majority], readings[majority - 1]);
    }
}
