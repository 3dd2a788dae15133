package dev.earshot.log.clock;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The time that a member gives to the next batch of one log, in milliseconds since 1970.
 *
 * <p>That is the earliest date that the {@link DateBounds} allow. New keys are prolonged by the <i>doubt</i>, which reaches
 * to the latest one. If the log's time is beyond the earliest date already, it can neither fall nor wait. It is then
 * <i>carried</i> on, a little slower than real time.
 *
 * <p>Invariant, within the {@link #TOLERANCE}: the time gains on real time only by rising to a date that has come, and a
 * key's life is counted from a date that is not earlier than its request. So no key ends early.
 */
public final class LogClock {
    /** This member's own clock stands for a date that is so close, which keeps the delay of frames out of the time. */
    private static final long TOLERANCE = 250;

    /** Carried time loses one part in so many, so that a monotonic clock that is fast does not make it gain. */
    private static final long SLEW = DateBounds.DRIFT;

    /** A clock that is further beyond the log's time prolongs no key, unless the earliest date is still further behind. */
    private static final long MOST_DOUBT = 86_400_000;

    private final MemberClocks clocks;
    private final OwnClock own;
    private final Supplier<List<ConfiguredMember>> voters;
    private List<ConfiguredMember> seats = List.of();
    private DateBounds date;
    private long applied;
    private long anchor;
    private long anchoredAt;
    private long doubt;
    private boolean hasProposed;

    /** That of a log with these voters. */
    public LogClock(MemberClocks clocks, Supplier<List<ConfiguredMember>> voters) {
        this.clocks = clocks;
        this.voters = voters;
        own = clocks.own;
        date = new DateBounds(clocks, Set.of());
    }

    /** Takes in the present round of the clocks. */
    public void update() {
        followVoters();
        date.update();
    }

    /** Bounds from other voters are forgotten, since a majority of those may have gone wrong after they were replaced. */
    @SuppressWarnings("ReferenceEquality") // the list is the same object until the configuration changes
    private void followVoters() {
        if (voters.get() != seats) {
            seats = voters.get();
            Set<String> names = seats.stream().map(ConfiguredMember::name).collect(Collectors.toSet());
            date = names.equals(date.voters) ? date : new DateBounds(clocks, names);
        }
    }

    /** Reads the clocks, and says whether a batch can get a time. If they differ, more get a moment to be heard. */
    public boolean isKnown() {
        read();
        return date.exist() && (date.isSettled() || doubt(time(), date.latest()) <= TOLERANCE);
    }

    private void read() {
        clocks.readOwn();
        update();
    }

    /** The time for a batch, right after {@link #isKnown} has said yes. It does not read the clocks again. */
    public long propose() {
        long time = time();
        if (time != carried()) {
            anchor = time;
            anchoredAt = own.least();
        }
        hasProposed = true;
        long limit = Math.max(time, applied) + Math.max(MOST_DOUBT, time - date.earliest());
        doubt = doubt(time, date.latestUpTo(limit));
        return time;
    }

    /** How far the time that was last proposed may be behind the date. */
    public long doubt() {
        return doubt;
    }

    private long doubt(long time, long latest) {
        long behind = latest - Math.max(time, applied);
        boolean isOwn = time == own.wall() && behind <= TOLERANCE;
        return isOwn || behind < 0 ? 0 : behind;
    }

    /** The log has this time after the batch. It is carried on from there, unless this member carried it there. */
    public void applied(LogBatch batch, long time) {
        applied = time;
        followVoters();
        if (batch.time() != 0 && !(hasProposed && clocks.isSelf(batch.proposer()))) {
            carryFrom(time);
        }
    }

    /** The log has this time after a snapshot, which may have skipped changes of the voters. */
    public void restored(long time) {
        applied = time;
        carryFrom(time);
        date = new DateBounds(clocks, date.voters);
    }

    private void carryFrom(long time) {
        clocks.readOwn();
        anchor = time;
        anchoredAt = own.least();
    }

    /** The time that a batch would get now. */
    public long millis() {
        read();
        return date.exist() ? time() : carried();
    }

    /** How far the log's time is ahead of the date; 0 if that is little, or not known. */
    public long skew() {
        read();
        return date.exist() && time() - date.latest() > MemberClocks.FAR ? time() - earliest() : 0;
    }

    private long time() {
        // a monotonic clock that is fast must not take the log beyond the date
        boolean isAhead = applied > date.latest() + 2 * TOLERANCE;
        long continued = isAhead ? carried() : Math.min(carried(), date.latest());
        return continued > earliest() + TOLERANCE ? continued : earliest();
    }

    private long earliest() {
        return Math.abs(own.wall() - date.earliest()) <= TOLERANCE ? own.wall() : date.earliest();
    }

    private long carried() {
        long elapsed = own.least() - anchoredAt;
        return anchor + elapsed - elapsed / SLEW;
    }
}
