package hinted;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Raft (Ongaro and Ousterhout, 2014), after Ongaro's raft.tla: elections and log replication, one entry at a time.
 *
 * <p>Changed: the votes of an election must arrive in one round; coins stand for timeouts and clients; commitIndex never
 * decreases; terms and logs stop growing before they overflow. Left out: restarts, and the replies to stale requests.
 */
public final class Raft extends RoundProcess<Integer, Integer> {
    enum State {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    record Entry(int term, Integer value) {}

    record VoteRequest(int term, int lastLogTerm, int lastLogIndex) {}

    /** The entry is null in a heartbeat. */
    record AppendRequest(int term, int prevLogIndex, int prevLogTerm, Entry entry, int commitIndex) {}

    record AppendResponse(int term, boolean success, int matchIndex) {}

    Integer command;
    int currentTerm = 1;
    State state = State.FOLLOWER;
    Pid votedFor;
    List<Entry> log = new ArrayList<>();
    int commitIndex;
    int[] nextIndex;
    int[] matchIndex;
    Pid replyTo;
    AppendResponse reply;

    @Override
    protected void init(Integer input) {
        command = input;
        nextIndex = new int[n()];
        matchIndex = new int[n()];
        Arrays.fill(nextIndex, 1);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new RequestVote(), new GrantVote(), new AppendEntries(), new Respond());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    int termAt(int index) {
        return index == 0 ? 0 : log.get(index - 1).term();
    }

    void updateTerm(int term) {
        if (term > currentTerm) {
            currentTerm = term;
            state = State.FOLLOWER;
            votedFor = null;
        }
    }

    boolean logOk(VoteRequest m) {
        int lastTerm = termAt(log.size());
        return m.lastLogTerm() > lastTerm || (m.lastLogTerm() == lastTerm && m.lastLogIndex() >= log.size());
    }

    final class RequestVote extends Round<VoteRequest> {
        @Override
        public void send(Outbox<VoteRequest> out) {
            if (state == State.CANDIDATE) {
                out.broadcast(new VoteRequest(currentTerm, termAt(log.size()), log.size()));
            }
        }

        @Override
        public void update(Mailbox<VoteRequest> in) {
            if (!in.isEmpty()) {
                updateTerm(in.max(VoteRequest::term));
            }
            for (Pid q : in.senders()) {
                VoteRequest m = in.from(q);
                if (votedFor == null && m.term() == currentTerm && logOk(m)) {
                    votedFor = q;
                }
            }
        }
    }

    final class GrantVote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (votedFor != null) {
                out.send(votedFor, currentTerm);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (state == State.CANDIDATE && in.countOf(currentTerm) > n() / 2) {
                state = State.LEADER;
                Arrays.fill(nextIndex, log.size() + 1);
                Arrays.fill(matchIndex, 0);
            }
            if (state == State.LEADER && log.size() < Integer.MAX_VALUE - 1 && coin()) {
                log.add(new Entry(currentTerm, command));
            }
        }
    }

    final class AppendEntries extends Round<AppendRequest> {
        @Override
        public void send(Outbox<AppendRequest> out) {
            if (state == State.LEADER) {
                out.sendEach(q -> {
                    int prev = nextIndex[q.index()] - 1;
                    Entry entry = prev < log.size() ? log.get(prev) : null;
                    int last = entry == null ? prev : prev + 1;
                    return new AppendRequest(currentTerm, prev, termAt(prev), entry, Math.min(commitIndex, last));
                });
            }
        }

        @Override
        public void update(Mailbox<AppendRequest> in) {
            replyTo = null;
            reply = null;
            if (in.isEmpty()) {
                return;
            }
            updateTerm(in.max(AppendRequest::term));
            for (Pid q : in.senders()) {
                if (state != State.LEADER && in.from(q).term() == currentTerm) {
                    replyTo = q;
                }
            }
            if (replyTo == null) {
                return;
            }
            state = State.FOLLOWER;
            AppendRequest m = in.from(replyTo);
            int prev = m.prevLogIndex();
            if (prev > log.size() || termAt(prev) != m.prevLogTerm()) {
                reply = new AppendResponse(currentTerm, false, 0);
                return;
            }
            if (m.entry() != null) {
                if (log.size() > prev && log.get(prev).term() != m.entry().term()) {
                    log = new ArrayList<>(log.subList(0, prev));
                }
                if (log.size() == prev) {
                    log.add(m.entry());
                }
            }
            commitIndex = Math.max(commitIndex, m.commitIndex());
            reply = new AppendResponse(currentTerm, true, m.entry() == null ? prev : prev + 1);
        }
    }

    final class Respond extends Round<AppendResponse> {
        @Override
        public void send(Outbox<AppendResponse> out) {
            if (replyTo != null) {
                out.send(replyTo, reply);
            }
        }

        @Override
        public void update(Mailbox<AppendResponse> in) {
            if (state == State.LEADER) {
                for (Pid q : in.senders()) {
                    AppendResponse m = in.from(q);
                    if (m.term() == currentTerm && m.success()) {
                        nextIndex[q.index()] = m.matchIndex() + 1;
                        matchIndex[q.index()] = m.matchIndex();
                    } else if (m.term() == currentTerm) {
                        nextIndex[q.index()] = Math.max(nextIndex[q.index()] - 1, 1);
                    }
                }
                matchIndex[id().index()] = log.size();
                advanceCommitIndex();
            } else if (replyTo == null && currentTerm < Integer.MAX_VALUE && coin()) {
                currentTerm++;
                state = State.CANDIDATE;
                votedFor = null;
            }
        }
    }

    void advanceCommitIndex() {
        for (int index = 1; index <= log.size(); index++) {
            if (index > commitIndex && termAt(index) == currentTerm && agree(index) > n() / 2) {
                commitIndex = index;
            }
        }
    }

    int agree(int index) {
        int count = 0;
        for (int k = 0; k < n(); k++) {
            if (matchIndex[k] >= index) {
                count++;
            }
        }
        return count;
    }

    static boolean samePrefix(Raft p, Raft q, int length) {
        return length <= p.log.size()
                && length <= q.log.size()
                && IntStream.range(0, length).allMatch(i -> p.log.get(i).equals(q.log.get(i)));
    }

    static final class Claims implements Specification<Raft> {
        @Override
        public void specify(Spec<Raft> spec) {
            spec.property(
                    "election safety",
                    g -> g.forAll(p -> g.forAll(q -> p.state != State.LEADER
                            || q.state != State.LEADER
                            || p.currentTerm != q.currentTerm
                            || p.id().equals(q.id()))));
            spec.property(
                    "log matching",
                    g -> g.forAll(p -> g.forAll(q -> IntStream.range(0, Math.min(p.log.size(), q.log.size()))
                            .allMatch(i -> p.log.get(i).term() != q.log.get(i).term() || samePrefix(p, q, i + 1)))));
            spec.property(
                    "leader completeness",
                    g -> g.forAll(p -> g.forAll(q ->
                            p.state != State.LEADER || p.currentTerm < q.currentTerm || samePrefix(p, q, q.commitIndex))));
            spec.property(
                    "state machine safety",
                    g -> g.forAll(p -> g.forAll(q -> samePrefix(p, q, Math.min(p.commitIndex, q.commitIndex)))));
            spec.reachable("an entry is committed", g -> g.exists(p -> p.commitIndex > 0));
            spec.invariant(
                            "a leader has the votes of a majority",
                            g -> g.forAll(p -> p.state != State.LEADER
                                    || g.count(q -> q.currentTerm > p.currentTerm
                                        || (q.currentTerm == p.currentTerm && p.id().equals(q.votedFor))) > g.n() / 2))
                    .after(Respond.class);
            spec.invariant(
                            "a majority holds the committed entries",
                            g -> g.forAll(p -> g.count(q -> samePrefix(p, q, p.commitIndex)) > g.n() / 2))
                    .after(Respond.class);
        }
    }
}
