package dev.earshot.log.replica;

import dev.earshot.log.data.Answers;
import dev.earshot.log.data.Chunk;
import dev.earshot.log.data.Seat;
import dev.earshot.log.message.Message;
import dev.earshot.log.session.Failure;
import dev.earshot.log.session.Request;
import dev.earshot.log.session.Session;
import dev.earshot.log.session.SessionTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Brings the commands of this member and of its clients to the leader, and their answers back. */
final class Requests {
    /** Answers that are given when this slot is applied. */
    private record Due(long slot, Answers answers) {}

    private final Host host;
    private final State state;
    private final Peers peers;
    private final Election election;
    private final Proposals proposals;
    private final Session session;
    private final Map<Long, Consumer<Answers>> clients = new HashMap<>();
    private final ArrayDeque<Due> due = new ArrayDeque<>();

    /** The leader that the unanswered chunks were sent to, or null if none was able. */
    private @Nullable Seat sentTo;

    private long repeatedAt;
    private int repeats;

    Requests(Host host, State state, Peers peers, Election election, Proposals proposals) {
        this.host = host;
        this.state = state;
        this.peers = peers;
        this.election = election;
        this.proposals = proposals;
        session = new Session(host.ports::random);
        repeatedAt = host.now();
    }

    void submit(Request request) {
        session.add(request, host.now());
    }

    void relay(Chunk chunk, Consumer<Answers> to) {
        clients.put(chunk.session(), to);
        if (!state.isBlank()) {
            route(chunk);
        }
    }

    void forget(long client) {
        clients.remove(client);
    }

    private void route(Chunk chunk) {
        if (state.sessions.judge(chunk) != SessionTable.Verdict.REPEATED) {
            proposals.add(new Message.Submit(chunk, false));
            return;
        }
        Answers answers = state.sessions.answersTo(chunk);
        if (answers != null) {
            answered(chunk, answers);
        }
    }

    /** A chunk has these answers. Those of a change wait until it is in effect, and later ones wait behind them. */
    void answered(Chunk chunk, Answers answers) {
        if (chunk.session() == session.id() || (!clients.isEmpty() && clients.containsKey(chunk.session()))) {
            due.add(new Due(
                    chunk.kind() == Chunk.Kind.CHANGE
                            ? state.membership.latest().from() - 1
                            : 0,
                    answers));
        }
    }

    /** Gives the answers that are due. */
    void answer() {
        while (!due.isEmpty() && due.getFirst().slot() <= state.slot) {
            Answers answers = due.removeFirst().answers();
            Consumer<Answers> client = clients.isEmpty() ? null : clients.get(answers.session());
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
        Seat leader = state.membership.latest().voters().get(0);
        proposals.applied(election.isSelf(leader) && election.isAble(leader) ? state.slot : Long.MAX_VALUE);
        Seat able = election.isAble(leader) ? leader : null;
        if (able != null && !able.equals(sentTo)) {
            repeat();
        }
        sentTo = able;
        for (Chunk chunk = session.next(state.slot); chunk != null; chunk = session.next(state.slot)) {
            proposals.add(new Message.Submit(chunk, false));
        }
        if (!proposals.isEmpty() && !election.isSelf(leader) && (able != null || !isBehind)) {
            proposals.drain(submit -> {
                if (!submit.relayed()) {
                    pass(submit.chunk(), leader);
                }
            });
        }
    }

    /** To the leader, or through another member if this one is cut off from it. */
    private void pass(Chunk chunk, Seat leader) {
        List<Peer> others = new ArrayList<>();
        for (Peer peer : peers.all()) {
            if (peer.isUp() && peer.name().equals(leader.name())) {
                peers.send(peer, new Message.Submit(chunk, true));
                return;
            }
            if (peer.isUp() && peer.isMember) {
                others.add(peer);
            }
        }
        if (!others.isEmpty()) {
            peers.send(others.get(Math.floorMod(repeats, others.size())), new Message.Submit(chunk, false));
        }
    }

    /** Takes a chunk from another member. One that is meant for the leader is dropped if this member is not that. */
    void received(Message.Submit submit) {
        if (state.sessions.judge(submit.chunk()) == SessionTable.Verdict.REPEATED) {
            return;
        }
        String leader = state.membership.latest().config().leader();
        Message.Submit relayed = new Message.Submit(submit.chunk(), true);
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
                    Failure.TIMEOUT,
                    "no request of this member was answered for " + host.settings.patience() / 1_000_000
                            + " ms, so the command may or may not be applied; see whether a majority of the members is up");
        } else if (!state.isBlank() && Math.min(waited, host.now() - repeatedAt) >= host.settings.timeout() / 2) {
            repeat();
        }
        return true;
    }

    void stop(String why) {
        clients.clear();
        due.forEach(each -> session.answered(each.answers(), host.now()));
        due.clear();
        session.fail(Failure.STOPPED, why);
    }
}
