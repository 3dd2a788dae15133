package dev.earshot.log.replica;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.message.LogMessage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this member drives slots. Safety does not depend on it: the leader changes only through a decided
 * {@link Part.Takeover}. A member that misses the leader tries for that only when a majority misses it too, so one that
 * was paused or is cut off disturbs nobody.
 */
final class LeaderElection {
    /** Two timeouts. Ticks are counted, so that a pause of this member does not count against the leader. */
    private static final int MOST_TICKS_BEHIND = 16;

    private record Canvass(long at, Set<String> supporters) {}

    private final ReplicaHost host;
    private final ReplicatedState state;
    private final ReplicaPeers peers;

    /** The open canvasses by their nonces. On a long link, several more begin before one is answered. */
    private final Map<Long, Canvass> canvasses = new HashMap<>();

    /** The driver at the last tick, and for how many ticks it has been more than a window behind this member. */
    private @Nullable ConfiguredMember watched;

    private int ticksBehind;

    /** The driver that the present attempt is to replace. */
    private @Nullable ConfiguredMember missed;

    /** The candidates that this member has supported since it last had a leader. */
    private final Set<String> supported = new HashSet<>();

    private long canvassAt;
    private boolean hasWon;
    private long wonUntil;

    LeaderElection(ReplicaHost host, ReplicatedState state, ReplicaPeers peers) {
        this.host = host;
        this.state = state;
        this.peers = peers;
    }

    boolean isSelf(ConfiguredMember seat) {
        return seat.disk() == host.disk && seat.name().equals(host.name);
    }

    /** Whether this member reaches a majority of the voters of the first open slot. */
    boolean isQuorate() {
        Membership.ConfigPeriod era = state.membership.head();
        int reached = 0;
        for (ConfiguredMember seat : era.voters()) {
            reached += isSelf(seat) || isReached(seat) ? 1 : 0;
        }
        return reached >= era.majority();
    }

    private boolean isReached(ConfiguredMember seat) {
        if (seat.name().equals(host.name)) {
            return false;
        }
        ReplicaPeer peer = peers.get(seat.name());
        return peer.contact.reachable && peer.holds(seat);
    }

    boolean isUp(ConfiguredMember seat) {
        return isSelf(seat) || (isReached(seat) && !peers.get(seat.name()).absent);
    }

    /** Whether the member in this seat can do a leader's work, as far as this one knows. */
    boolean isAble(ConfiguredMember seat) {
        if (isSelf(seat)) {
            return isQuorate();
        }
        boolean lags = ticksBehind > MOST_TICKS_BEHIND && seat.equals(watched);
        return isUp(seat) && peers.get(seat.name()).quorate && !lags;
    }

    /** Only a member that was given the leadership can be so far behind, and it may not even know that it leads. */
    private void watch(ConfiguredMember driver) {
        long commit = driver.name().equals(host.name) ? state.slot : peers.get(driver.name()).commit;
        boolean isBehind = commit >= 0 && commit < state.slot - LogLimits.WINDOW;
        ticksBehind = isBehind && driver.equals(watched) ? ticksBehind + 1 : 0;
        watched = driver;
    }

    /** Whether this member is to drive the open slots, as the leader or as a candidate. */
    boolean drives() {
        return (isSelf(state.membership.driver()) || isCandidate()) && isQuorate();
    }

    /** Whether a majority has recently supported this member against the present leader. */
    boolean isCandidate() {
        hasWon &= host.now() - wonUntil < 0 && state.membership.driver().equals(missed);
        return hasWon;
    }

    /** Canvasses if that is due, and says whether the leader is missed. */
    boolean tick() {
        ConfiguredMember driver = state.membership.driver();
        watch(driver);
        int rank = state.membership.head().process(host.name, host.disk);
        if (rank < 0 || isSelf(driver) || isAble(driver)) {
            missed = null;
            supported.clear();
            canvasses.clear();
            return false;
        }
        if (!driver.equals(missed)) {
            missed = driver;
            hasWon = false;
            canvasses.clear();
            // in turn, so that candidates seldom meet
            canvassAt = later(canvassAt, host.now() + Math.min(Math.max(rank - 1, 0), 3) * 2L * host.settings.retry());
        }
        if (host.now() - canvassAt >= 0 && isQuorate()) {
            long nonce = host.ports.random() | 1;
            Set<String> supporters = new HashSet<>(List.of(host.name));
            canvasses.values().removeIf(it -> host.now() - it.at() > host.settings.longestAnswer());
            canvasses.put(nonce, new Canvass(host.now(), supporters));
            peers.broadcast(new LogMessage.PreVote(nonce));
            canvassAt = host.now() + host.settings.retry();
            count(supporters);
        }
        return true;
    }

    private long later(long a, long b) {
        return a - b > 0 && a - host.now() <= host.settings.timeout() ? a : b;
    }

    /** Supports a member that is not behind if the leader is missed here too. Says whether it did. */
    boolean canvassed(ReplicaPeer by, LogMessage.PreVote canvass) {
        Membership.ConfigPeriod era = state.membership.head();
        boolean isEarlier = era.process(by.name(), by.contact.disk) < era.process(host.name, host.disk);
        if (by.commit < state.slot || isAble(state.membership.driver()) || (isCandidate() && !isEarlier)) {
            return false;
        }
        peers.send(by, new LogMessage.PreVoteGranted(canvass.nonce()));
        long timeout = host.settings.timeout();
        // a candidate that asks again is still at work, and will ask once more within a timeout
        canvassAt = host.now()
                + (supported.add(by.name()) ? timeout / 4 : timeout)
                + Math.floorMod(host.ports.random(), timeout / 2);
        // of two whose canvasses cross, only the later in turn withdraws; otherwise neither would win
        if (isEarlier) {
            hasWon = false;
            canvasses.clear();
        }
        return true;
    }

    void supported(ReplicaPeer by, LogMessage.PreVoteGranted support) {
        Canvass canvass = canvasses.get(support.nonce());
        if (canvass != null && state.membership.head().process(by.name(), by.contact.disk) >= 0) {
            canvass.supporters().add(by.name());
            count(canvass.supporters());
        }
    }

    private void count(Set<String> supporters) {
        if (supporters.size() >= state.membership.head().majority()) {
            hasWon = true;
            wonUntil = host.now() + 2 * host.settings.timeout();
            canvassAt = host.now() + host.settings.timeout() / 2;
        }
    }
}
