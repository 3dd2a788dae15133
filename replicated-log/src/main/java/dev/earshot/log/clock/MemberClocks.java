package dev.earshot.log.clock;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The wall clocks of a host and of the other members, as they stood at one moment. All times are milliseconds.
 *
 * <p>A frame may be late by any time, so only the answer to an <i>echo</i> is a reading: it was taken after the echo left
 * and before the answer came. The host asks in <i>rounds</i>. A clock counts in a round if one reading came shortly
 * before the round began, and another was asked for in it. Its {@link Span} covers both.
 *
 * <p>Invariant: a clock that was right when the round began has a span that holds the date, unless it was wrong at both
 * readings. So the spans of a round may be compared, whereas readings of different times could all be wrong in turn.
 */
public final class MemberClocks {

    /** A clock that differs by more than this is reported. */
    static final long FAR = 5000;

    /** The least length of a round, so that a briefer jump shows in only one of two readings. */
    private static final long SETTLING = 2000;

    /** A clock shows at least {@code OwnClock.least() + low}, and at most {@code OwnClock.most() + high}. */
    record Span(long low, long high) {}

    private record Reading(long round, long askedAt, Span span) {}

    private static final class Peer {
        @Nullable
        Reading beforeRound;

        @Nullable
        Reading last;

        boolean isReported;
    }

    final OwnClock own;

    private final RoundTripTimes roundTrips = new RoundTripTimes();
    private final String name;
    private final Consumer<String> notices;
    private final long roundLength;
    private final String echoPrefix;
    private final Map<String, Peer> peers = new HashMap<>();

    private long round;
    private long roundBeganAt;
    private Span ownSpan;

    /** Whether a member needs the next round for its second reading. */
    private boolean hasNewcomer;

    /** The first round since the start or the last pause. */
    private long firstRound;

    private long settlingSince;
    private long unsettledJump;
    private long changes;

    /** Those of a host that calls {@link #readOwn} several times in each timeout, which is in nanoseconds. */
    public MemberClocks(
            String name, long boot, LongSupplier nanos, LongSupplier millis, Consumer<String> notices, long timeout) {
        this.name = name;
        this.notices = notices;
        long timeoutMillis = timeout / 1_000_000;
        roundLength = Math.max(SETTLING, 2 * timeoutMillis);
        echoPrefix = "#" + Long.toHexString(boot) + "@";
        own = new OwnClock(nanos, millis, timeoutMillis + FAR);
        ownSpan = new Span(own.wall(), own.wall());
    }

    /** Reads this member's clocks. After a pause, no earlier reading of another member counts. */
    public void readOwn() {
        if (!own.read()) {
            return;
        }
        peers.values().forEach(peer -> peer.last = null);
        beginRound();
        firstRound = round;
        // a clock that keeps jumping must not make the log wait for ever
        if (own.least() - settlingSince > 2 * SETTLING) {
            settlingSince = own.least();
            unsettledJump = own.jump();
        }
    }

    /** Whether the next round is due. The logs take what they need of this one first. */
    public boolean isRoundOver() {
        return hasNewcomer || own.most() - roundBeganAt >= roundLength;
    }

    /** Begins the next round. */
    public void nextRound() {
        readOwn();
        beginRound();
    }

    private void beginRound() {
        round++;
        changes++;
        hasNewcomer = false;
        roundBeganAt = own.most();
        ownSpan = new Span(own.wall() - own.least(), own.wall() - own.most());
        for (Peer peer : peers.values()) {
            boolean isRecent = peer.last != null && own.most() - peer.last.askedAt() <= 2 * roundLength;
            peer.beforeRound = isRecent ? peer.last : null;
        }
    }

    /** The number of the present round, from 0. */
    public long round() {
        return round;
    }

    /** Whether the member has yet to answer in this round. */
    public boolean wantsEcho(String member) {
        Peer peer = peers.get(member);
        return peer == null || peer.last == null || peer.last.round() != round;
    }

    /** The name of the log in an echo that leaves now. */
    public String echo() {
        readOwn();
        return echoPrefix + round + "@" + own.most();
    }

    /** A frame with this wall clock says that the member has no such log. Returns whether that is a reading. */
    public boolean answered(String member, String log, long wall) {
        int split = log.indexOf('@', echoPrefix.length());
        if (split < 0 || !log.startsWith(echoPrefix)) {
            return false;
        }
        try {
            long askedIn = Long.parseLong(log, echoPrefix.length(), split, 10);
            return take(member, askedIn, Long.parseLong(log, split + 1, log.length(), 10), wall);
        } catch (NumberFormatException notAnEcho) {
            return false;
        }
    }

    private boolean take(String member, long askedIn, long askedAt, long wall) {
        readOwn();
        Peer peer = peers.computeIfAbsent(member, it -> new Peer());
        long oldestRound = peer.last == null ? firstRound : peer.last.round();
        if (askedIn < oldestRound || own.most() - askedAt > roundLength) {
            return false;
        }
        roundTrips.add(member, own.most() - askedAt);
        peer.last = new Reading(askedIn, askedAt, new Span(wall - own.least(), wall - askedAt));
        hasNewcomer |= peer.beforeRound == null;
        changes++;
        report(member, peer);
        return true;
    }

    /** How long the echoes have taken. */
    public RoundTripTimes roundTrips() {
        return roundTrips;
    }

    /** The member's clock in this round, or null if it does not count. */
    @Nullable
    Span span(String member) {
        if (isSelf(member)) {
            return new Span(ownSpan.low() - (isSettling() ? unsettledJump : 0), ownSpan.high());
        }
        Peer peer = peers.get(member);
        if (peer == null || peer.beforeRound == null || peer.last == null || peer.last.round() != round) {
            return null;
        }
        Span first = peer.beforeRound.span();
        Span second = peer.last.span();
        return new Span(Math.min(first.low(), second.low()), Math.max(first.high(), second.high()));
    }

    /** Whether the start or a pause is so recent that more clocks may yet be heard, or this one may jump back. */
    boolean isSettling() {
        return own.least() - settlingSince < SETTLING;
    }

    boolean isSelf(String member) {
        return member.equals(name);
    }

    /** Changes with each pause. */
    long firstRound() {
        return firstRound;
    }

    /** Changes whenever a span does. */
    long version() {
        return 2 * changes + (isSettling() ? 0 : 1);
    }

    private void report(String member, Peer peer) {
        Span span = span(member);
        if (span == null) {
            return;
        }
        long ahead = own.least() + span.low() - own.wall();
        long behind = own.wall() - own.most() - span.high();
        long distance = Math.max(ahead, behind);
        boolean differs = distance > (peer.isReported ? FAR / 2 : FAR);
        if (differs != peer.isReported) {
            peer.isReported = differs;
            notices.accept("the clock of " + member
                    + (differs
                            ? " is " + (distance + 500) / 1000 + (ahead > 0 ? " s ahead of" : " s behind") + " that of "
                                    + name + "; set the one that is wrong"
                            : " agrees with that of " + name + " again"));
        }
    }
}
