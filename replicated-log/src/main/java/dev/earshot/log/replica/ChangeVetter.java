package dev.earshot.log.replica;

import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.session.SessionTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the leader from proposing a change that would make the log wait for a member that is down or behind.
 *
 * <p>After a change, the leader and a majority of the voters have to be <i>current</i>: they are up, and have applied
 * nearly all that the leader had when it met the change. A change that lacks only that is put off for a few timeouts,
 * while the requests of other sessions go on. Then it is withheld, with the reason.
 *
 * <p>All changes that wait are released together. One that stayed behind a transfer of the leadership would be put off
 * again by the next leader.
 */
final class ChangeVetter {
    /** A current member may lack so many bytes. */
    private static final int NEARLY = 1 << 14;

    /**
     * A sound member needs a sync and a round trip to say that it is current, and each may take a timeout. A longer wait
     * would exceed the bound on requests if it followed the loss of a leader.
     */
    private static final int TIMEOUTS_TO_WAIT = 2;

    private static final long NO_GOAL = -1;

    /** @param mayPass whether it ends once a member has caught up */
    private record Objection(String reason, boolean mayPass) {}

    /** A chunk of changes, or a later chunk of the same session. */
    private static final class Waiting {
        final LogMessage.Submit submit;

        /** The slot that a current member has applied. */
        long goal = NO_GOAL;

        Waiting(LogMessage.Submit submit) {
            this.submit = submit;
        }
    }

    /** What the changes would do that this member has proposed, each with the last slot that can hold it. */
    private static final class Outlook {
        /** The voters that are removed or demoted. */
        final Map<String, Long> leavers = new HashMap<>();

        String leader = "";
        long leaderThrough;

        Outlook copy() {
            Outlook copy = new Outlook();
            copy.leavers.putAll(leavers);
            copy.leader = leader;
            copy.leaderThrough = leaderThrough;
            return copy;
        }
    }

    private final ReplicaHost host;
    private final ReplicatedState state;
    private final ReplicaPeers peers;
    private final LeaderElection election;
    private final LogTail tail;
    private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

    private final Outlook proposed = new Outlook();

    /** Those of the changes that are released and not yet proposed. Later changes wait, since they depend on them. */
    private final ArrayDeque<Long> releasedGoals = new ArrayDeque<>();

    /** When all that wait stop waiting. */
    private long until;

    private long bytes;

    ChangeVetter(ReplicaHost host, ReplicatedState state, ReplicaPeers peers, LeaderElection election, LogTail tail) {
        this.host = host;
        this.state = state;
        this.peers = peers;
        this.election = election;
        this.tail = tail;
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** The weight of the chunks that wait. */
    long bytes() {
        return bytes;
    }

    /** Keeps the chunk if it has changes, or has to stay behind some. Says whether it did. */
    boolean keeps(LogMessage.Submit submit) {
        RequestChunk chunk = submit.chunk();
        boolean keeps = chunk.kind() == RequestChunk.Kind.CHANGE || (!waiting.isEmpty() && followsOne(chunk));
        if (keeps) {
            waiting.add(new Waiting(submit));
            bytes += chunk.weight();
        }
        return keeps;
    }

    private boolean followsOne(RequestChunk chunk) {
        return waiting.stream()
                .map(it -> it.submit.chunk())
                .anyMatch(it -> it.session() == chunk.session() && it.number() < chunk.number());
    }

    /** Hands over all chunks in order, unless one is worth waiting for. */
    void release(Consumer<LogMessage.Submit> to) {
        if (waiting.getLast().goal == NO_GOAL) {
            setGoals();
        }
        if (!releasedGoals.isEmpty() || (host.now() - until < 0 && mayImprove())) {
            return;
        }
        while (!waiting.isEmpty()) {
            Waiting first = waiting.getFirst();
            if (first.submit.chunk().kind() == RequestChunk.Kind.CHANGE) {
                releasedGoals.add(first.goal);
            }
            to.accept(remove());
        }
    }

    private void setGoals() {
        if (waiting.getFirst().goal == NO_GOAL) {
            until = host.now() + TIMEOUTS_TO_WAIT * host.settings.timeout();
        }
        long goal = tail.slotBeforeLast(NEARLY);
        for (Waiting each : waiting) {
            if (each.goal == NO_GOAL) {
                each.goal = goal;
            }
        }
        for (ReplicaPeer peer : peers.all()) {
            if (peer.isMember && peer.isUp() && peer.commit < goal) {
                peers.send(peer, new LogMessage.Status(true, true));
            }
        }
    }

    private boolean mayImprove() {
        Outlook outlook = proposed.copy();
        for (Waiting each : waiting) {
            RequestChunk chunk = each.submit.chunk();
            if (isNewChange(chunk)
                    && objections(chunk, each.goal, outlook).values().stream().anyMatch(Objection::mayPass)) {
                return true;
            }
        }
        return false;
    }

    /** A session repeats its chunks to a new leader, which may apply the last leader's copy while they wait. */
    private boolean isNewChange(RequestChunk chunk) {
        return chunk.kind() == RequestChunk.Kind.CHANGE && state.sessions.judge(chunk) != SessionTable.Verdict.REPEATED;
    }

    /** Hands over all chunks, because this member does not lead. */
    void drain(Consumer<LogMessage.Submit> to) {
        releasedGoals.clear();
        while (!waiting.isEmpty()) {
            to.accept(remove());
        }
    }

    private LogMessage.Submit remove() {
        LogMessage.Submit submit = waiting.removeFirst().submit;
        bytes -= submit.chunk().weight();
        return submit;
    }

    /** The released chunk as it is proposed: each change that meets an objection is withheld. */
    RequestChunk vetted(RequestChunk chunk) {
        if (chunk.kind() != RequestChunk.Kind.CHANGE) {
            return chunk;
        }
        long goal = releasedGoals.removeFirst();
        if (!isNewChange(chunk)) {
            return chunk;
        }
        byte[][] changes = chunk.commands().clone();
        objections(chunk, goal, proposed).forEach((i, objection) -> {
            String name = MembershipChange.of(changes[i]).name();
            changes[i] = new MembershipChange(MembershipChange.Kind.WITHHELD, name, objection.reason()).bytes();
        });
        return RequestChunk.of(
                chunk.session(), chunk.born(), chunk.number(), chunk.acknowledged(), chunk.kind(), changes);
    }

    /** The objections by the positions of their changes. The changes without one are added to the outlook. */
    private Map<Integer, Objection> objections(RequestChunk chunk, long goal, Outlook outlook) {
        List<ConfiguredMember> voters = new ArrayList<>(votersIn(outlook));
        outlook.leavers.values().removeIf(last -> last <= state.slot);
        Map<Integer, Objection> objections = new HashMap<>();
        for (int i = 0; i < chunk.commands().length; i++) {
            MembershipChange change = MembershipChange.of(chunk.commands()[i]);
            ConfiguredMember seat = state.membership.latest().config().seat(change.name());
            if (seat == null || !voters.contains(seat) || voters.size() == 1) {
                continue;
            }
            boolean leaves =
                    change.kind() == MembershipChange.Kind.REMOVE || change.kind() == MembershipChange.Kind.LEARNER;
            boolean leads = change.kind() == MembershipChange.Kind.LEAD;
            Objection objection =
                    leaves ? toLeaving(seat, voters, goal, outlook.leavers) : leads ? toLeading(seat, goal) : null;
            if (objection != null) {
                objections.put(i, objection);
                continue;
            }
            if (leaves) {
                voters.remove(seat);
                outlook.leavers.put(seat.name(), state.slot + LogLimits.WINDOW);
            } else if (leads && !outlook.leavers.containsKey(seat.name())) {
                Collections.rotate(voters, -voters.indexOf(seat));
            }
            outlook.leader = successor(voters, outlook.leavers).name();
            outlook.leaderThrough = state.slot + LogLimits.WINDOW;
        }
        return objections;
    }

    /** The voters in turn, from the one that leads once the proposed changes are applied. */
    private List<ConfiguredMember> votersIn(Outlook outlook) {
        MembershipConfig config = state.membership.latest().config();
        ConfiguredMember leader = config.seat(outlook.leader);
        boolean leads =
                outlook.leaderThrough > state.slot && leader != null && leader.role() == ConfiguredMember.Role.VOTER;
        return (leads ? config.ledBy(outlook.leader) : config).voters();
    }

    /** The first in turn that keeps its vote. */
    private static ConfiguredMember successor(List<ConfiguredMember> voters, Map<String, Long> leavers) {
        return voters.stream()
                .filter(it -> !leavers.containsKey(it.name()))
                .findFirst()
                .orElse(voters.get(0));
    }

    private @Nullable Objection toLeading(ConfiguredMember seat, long goal) {
        if (!election.isUp(seat)) {
            return new Objection(seat.name() + " is down, so it cannot lead; start it, or choose another voter", false);
        }
        return isCurrent(seat, goal)
                ? null
                : new Objection(
                        lag(seat) + ", and the log would stand still until it has caught up; try again then, or choose"
                                + " another voter",
                        true);
    }

    private @Nullable Objection toLeaving(
            ConfiguredMember seat, List<ConfiguredMember> voters, long goal, Map<String, Long> leavers) {
        List<ConfiguredMember> others =
                voters.stream().filter(it -> !it.equals(seat)).toList();
        String stops = "taking the vote of " + seat.name() + " would stop the log, because ";
        List<ConfiguredMember> down = inTheWay(others, election::isUp, leavers);
        if (!down.isEmpty()) {
            String names = down.stream().map(ConfiguredMember::name).sorted().collect(Collectors.joining(", "));
            return new Objection(
                    stops + "no majority of the other voters would be up; first start or remove " + names, false);
        }
        List<ConfiguredMember> behind = inTheWay(others, it -> isCurrent(it, goal), leavers).stream()
                .filter(election::isUp)
                .toList();
        if (!behind.isEmpty()) {
            return new Objection(stops + lag(behind.get(0)) + "; try again when it has caught up", true);
        }
        ConfiguredMember next = successor(others, leavers);
        return seat.equals(voters.get(0)) && election.isUp(next) && !isCurrent(next, goal)
                ? new Objection(
                        stops + next.name() + " would lead next, and " + lag(next)
                                + "; first transfer the leadership to another voter",
                        true)
                : null;
    }

    /**
     * The voters that are not fit, if the fit ones are no majority. Earlier changes may or may not be decided, so it
     * assumes the worst: of the voters that are leaving, the fit ones go and the others stay.
     */
    private static List<ConfiguredMember> inTheWay(
            List<ConfiguredMember> voters, Predicate<ConfiguredMember> isFit, Map<String, Long> leavers) {
        List<ConfiguredMember> unfit = voters.stream().filter(isFit.negate()).toList();
        long fit = voters.stream()
                .filter(it -> isFit.test(it) && !leavers.containsKey(it.name()))
                .count();
        return fit > unfit.size() ? List.of() : unfit;
    }

    private boolean isCurrent(ConfiguredMember seat, long goal) {
        return election.isSelf(seat) || (election.isUp(seat) && peers.get(seat.name()).commit >= goal);
    }

    private String lag(ConfiguredMember seat) {
        ReplicaPeer peer = peers.get(seat.name());
        return peer.commit < 0
                ? seat.name() + " has not yet said how much of the log it has"
                : seat.name() + " has applied only " + peer.index + " of " + state.index + " commands";
    }
}
