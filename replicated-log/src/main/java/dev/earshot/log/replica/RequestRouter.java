package dev.earshot.log.replica;

import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import dev.earshot.log.session.SessionSender;
import dev.earshot.log.session.SessionTable;
import dev.earshot.log.transit.InFlightMessages;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Brings the commands of this member and of its clients to the leader, and their answers back. */
final class RequestRouter {
    private static final int MOST_EXPLAINED = 16;

    /** Answers that are given when this slot is applied. */
    private record Due(long slot, ChunkAnswers answers) {}

    private final ReplicaHost host;
    private final ReplicatedState state;
    private final ReplicaPeers peers;
    private final LeaderElection election;
    private final ProposalQueue proposals;
    private final SessionSender session;
    private final Map<Long, Consumer<ChunkAnswers>> clients = new HashMap<>();
    private final ArrayDeque<Due> due = new ArrayDeque<>();

    /** The last answers with a reason, for a session that asks again. */
    private final ArrayDeque<ChunkAnswers> explained = new ArrayDeque<>(0);

    /** The leader that the unanswered chunks were sent to, or null if none was able. */
    private @Nullable ConfiguredMember sentTo;

    private long repeatedAt;
    private int repeats;

    RequestRouter(
            ReplicaHost host,
            ReplicatedState state,
            ReplicaPeers peers,
            LeaderElection election,
            ProposalQueue proposals) {
        this.host = host;
        this.state = state;
        this.peers = peers;
        this.election = election;
        this.proposals = proposals;
        session = new SessionSender(host.ports::random);
        repeatedAt = host.now();
    }

    void submit(SessionRequest request) {
        session.add(request, host.now());
    }

    void relay(RequestChunk chunk, Consumer<ChunkAnswers> to) {
        clients.put(chunk.session(), to);
        if (!state.isBlank()) {
            route(chunk);
        }
    }

    void forget(long client) {
        clients.remove(client);
    }

    private void route(RequestChunk chunk) {
        if (state.sessions.judge(chunk) != SessionTable.Verdict.REPEATED) {
            proposals.add(new LogMessage.Submit(chunk, false));
            return;
        }
        ChunkAnswers answers = state.sessions.answersTo(chunk);
        if (answers != null) {
            answered(chunk, answers);
        }
    }

    /** A chunk has these answers. Those of a change wait until it is in effect, and later ones wait behind them. */
    void answered(RequestChunk chunk, ChunkAnswers recorded) {
        ChunkAnswers answers = chunk.kind() == RequestChunk.Kind.CHANGE ? explained(chunk, recorded) : recorded;
        if (chunk.session() == session.id() || (!clients.isEmpty() && clients.containsKey(chunk.session()))) {
            due.add(new Due(
                    chunk.kind() == RequestChunk.Kind.CHANGE
                            ? state.membership.latest().from() - 1
                            : 0,
                    answers));
        }
    }

    /**
     * The answers, with the leader's reason for each change that it has withheld. The recorded answer cannot have it,
     * since members of all releases have to record the same.
     */
    private ChunkAnswers explained(RequestChunk chunk, ChunkAnswers recorded) {
        for (ChunkAnswers known : explained) {
            if (known.session() == recorded.session() && known.index() == recorded.index()) {
                return known;
            }
        }
        byte[][] answers = recorded.answers().clone();
        boolean hasReason = false;
        for (int i = 0; i < answers.length; i++) {
            MembershipChange change = MembershipChange.of(chunk.commands()[i]);
            if (change.kind() == MembershipChange.Kind.WITHHELD
                    && !change.address().isEmpty()
                    && answers[i].length > 0) {
                answers[i] = change.address().getBytes(StandardCharsets.UTF_8);
                hasReason = true;
            }
        }
        if (!hasReason) {
            return recorded;
        }
        if (explained.size() == MOST_EXPLAINED) {
            explained.removeFirst();
        }
        explained.add(new ChunkAnswers(recorded.session(), recorded.number(), recorded.index(), answers));
        return explained.getLast();
    }

    /** Gives the answers that are due. */
    void answer() {
        while (!due.isEmpty() && due.getFirst().slot() <= state.slot) {
            ChunkAnswers answers = due.removeFirst().answers();
            Consumer<ChunkAnswers> client = clients.isEmpty() ? null : clients.get(answers.session());
            if (client == null) {
                session.answered(answers, host.now());
            } else {
                client.accept(answers);
            }
        }
    }

    /**
     * Packs new requests, and passes all chunks on unless this member leads.
     *
     * @param isBehind whether this member may be the leader without knowing it yet
     */
    void send(boolean isBehind) {
        ConfiguredMember leader = state.membership.latest().voters().get(0);
        proposals.applied(election.isSelf(leader) && election.isAble(leader) ? state.slot : Long.MAX_VALUE);
        ConfiguredMember able = election.isAble(leader) ? leader : null;
        if (able != null && !able.equals(sentTo)) {
            repeat();
        }
        sentTo = able;
        for (RequestChunk chunk = session.next(state.slot); chunk != null; chunk = session.next(state.slot)) {
            proposals.add(new LogMessage.Submit(chunk, false));
        }
        if (!proposals.isIdle() && !election.isSelf(leader) && (able != null || !isBehind)) {
            proposals.drain(submit -> {
                if (!submit.relayed()) {
                    pass(submit.chunk(), leader);
                }
            });
        }
    }

    /**
     * To the leader, or through another member if this one is cut off from it. A small chunk goes both ways while the link
     * is busy, as with slots that the leader asked for before it caught up from elsewhere.
     */
    private void pass(RequestChunk chunk, ConfiguredMember leader) {
        List<ReplicaPeer> others = new ArrayList<>();
        boolean isSent = false;
        for (ReplicaPeer peer : peers.all()) {
            if (peer.isUp() && peer.name().equals(leader.name())) {
                peers.send(peer, new LogMessage.Submit(chunk, true));
                if (chunk.weight() >= InFlightMessages.LARGE || !isSlow(peer)) {
                    return;
                }
                isSent = true;
            } else if (peer.isUp() && peer.isMember) {
                others.add(peer);
            }
        }
        if (isSent) {
            others.removeIf(this::isSlow);
        }
        if (!others.isEmpty()) {
            peers.send(others.get(Math.floorMod(repeats, others.size())), new LogMessage.Submit(chunk, false));
        }
    }

    private boolean isSlow(ReplicaPeer peer) {
        return peer.contact.transit.isSlow(host.now());
    }

    /** Takes a chunk from another member. One that is meant for the leader is dropped if this member is not that. */
    void received(LogMessage.Submit submit) {
        if (state.sessions.judge(submit.chunk()) == SessionTable.Verdict.REPEATED) {
            return;
        }
        String leader = state.membership.latest().config().leader();
        LogMessage.Submit relayed = new LogMessage.Submit(submit.chunk(), true);
        if (submit.relayed() || leader.equals(host.name)) {
            proposals.add(relayed);
        } else if (peers.get(leader).isUp()) {
            peers.send(peers.get(leader), relayed);
        }
    }

    /** Sends the unanswered chunks again. */
    void repeat() {
        repeatedAt = host.now();
        repeats++;
        session.repeat(this::route);
    }

    /** Repeats or gives up if nothing is answered, and says whether requests wait. */
    boolean tick() {
        if (session.isIdle()) {
            return !due.isEmpty();
        }
        long waited = host.now() - session.since();
        if (waited > host.settings.patience()) {
            session.fail(
                    RequestFailure.TIMEOUT,
                    "no request of this member was answered for " + host.settings.patience() / 1_000_000
                            + " ms, so the command may or may not be applied; check that a majority of the members is up");
        } else if (!state.isBlank() && Math.min(waited, host.now() - repeatedAt) >= host.settings.timeout() / 2) {
            repeat();
        }
        return true;
    }

    void stop(String why) {
        clients.clear();
        due.forEach(each -> session.answered(each.answers(), host.now()));
        due.clear();
        session.fail(RequestFailure.STOPPED, why);
    }
}
