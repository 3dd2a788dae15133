package dev.earshot.log.replica;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.store.StoreRepairAdvice;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the state with that of the other members, at fixed slots and when the log falls idle. A member stops when so
 * many voters differ from it that it cannot belong to a majority.
 */
final class DivergenceDetector {
    private static final int INTERVAL = 1024;
    private static final int KEPT = 8;

    private final ReplicaHost host;
    private final Replica replica;
    private final ReplicatedState state;
    private final ReplicaPeers peers;
    private final ArrayDeque<LogMessage.Digest> own = new ArrayDeque<>();
    private final Map<String, LogMessage.Digest> others = new HashMap<>();
    private long announced;
    private boolean hasWarned;

    DivergenceDetector(ReplicaHost host, Replica replica, ReplicatedState state, ReplicaPeers peers) {
        this.host = host;
        this.replica = replica;
        this.state = state;
        this.peers = peers;
    }

    void applied() {
        if (state.slot % INTERVAL == 0) {
            announce();
        }
    }

    /** Tells the others the digest of the present state, once. */
    void announce() {
        if (announced < state.slot) {
            announced = state.slot;
            LogMessage.Digest digest = new LogMessage.Digest(state.slot, state.digest());
            if (own.size() == KEPT) {
                own.removeFirst();
            }
            own.add(digest);
            peers.broadcast(digest);
            compare(digest);
        }
    }

    void received(ReplicaPeer from, LogMessage.Digest theirs) {
        boolean isNews = !theirs.equals(others.put(from.name(), theirs));
        for (LogMessage.Digest mine : own) {
            if (mine.slot() == theirs.slot() && mine.digest() != theirs.digest()) {
                if (isNews) {
                    peers.send(from, mine);
                }
                compare(mine);
            }
        }
    }

    /** The member has restarted, and has to be told again if it differs. */
    void forget(String name) {
        others.remove(name);
    }

    private void compare(LogMessage.Digest mine) {
        Membership.ConfigPeriod era = state.membership.head();
        List<String> differing = new ArrayList<>();
        for (ConfiguredMember voter : era.voters()) {
            LogMessage.Digest theirs = others.get(voter.name());
            if (theirs != null && theirs.slot() == mine.slot() && theirs.digest() != mine.digest()) {
                differing.add(voter.name());
            }
        }
        if (differing.isEmpty()) {
            return;
        }
        String fact = "after slot " + mine.slot() + " the state of " + host.name + " differs from that of "
                + String.join(" and ", differing);
        if (era.voters().size() - differing.size() < era.majority()) {
            throw new ReplicaHaltException(
                    fact + "; make the state machine deterministic, or check whether a folder was rolled back; "
                            + StoreRepairAdvice.REPLACE);
        }
        if (!hasWarned) {
            hasWarned = true;
            replica.notice(fact);
        }
    }
}
