package dev.earshot.runtime.recovery.window;

import dev.earshot.runtime.recovery.window.RoundTrips.RoundTrip;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * How many instances a member runs at once while it recovers: enough to keep the group busy, and too few for long
 * queues. Slow links, lost messages and dead coordinators make no queue, so they get as many places as they need.
 *
 * <p>The aim is a {@linkplain RoundTrips measured} queue of three first timeouts. Each decision changes the number, so
 * that it is multiplied by a factor in the time that an instance takes. Above the aim, that is the ratio of the aimed
 * round trip to the measured one (D. Wei et al., "FAST TCP", IEEE/ACM Transactions on Networking 14(6), 2006). Below
 * it, the factor is the higher the shorter the queue is. With an aim of 300 ms, a queue of 25 ms triples the number,
 * and one of 600 ms halves it. If the backlog grows meanwhile, a {@link GrowthTrial} tests whether the queue is real.
 */
final class WindowSize {
    /** The number after an outage. */
    static final int FEWEST = 2;

    private static final int MOST = 1 << 24;

    /** The aim, in first timeouts. */
    private static final int AIM = 3;

    /** The aim is at most this part of the largest timeout, and fast growth ends at this part of the aim. */
    private static final int PART = 4;

    /** A shorter queue cannot be told from the pauses of a machine. */
    private static final long LEAST_AIM_NANOS = 20_000_000;

    /** The highest factor on a fast network, and on any. */
    private static final int FAST_FACTOR = 4;

    private static final int HIGHEST_FACTOR = 16;

    /** One instance lowers {@link #stay} by at most this part. */
    private static final int DECAY = 8;

    /** A queue of this many first timeouts need not grow to count. */
    private static final int VERY_LONG = 20;

    /** The lags of members, in first timeouts. The second is twice the default's largest timeout. */
    private static final int FAR_BEHIND = 10;

    private static final int BURIED = 40;

    /** However short the first timeout is, a policy may back off far enough for a shorter lag than this. */
    private static final long LEAST_BURIED_NANOS = 1_000_000_000;

    /** The backlog is compared with that of this many first timeouts before. */
    private static final int REVIEW = 100;

    /** By how much the queue of a member exceeds those of a majority. */
    enum Lag {
        NONE,
        /** It handles an instance long after the others have decided it. */
        FAR_BEHIND,
        /** No round can wait for it, and slowing down for it has made the backlog grow. */
        BURIED
    }

    private final RoundTrips roundTrips;
    private final GrowthTrial trial;
    private double places = MOST;
    private long firstTimeout = Long.MAX_VALUE;
    private long largestTimeout = Long.MAX_VALUE;
    /** A queue up to this long may be a burst of instances that time out together. */
    private long burst;
    /** For how long recent instances have had their places. */
    private long stay;
    /** The last cut shows in the round trips from this time on. */
    private long cutUntil = Long.MIN_VALUE;
    /** The shortest queue that slow instances have seen, since one has seen none. */
    private long shortestQueue = Long.MAX_VALUE;

    /** Whether queues have exceeded the aim under this bound. The number then at most doubles. */
    private boolean hasSeenLimit;

    /** Whether the queues of members that instances do without count too. */
    private boolean sparesLaggards = true;

    private long reviewAt;
    /** How many instances have been decided since the last review. */
    private long decisions;
    /** How many of those had a place, and were told their result. */
    private long caughtUp;
    /** Whether a timer has come late since the last review, which shows that this member has a queue. */
    private boolean wasLate;
    /** -1 before the first review. */
    private int backlogAtReview = -1;

    private int leastBacklog;

    /** It begins without a bound. */
    WindowSize(RoundTrips roundTrips) {
        this.roundTrips = roundTrips;
        this.trial = new GrowthTrial(roundTrips);
    }

    /** The current number. */
    int places() {
        return (int) places;
    }

    /** An instance has had this first timeout; 0 if none. The least one counts, since a load stretches them. */
    void noteFirstTimeout(long nanos) {
        firstTimeout = nanos > 0 ? Math.min(firstTimeout, nanos) : firstTimeout;
    }

    /** Whether members that instances do without may slow them down, so that they are not buried. */
    boolean sparesLaggards() {
        return sparesLaggards;
    }

    /** The least first timeout so far. */
    long firstTimeout() {
        return firstTimeout;
    }

    /**
     * Recent instances have waited this long for a timeout, on average. They then come in bursts, and the group would
     * be idle between those unless they may queue for half of that time.
     */
    void noteTimeoutWait(long nanos) {
        burst = nanos / 2;
    }

    /** The policy backs off at least to this timeout. */
    void noteLargestTimeout(long nanos) {
        largestTimeout = nanos;
    }

    private Optional<RoundTrip> roundTrip(long instanceNanos, long now) {
        // instances that wait for a laggard take long, so their time alone does not show who is needed
        long longestQueue = sparesLaggards
                ? Long.MAX_VALUE
                : Math.min(2 * instanceNanos, Math.max(largestTimeout, roundTrips.queueOfMajority(instanceNanos, now)));
        return roundTrips.mostQueued(instanceNanos, longestQueue, now);
    }

    /** On a slow network, delays vary by more than a short queue takes. */
    private static long atLeastNoticeable(long queue, RoundTrip trip) {
        return Math.max(queue, Math.max(LEAST_AIM_NANOS, trip.least() / 2));
    }

    private long aim(RoundTrip trip) {
        return atLeastNoticeable(Math.max(burst, Math.min(AIM * firstTimeout, largestTimeout / PART)), trip);
    }

    private double factor(RoundTrip trip) {
        double aim = aim(trip);
        if (trip.standing() > aim) {
            return (trip.least() + aim) / (trip.least() + trip.standing());
        }
        double slow = 2 - trip.standing() / aim;
        if (hasSeenLimit) {
            return slow;
        }
        // a high factor can overshoot, and is needed only where round trips are long
        double highest = Math.min(HIGHEST_FACTOR, FAST_FACTOR * Math.max(1, (double) trip.least() / firstTimeout));
        return Math.max(slow, Math.min(highest, aim / PART / trip.rise()));
    }

    /**
     * Whether messages queue for a first timeout or longer, and for longer than they did. A queue that has appeared at
     * once and stays as it is may as well be a longer delay, unless it is very long.
     *
     * @param instanceNanos how long the instance has taken that gives reason to ask
     */
    boolean hasGrowingQueue(long instanceNanos, long now) {
        RoundTrip trip = roundTrip(instanceNanos, now).orElse(null);
        if (trip == null || trip.standing() <= atLeastNoticeable(firstTimeout, trip)) {
            shortestQueue = Long.MAX_VALUE;
            return false;
        }
        shortestQueue = Math.min(shortestQueue, trip.standing());
        return trip.standing() - shortestQueue > Math.max(firstTimeout, shortestQueue / PART)
                || trip.longest() - trip.least() > VERY_LONG * firstTimeout;
    }

    /** Whether any member has a queue that could make a first timeout run out. The next bound would spare a laggard anew. */
    boolean isOverloaded(long now) {
        return roundTrips
                .mostQueued(stay, Long.MAX_VALUE, now)
                .filter(it -> it.standing() > atLeastNoticeable(firstTimeout / PART, it))
                .isPresent();
    }

    /** How far that member is behind, as measured lately. */
    Lag lagOf(int member, long now) {
        if (firstTimeout > Long.MAX_VALUE / BURIED || !roundTrips.isBehind(member, FAR_BEHIND * firstTimeout, now)) {
            return Lag.NONE;
        }
        long buried = Math.max(LEAST_BURIED_NANOS, BURIED * firstTimeout);
        return !sparesLaggards && roundTrips.isBehind(member, buried, now) ? Lag.BURIED : Lag.FAR_BEHIND;
    }

    /** How long a round may have to wait for messages that are not lost, in an instance that has taken this long. */
    long expectedWait(long instanceNanos, long now) {
        return roundTrip(Math.max(stay, instanceNanos), now)
                .map(it -> 2 * it.longest())
                .orElse(0L);
    }

    /**
     * An outage begins.
     *
     * @param running how many instances ran when the last one was decided; they keep their places if nothing queued
     */
    void outageBegins(int running, long now) {
        places = Math.max(FEWEST, Math.min(places, running));
        if (!hadQueue(now)) {
            roundTrips.outageBegins();
        }
        outageLasts(now);
    }

    private boolean hadQueue(long now) {
        return roundTrips
                .mostQueued(Long.MAX_VALUE / 2, Long.MAX_VALUE, now)
                .filter(it -> it.standing() > atLeastNoticeable(firstTimeout / PART, it))
                .isPresent();
    }

    /** Still nothing is decided. */
    void outageLasts(long now) {
        places = hadQueue(now) ? FEWEST : places;
        trial.reset();
        backlogAtReview = -1;
    }

    /**
     * An instance has taken too long. If queues are twice the aim, the number is cut, at most once in a round trip.
     * Without a bound, they must also grow.
     *
     * @param running how many instances make those queues
     * @return whether the number was cut
     */
    boolean cutIfQueued(int running, long instanceNanos, long now) {
        if (places == MOST && !hasGrowingQueue(instanceNanos, now)) {
            return false;
        }
        RoundTrip trip = now < cutUntil ? null : roundTrip(instanceNanos, now).orElse(null);
        if (trip == null || trip.standing() <= 2 * aim(trip)) {
            return false;
        }
        places = Math.max(FEWEST, Math.min(places, running * factor(trip)));
        hasSeenLimit = true;
        cutUntil = now + trip.longest();
        return true;
    }

    /** An instance has timed out, or there is a bound. */
    void watch(long now) {
        roundTrips.watch(now);
    }

    /** An instance with a place has waited a whole timeout for earlier ones, or for its place at other members. */
    void waitedInVain() {
        places = Math.max(FEWEST, places - 1);
    }

    /** Another member runs more instances, and messages do not queue. */
    void addPlace() {
        places++;
    }

    /** Whether no member that counts has a queue that could make a first timeout run out. */
    boolean isIdle(long now) {
        return roundTrip(stay, now)
                .filter(it -> it.standing() > atLeastNoticeable(firstTimeout / PART, it))
                .isEmpty();
    }

    /**
     * The timer of a slow instance is handled late. A member that has started into its own backlog has never seen a
     * round trip without it, so this cuts the number too.
     *
     * @return whether the number was cut
     */
    boolean cutIfLate(int running, long lateNanos) {
        if (lateNanos <= Math.max(burst, Math.max(LEAST_AIM_NANOS, AIM * firstTimeout))) {
            return false;
        }
        places = Math.max(FEWEST, running * ((double) firstTimeout / lateNanos));
        hasSeenLimit = true;
        return true;
    }

    /** The bound ends. */
    void lift() {
        places = MOST;
        hasSeenLimit = false;
        shortestQueue = Long.MAX_VALUE;
        sparesLaggards = true;
        trial.reset();
        backlogAtReview = -1;
    }

    /** An instance has had its place for so long, and has its result. */
    void stayed(long nanos) {
        stay = Math.max(nanos, stay - stay / DECAY);
    }

    /** A timer is handled this long after its time. */
    void noteLateness(long nanos) {
        wasLate |= nanos > firstTimeout;
    }

    /** An instance with a place has been told its result. */
    void caughtUp() {
        caughtUp++;
    }

    /**
     * An instance is decided, while others wait for a place.
     *
     * @param placesThen the number when the instance began; the round trips say nothing yet about a higher one
     * @param isOutrun whether other members run more instances. Only those lower their numbers, so that all agree
     * @param running gives the number of instances that this member or another has begun
     * @param backlog how many instances wait
     */
    void decided(int placesThen, boolean isOutrun, IntSupplier running, int backlog, long now) {
        hasSeenLimit &= !trial.stands(places(), () -> isHeldBack(now), now);
        review(running, backlog, now);
        Optional<RoundTrip> trip = roundTrip(stay, now);
        // members of earlier releases echo nothing
        double factor = trip.map(this::factor).orElse(2.0);
        hasSeenLimit |= factor < 1;
        if (factor >= 1) {
            places = Math.max(places, Math.min(MOST, Math.min(places + factor - 1, placesThen * factor)));
        } else if (!isOutrun) {
            places = Math.max(FEWEST, places + factor - 1);
        }
    }

    private boolean isHeldBack(long now) {
        return roundTrip(stay, now).filter(it -> it.standing() > aim(it) / PART).isPresent();
    }

    /** If the backlog grows under a bound, or hardly shrinks, the bound must show that it is needed. */
    private void review(IntSupplier running, int backlog, long now) {
        decisions++;
        if (backlogAtReview < 0) {
            leastBacklog = backlog;
        } else if (now < reviewAt) {
            if (reviewAt - now > REVIEW * firstTimeout / 2) {
                roundTrips.forgetRecent();
            }
            return;
        } else {
            // a member that is slower than the load must not hold the others to its rate for ever
            sparesLaggards &= backlog <= backlogAtReview + backlogAtReview / 8;
            leastBacklog = Math.min(leastBacklog, backlog);
            // a real queue that is doubled costs capacity, so the backlog must have grown by a period's decisions
            boolean hasGrown = backlog - leastBacklog > decisions;
            // what others have decided makes no backlog grow, but they do not keep its results for ever
            boolean catchesUpSlowly = places() == FEWEST && !wasLate && caughtUp > 0 && backlog > 2 * caughtUp;
            if ((hasGrown || catchesUpSlowly) && isHeldBack(now) && trial.isDue(REVIEW * firstTimeout, now)) {
                int doubled = hasGrown ? Math.max(places(), running.getAsInt()) : places();
                trial.begin(doubled, largestTimeout, () -> isHeldBack(now));
            }
        }
        roundTrips.forgetRecent();
        decisions = 0;
        caughtUp = 0;
        wasLate = false;
        backlogAtReview = backlog;
        reviewAt = now + REVIEW * firstTimeout;
    }
}
