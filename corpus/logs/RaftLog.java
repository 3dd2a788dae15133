package unseen;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Raft's election and log replication, after "In Search of an Understandable Consensus Algorithm" (Ongaro, Ousterhout
 * 2014) and its TLA+ model. A coin stands for the election timer, and a leader appends its input once in a phase.
 * Left out: nextIndex (AppendEntries carries the whole log), restarts, snapshots and changes of membership.
 */
public final class RaftLog extends DecidingProcess<Integer, Integer> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }

    record Entry(int term, int value) {}

    record RequestVote(Pid candidate, int term, int lastLogTerm, int lastLogIndex) {}

    record AppendEntries(int term, List<Entry> entries, int leaderCommit) {}

    record AppendReply(int term, int matchIndex) {}

    int request;
    int currentTerm;
    Role role = Role.FOLLOWER;
    Pid votedFor;
    List<Entry> log = new ArrayList<>();
    int commitIndex;
    int matched;

    @Override
    protected void init(Integer input) {
        request = input;
        maybeTimeOut();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Campaign(), new Elect(), new Replicate(), new Acknowledge());
    }

    int lastTerm() {
        return log.isEmpty() ? 0 : log.get(log.size() - 1).term();
    }

    void updateTerm(int term) {
        if (term > currentTerm) {
            currentTerm = term;
            role = Role.FOLLOWER;
            votedFor = null;
        }
    }

    void maybeTimeOut() {
        if (coin()) {
            currentTerm++;
            role = Role.CANDIDATE;
            votedFor = id();
        }
    }

    boolean mayVoteFor(RequestVote m) {
        return m.term() == currentTerm
                && (m.lastLogTerm() > lastTerm() || m.lastLogTerm() == lastTerm() && m.lastLogIndex() >= log.size());
    }

    final class Campaign extends Round<RequestVote> {
        @Override
        public void send(Outbox<RequestVote> out) {
            if (role == Role.CANDIDATE) {
                out.broadcast(new RequestVote(id(), currentTerm, lastTerm(), log.size()));
            }
        }

        @Override
        public void update(Mailbox<RequestVote> in) {
            if (in.isEmpty()) {
                return;
            }
            updateTerm(in.maxBy(RequestVote::term).term());
            if (votedFor == null && in.exists(m -> mayVoteFor(m))) {
                votedFor = in.any(m -> mayVoteFor(m)).candidate();
            }
        }
    }

    final class Elect extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (votedFor != null) {
                out.send(votedFor, currentTerm);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (role == Role.CANDIDATE && 2 * in.countOf(currentTerm) > n()) {
                role = Role.LEADER;
            }
            if (role == Role.LEADER) {
                log.add(new Entry(currentTerm, request));
            }
        }
    }

    final class Replicate extends Round<AppendEntries> {
        @Override
        public void send(Outbox<AppendEntries> out) {
            if (role == Role.LEADER) {
                out.broadcast(new AppendEntries(currentTerm, List.copyOf(log), commitIndex));
            }
        }

        @Override
        public void update(Mailbox<AppendEntries> in) {
            matched = 0;
            if (in.isEmpty()) {
                return;
            }
            AppendEntries m = in.maxBy(AppendEntries::term);
            updateTerm(m.term());
            if (m.term() == currentTerm) {
                if (role == Role.CANDIDATE) {
                    role = Role.FOLLOWER;
                }
                log = new ArrayList<>(m.entries());
                matched = log.size();
                commitIndex = Math.max(commitIndex, m.leaderCommit());
            }
        }
    }

    final class Acknowledge extends Round<AppendReply> {
        @Override
        public void send(Outbox<AppendReply> out) {
            out.broadcast(new AppendReply(currentTerm, matched));
        }

        @Override
        public void update(Mailbox<AppendReply> in) {
            if (!in.isEmpty()) {
                updateTerm(in.maxBy(AppendReply::term).term());
            }
            if (role == Role.LEADER) {
                int copies = in.count(m -> m.term() == currentTerm && m.matchIndex() == log.size());
                if (2 * copies > n() && lastTerm() == currentTerm) {
                    commitIndex = log.size();
                }
            } else if (matched == 0) {
                maybeTimeOut();
            }
        }
    }

    static final class Claims implements Specification<RaftLog> {
        static boolean samePrefix(RaftLog p, RaftLog q, int length) {
            return length <= p.log.size()
                    && length <= q.log.size()
                    && IntStream.range(0, p.log.size()).allMatch(i -> i >= length || p.log.get(i).equals(q.log.get(i)));
        }

        @Override
        public void specify(Spec<RaftLog> spec) {
            spec.property("election safety", g -> g.forAll(p -> g.forAll(q -> p.role != Role.LEADER
                    || q.role != Role.LEADER
                    || p.currentTerm != q.currentTerm
                    || p.id().equals(q.id()))));
            spec.property("leader completeness", g -> g.forAll(p -> g.forAll(q ->
                    p.role != Role.LEADER || p.currentTerm < q.currentTerm || samePrefix(p, q, q.commitIndex))));
            spec.property("state machine safety",
                    g -> g.forAll(p -> g.forAll(q -> samePrefix(p, q, Math.min(p.commitIndex, q.commitIndex)))));
            spec.reachable("an entry is committed", g -> g.exists(p -> p.commitIndex > 0));
        }
    }
}
