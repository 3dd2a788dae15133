package dev.earshot.log.replica;

import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import dev.earshot.log.ports.ReplicaStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks how far the other members are, and exchanges positions with them until all agree. Then it falls silent. */
final class ProgressTracker {
    private final ReplicaHost host;
    private final String log;
    private final ReplicatedState state;
    private final ReplicaPeers peers;
    private final LeaderElection election;
    private final ProposalQueue proposals;

    /** The last slot that another member has touched, as far as they have said. */
    long touchedElsewhere;

    /** The last slot that all members have applied, as the leader has found. */
    long floor;

    private long slotAtTick;
    private boolean isQuorate = true;

    /** The version of the membership that the peers follow. */
    private int seated = -1;

    private @Nullable MembershipConfig described;

    ProgressTracker(
            ReplicaHost host,
            String log,
            ReplicatedState state,
            ReplicaPeers peers,
            LeaderElection election,
            ProposalQueue proposals) {
        this.host = host;
        this.log = log;
        this.state = state;
        this.peers = peers;
        this.election = election;
        this.proposals = proposals;
    }

    void heard(ReplicaPeer from, LogPacket packet) {
        from.absent = packet.lineage() == 0;
        from.commit = packet.commit();
        from.index = packet.index();
        from.lineage = packet.lineage();
        touchedElsewhere = Math.max(touchedElsewhere, packet.touched());
        floor = packet.floor() > 0 ? packet.floor() : floor;
    }

    void received(ReplicaPeer from, LogMessage.Status status) {
        from.quorate = status.quorate();
        if (status.asks()) {
            tell(from);
        }
        seatIfCaughtUp(from);
    }

    /** Sends this member's position. */
    void tell(ReplicaPeer peer) {
        peers.send(peer, status(false));
    }

    /** Slots have been applied. */
    void advanced() {
        if (election.isSelf(state.membership.driver())) {
            floor = lowestCommit();
        }
    }

    /** Whether a slot was applied since the last call, which was at the last tick. */
    boolean hasAdvanced() {
        boolean has = state.slot != slotAtTick;
        slotAtTick = state.slot;
        return has;
    }

    private LogMessage status(boolean asks) {
        return new LogMessage.Status(election.isQuorate(), asks);
    }

    /** It is asked again only when there is something new. */
    void absent(ReplicaPeer peer) {
        peer.absent = true;
        peer.commit = state.slot;
        peer.index = -1;
    }

    /** Follows a change of the membership, and tells the members at once. */
    void reseat() {
        if (seated != state.membership.version()) {
            seated = state.membership.version();
            describe(state.membership.latest());
            peers.broadcast(status(false));
            Map<String, String> addresses = new LinkedHashMap<>();
            for (Membership.ConfigPeriod era : state.membership.eras()) {
                era.config().seats().forEach(seat -> addresses.put(seat.name(), seat.address()));
            }
            peers.seat(addresses);
            for (ReplicaPeer peer : peers.all()) {
                if (peer.isMember && peer.commit < 0 && peer.contact.reachable) {
                    peers.send(peer, status(true));
                }
            }
        }
    }

    private void describe(Membership.ConfigPeriod latest) {
        if (!latest.config().equals(described)) {
            described = latest.config();
            host.inform(
                    log,
                    "at index " + state.index + ", " + described.leader() + " leads the voters "
                            + names(ConfiguredMember.Role.VOTER, latest) + joining(latest) + standing(latest));
        }
    }

    private static List<String> names(ConfiguredMember.Role role, Membership.ConfigPeriod era) {
        return era.config().seats().stream()
                .filter(seat -> seat.role() == role)
                .map(ConfiguredMember::name)
                .sorted()
                .toList();
    }

    private static String joining(Membership.ConfigPeriod era) {
        List<String> names = names(ConfiguredMember.Role.JOINING, era);
        return names.isEmpty() ? "" : ", and " + names + " will vote after catching up";
    }

    private String standing(Membership.ConfigPeriod era) {
        ConfiguredMember own = era.config().seat(host.name);
        if (own == null) {
            return "; " + host.name + " is not a member";
        }
        if (own.role() == ConfiguredMember.Role.LEARNER) {
            return "; " + host.name + " learns, and does not vote";
        }
        return own.role() == ConfiguredMember.Role.VOTER && !election.isSelf(own)
                ? "; " + host.name + " has a new folder, and votes again after catching up"
                : "";
    }

    private void tellOfQuorum() {
        if (isQuorate != election.isQuorate()) {
            isQuorate = !isQuorate;
            if (isQuorate) {
                host.outages.forget(this);
                host.inform(log, "reaches a majority of the voters again", line -> host.outages.ended(this, line));
            } else {
                host.inform(log, "reaches no majority of the voters", line -> host.outages.began(this, line));
            }
        }
    }

    /** The leader seats a member that is joining or has a new disk, when it has what was applied one answer ago. */
    private void seatIfCaughtUp(ReplicaPeer peer) {
        if (!lacksSeat(peer) || !election.isSelf(state.membership.driver())) {
            return;
        }
        if (peer.goal > slotAtTick || host.now() - peer.goalAt > host.settings.longestAnswer()) {
            peer.goal = slotAtTick;
            peer.goalAt = host.now();
        }
        if (peer.commit >= peer.goal) {
            proposals.seat(new BatchItem.MemberJoined(peer.name(), peer.contact.disk), peer.commit);
        }
    }

    private boolean lacksSeat(ReplicaPeer peer) {
        Membership.ConfigPeriod latest = state.membership.latest();
        ConfiguredMember seat = latest.config().seat(peer.name());
        return seat != null
                && (!peer.holds(seat)
                        || (seat.role() == ConfiguredMember.Role.JOINING
                                && host.protocol
                                        .refuses(latest.voters().size() + 1)
                                        .isEmpty()));
    }

    /** The leader sends the value of the next slot to the members that took no part in it. */
    void teachLearners(LogBatch value) {
        Membership.ConfigPeriod era = state.membership.head();
        if (election.isSelf(state.membership.driver())) {
            for (ReplicaPeer peer : peers.all()) {
                if (peer.isMember && peer.isUp() && era.process(peer.name(), peer.contact.disk) < 0) {
                    peers.send(peer, new LogMessage.Decided(state.slot + 1, value), 0, true);
                } else {
                    peers.overtake(peer, state.slot + 1, value);
                }
            }
        }
    }

    private long lowestCommit() {
        long lowest = state.slot;
        for (ReplicaPeer peer : peers.all()) {
            lowest = peer.isMember ? Math.min(lowest, peer.commit) : lowest;
        }
        return Math.max(lowest, 1);
    }

    /**
     * The leader asks each member for its position until they agree, and each member asks the leader. A member that
     * waits for something and misses the leader asks all. Says whether to go on.
     */
    boolean compare(boolean waits) {
        tellOfQuorum();
        ConfiguredMember driver = state.membership.driver();
        boolean leads = election.isSelf(driver);
        boolean isAble = election.isAble(driver);
        boolean asked = false;
        for (ReplicaPeer peer : peers.all()) {
            boolean isDriver = peer.name().equals(driver.name());
            boolean differs = peer.commit != state.slot;
            boolean asks = leads
                    ? differs || !isAble || (peer.isUp() && lacksSeat(peer))
                    : isDriver ? differs || waits || !isAble : peer.commit == ReplicaPeer.UNKNOWN || !isAble;
            if (asks && peer.isMember && peer.contact.reachable) {
                peers.send(peer, status(true));
                asked = true;
            }
        }
        return asked || (leads && (!isAble || touchedElsewhere > state.slot));
    }

    /** The highest index that any member is known to have applied. */
    long highestIndex() {
        return peers.all().stream().mapToLong(peer -> peer.index).reduce(state.index, Math::max);
    }

    List<ReplicaStatus.Member> members(boolean isRunning) {
        List<ReplicaStatus.Member> members = new ArrayList<>();
        for (ConfiguredMember seat : state.isBlank()
                ? List.<ConfiguredMember>of()
                : state.membership.latest().config().seats()) {
            ReplicaPeer peer = seat.name().equals(host.name) ? null : peers.get(seat.name());
            members.add(
                    peer == null
                            ? new ReplicaStatus.Member(seat, isRunning, state.index, election.isSelf(seat))
                            : new ReplicaStatus.Member(
                                    seat,
                                    peer.isUp() && peer.contact.boot != 0,
                                    peer.index,
                                    seat.disk() != 0 && peer.holds(seat)));
        }
        return members;
    }
}
