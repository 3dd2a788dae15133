package examples;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Global;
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
import java.util.function.IntPredicate;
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

    // The rest is the proof. Its indices count from 0, and "the entry (i, t)" is one with index i and term t. Read the
    // invariants first: they are the argument. The lemmas and the lists of premises only lead the prover through it.

    boolean leads() {
        return state == State.LEADER;
    }

    int term(int i) {
        return log.get(i).term();
    }

    int lastTerm() {
        return termAt(log.size());
    }

    boolean has(int i, int t) {
        return 0 <= i && i < log.size() && term(i) == t;
    }

    boolean atAllIndices(IntPredicate test) {
        return IntStream.range(0, log.size()).allMatch(test);
    }

    /** Whether this leader knows that q has stored index i. */
    boolean counts(Raft q, int i) {
        return matchIndex[q.id().index()] > i;
    }

    static boolean samePrefix(Raft p, Raft q, int length) {
        return length <= p.log.size()
                && length <= q.log.size()
                && IntStream.range(0, length).allMatch(i -> p.log.get(i).equals(q.log.get(i)));
    }

    static boolean majority(Global<Raft> g, Condition<Raft> test) {
        return 2 * g.count(test) > g.n();
    }

    static boolean wins(Raft c, Global<Raft> after) {
        return !c.leads() && after.at(c).leads();
    }

    /** A majority has left term t, or has voted in it for another process than c. */
    static boolean cannotWin(Global<Raft> g, Raft c, int t) {
        return majority(g, r -> r.currentTerm > t
                || (r.currentTerm == t && r.votedFor != null && !r.votedFor.equals(c.id())));
    }

    /** Every leader from term t on has the entry (i, t), and so has every log that ends in a later term. */
    static boolean inherited(Global<Raft> g, int i, int t) {
        return g.forAll(q -> q.has(i, t) || (q.lastTerm() <= t && !(q.leads() && q.currentTerm >= t)));
    }

    /** Leader p has made its entry i, and has or may still get a majority of replies for it. */
    static boolean pending(Global<Raft> g, Raft p, int i) {
        return p.leads()
                && p.has(i, p.currentTerm)
                && majority(g, r -> r.currentTerm <= p.currentTerm || p.counts(r, i));
    }

    /** The entry (i, t) can no longer be lost. A majority alone is not enough for that: see figure 8 of the paper. */
    static boolean locked(Global<Raft> g, int i, int t) {
        return majority(g, r -> r.has(i, t)) && inherited(g, i, t);
    }

    static boolean hasLongestCommit(Global<Raft> g, Raft p) {
        return p.commitIndex > 0 && g.forAll(q -> q.commitIndex <= p.commitIndex);
    }

    static boolean majoritiesHaveTheCommits(Global<Raft> g) {
        return g.forAll(p -> majority(g, r -> samePrefix(p, r, p.commitIndex)));
    }

    static boolean oneLeaderInEachTerm(Global<Raft> g) {
        return g.forAll(p -> g.forAll(q ->
                !p.leads() || !q.leads() || p.currentTerm != q.currentTerm || p.id().equals(q.id())));
    }

    static boolean logsMatch(Global<Raft> g) {
        return g.forAll(p -> g.forAll(q -> p.atAllIndices(i -> !q.has(i, p.term(i)) || samePrefix(p, q, i + 1))));
    }

    static boolean leadersHaveTheCommits(Global<Raft> g) {
        return g.forAll(p -> g.forAll(q ->
                !p.leads() || p.currentTerm < q.currentTerm || samePrefix(p, q, q.commitIndex)));
    }

    static boolean commitsAgree(Global<Raft> g) {
        return g.forAll(p -> g.forAll(q -> samePrefix(p, q, Math.min(p.commitIndex, q.commitIndex))));
    }

    static final class Claims implements Specification<Raft> {
        @Override
        public void specify(Spec<Raft> spec) {
            spec.property("election safety", Raft::oneLeaderInEachTerm);
            spec.property("log matching", Raft::logsMatch);
            spec.property("leader completeness", Raft::leadersHaveTheCommits);
            spec.property("state machine safety", Raft::commitsAgree);
            spec.reachable("an entry is committed", g -> g.exists(p -> p.commitIndex > 0));

            bounds(spec);
            elections(spec);
            logs(spec);
            replication(spec);
            commits(spec);
        }

        /** 1. Each process keeps its numbers in order. */
        private static void bounds(Spec<Raft> spec) {
            spec.invariant("ranges", g -> g.forAll(p -> p.currentTerm >= 1
                    && p.log.size() < Integer.MAX_VALUE
                    && 0 <= p.commitIndex && p.commitIndex <= p.log.size()));
            spec.invariant("indices of a leader", g -> g.forAll(p -> !p.leads() || g.forAll(q -> {
                int next = p.nextIndex[q.id().index()];
                int match = p.matchIndex[q.id().index()];
                return 1 <= next && next - 1 <= p.log.size() && 0 <= match && match <= p.log.size();
            })));
            spec.invariant("terms of entries", g -> g.forAll(p ->
                    p.atAllIndices(i -> 1 <= p.term(i) && p.term(i) <= p.currentTerm)));
            spec.invariant("terms ascend", g -> g.forAll(p ->
                    p.atAllIndices(i -> p.atAllIndices(j -> j > i || p.term(j) <= p.term(i)))));
        }

        /** 2. A term is won at most once, and only with a log that is as good as those of the voters. */
        private static void elections(Spec<Raft> spec) {
            spec.invariant("a leader was elected", g -> g.forAll(p -> !p.leads() || majority(g, r ->
                    r.currentTerm > p.currentTerm || (r.currentTerm == p.currentTerm && p.id().equals(r.votedFor)))));
            spec.invariant("one leader", Raft::oneLeaderInEachTerm);
            spec.invariant("a term with an entry was entered", g -> g.forAll(p ->
                    p.atAllIndices(i -> majority(g, r -> r.currentTerm >= p.term(i)))));
            spec.invariant("a term with an entry is taken", g -> g.forAll(p -> g.forAll(c -> p.atAllIndices(i ->
                    c.currentTerm > p.term(i)
                            || (c.currentTerm == p.term(i) && c.state != State.CANDIDATE)
                            || cannotWin(g, c, p.term(i))))));
            spec.invariant("a vote is for a good log", g -> g.forAll(r -> g.forAll(c -> !c.id().equals(r.votedFor)
                    || c.currentTerm > r.currentTerm
                    || (c.currentTerm == r.currentTerm
                            && (c.state != State.CANDIDATE
                                    || cannotWin(g, c, c.currentTerm)
                                    || r.logOk(new VoteRequest(0, c.lastTerm(), c.log.size())))))));
            spec.lemma("a new leader has a new term", (g, after) -> g.forAll(c -> !wins(c, after)
                            || g.forAll(q -> q.atAllIndices(i -> q.term(i) < c.currentTerm))))
                    .in(GrantVote.class);
            spec.lemma("a new leader has no rival", (g, after) -> oneLeaderInEachTerm(after))
                    .in(GrantVote.class);

            spec.proof("a term with an entry is taken")
                    .using("terms of entries", "a leader was elected", "a term with an entry was entered");
            spec.proof("a vote is for a good log").using("terms of entries", "a leader was elected");
        }

        /** 3. All entries of a term come from one log, which only grows. So an index and a term identify a prefix. */
        private static void logs(Spec<Raft> spec) {
            spec.invariant("a leader has the entries of its term", g -> g.forAll(p -> !p.leads() || g.forAll(q ->
                    q.atAllIndices(i -> q.term(i) != p.currentTerm || p.has(i, p.currentTerm)))));
            spec.lemma("a log stays or follows a leader", (g, after) -> g.forAll(p -> {
                        Raft next = after.at(p);
                        int size = next.log.size();
                        return (size == p.log.size() && samePrefix(next, p, size))
                                || (next.replyTo != null && samePrefix(next, g.at(next.replyTo), size));
                    }))
                    .in(AppendEntries.class);
            spec.invariant("logs match", Raft::logsMatch);
            spec.invariant("a term starts at one index", g -> g.forAll(p -> g.forAll(q -> p.atAllIndices(i ->
                    q.has(i, p.term(i)) || q.atAllIndices(j -> j < i || q.term(j) != p.term(i))))));

            spec.proof("a log stays or follows a leader").using("indices of a leader", "logs match");
            for (String claim :
                    List.of("a leader has the entries of its term", "logs match", "a term starts at one index")) {
                spec.proof(claim)
                        .using("a new leader has a new term", "a new leader has no rival",
                                "a leader has the entries of its term", "a log stays or follows a leader");
            }
        }

        /** 4. The replies to an entry may arrive in different phases. Meanwhile, no election passes the entry by. */
        private static void replication(Spec<Raft> spec) {
            spec.invariant("a reply is true", g -> g.forAll(q -> q.replyTo == null || isTrue(q, g.at(q.replyTo))))
                    .after(AppendEntries.class);
            spec.lemma("an inherited entry stays", (g, after) -> g.forAll(p -> p.atAllIndices(i ->
                            !inherited(g, i, p.term(i)) || after.at(p).has(i, p.term(i)))))
                    .in(AppendEntries.class);
            spec.lemma("an entry stays inherited", (g, after) -> g.forAll(p -> p.atAllIndices(i ->
                            !inherited(g, i, p.term(i)) || inherited(after, i, p.term(i)))))
                    .in(AppendEntries.class);
            spec.invariant("a pending entry is kept", g -> g.forAll(p -> p.atAllIndices(i ->
                    !pending(g, p, i) || g.forAll(q -> !p.counts(q, i) || q.has(i, p.currentTerm)))));
            spec.lemma("a new leader has what its voters inherit", (g, after) -> g.forAll(c -> !wins(c, after)
                            || g.forAll(r -> r.currentTerm != c.currentTerm || !c.id().equals(r.votedFor)
                                    || r.atAllIndices(i -> c.lastTerm() > r.term(i) || c.has(i, r.term(i))))))
                    .in(GrantVote.class);
            spec.lemma("a new leader has the pending entries", (g, after) -> g.forAll(c -> !wins(c, after)
                            || g.forAll(p -> p.atAllIndices(i -> !pending(g, p, i) || c.has(i, p.currentTerm)))))
                    .in(GrantVote.class);
            spec.invariant("a pending entry is inherited", g -> g.forAll(p -> p.atAllIndices(i ->
                    !pending(g, p, i) || inherited(g, i, p.currentTerm))));

            spec.proof("a reply is true").using("indices of a leader", "logs match", "a log stays or follows a leader");
            spec.proof("an inherited entry stays").using("indices of a leader", "terms of entries", "logs match");
            spec.proof("an entry stays inherited")
                    .using("terms of entries", "terms ascend", "an inherited entry stays",
                            "a log stays or follows a leader");
            spec.proof("a pending entry is kept")
                    .using("indices of a leader", "terms of entries", "a reply is true",
                            "a pending entry is inherited", "a log stays or follows a leader",
                            "an inherited entry stays");
            spec.proof("a pending entry is inherited")
                    .using("ranges", "indices of a leader", "terms of entries", "a leader was elected",
                            "a term with an entry was entered", "a reply is true", "a new leader has a new term",
                            "a new leader has no rival", "a new leader has the pending entries",
                            "a log stays or follows a leader", "an entry stays inherited");
            spec.proof("a new leader has what its voters inherit")
                    .using("terms of entries", "terms ascend", "a vote is for a good log",
                            "a term starts at one index");
            spec.proof("a new leader has the pending entries")
                    .using("a new leader has a new term", "a new leader has what its voters inherit",
                            "a pending entry is kept", "a pending entry is inherited");
        }

        /** Whether the reply of q tells the truth, as long as the leader that it goes to is in office. */
        private static boolean isTrue(Raft q, Raft leader) {
            return q.reply != null
                    && q.reply.term() == q.currentTerm
                    && leader.currentTerm >= q.currentTerm
                    && (!leader.leads()
                            || leader.currentTerm != q.currentTerm
                            || (0 <= q.reply.matchIndex() && samePrefix(leader, q, q.reply.matchIndex())));
        }

        /** Whether all that p has committed, the source had committed in no later term. */
        private static boolean commitsFrom(Raft p, Raft source) {
            return p.commitIndex <= source.commitIndex
                    && source.currentTerm <= p.currentTerm
                    && samePrefix(p, source, p.commitIndex);
        }

        /** 5. A leader commits only locked entries. So the longest commit ends in one, which protects all before it. */
        private static void commits(Spec<Raft> spec) {
            spec.lemma("a new commit was pending", (g, after) -> g.forAll(p -> after.at(p).commitIndex == p.commitIndex
                            || (after.at(p).commitIndex > p.commitIndex && pending(g, p, after.at(p).commitIndex - 1))))
                    .in(Respond.class);
            spec.lemma("a new commit is locked", (g, after) -> g.forAll(p -> after.at(p).commitIndex == p.commitIndex
                            || locked(g, after.at(p).commitIndex - 1, p.currentTerm)))
                    .in(Respond.class);
            spec.lemma("an entry stays locked", (g, after) -> g.forAll(p -> !hasLongestCommit(g, p)
                            || locked(after, p.commitIndex - 1, p.termAt(p.commitIndex))))
                    .in(AppendEntries.class);
            spec.lemma("a commit is own or copied", (g, after) -> g.forAll(p -> {
                        Raft next = after.at(p);
                        return (next.commitIndex == p.commitIndex && commitsFrom(next, p))
                                || (next.commitIndex > p.commitIndex
                                        && next.replyTo != null
                                        && commitsFrom(next, g.at(next.replyTo)));
                    }))
                    .in(AppendEntries.class);
            spec.lemma("the longest commit is an old one", (g, after) -> after.forAll(p -> !hasLongestCommit(after, p)
                            || g.exists(q -> hasLongestCommit(g, q) && q.commitIndex == p.commitIndex
                                    && q.has(p.commitIndex - 1, p.termAt(p.commitIndex)))))
                    .in(AppendEntries.class);
            spec.invariant("the longest commit is locked", g -> g.forAll(p ->
                    !hasLongestCommit(g, p) || locked(g, p.commitIndex - 1, p.termAt(p.commitIndex))));
            spec.lemma("a majority had each commit", (g, after) -> majoritiesHaveTheCommits(g))
                    .in(Respond.class);
            spec.lemma("a majority has each commit", (g, after) -> majoritiesHaveTheCommits(after))
                    .in(Respond.class);
            spec.invariant("commits agree", Raft::commitsAgree);
            spec.lemma("a new leader has the longest commit", (g, after) -> g.forAll(c -> !wins(c, after)
                            || g.forAll(p -> !hasLongestCommit(g, p) || samePrefix(c, p, p.commitIndex))))
                    .in(GrantVote.class);
            spec.invariant("leaders have the commits", Raft::leadersHaveTheCommits);

            spec.proof("a new commit is locked")
                    .using("a new commit was pending", "a reply is true", "a pending entry is kept",
                            "a pending entry is inherited");
            spec.proof("a new leader has the longest commit")
                    .using("ranges", "logs match", "the longest commit is locked",
                            "a new leader has what its voters inherit");
            spec.proof("a commit is own or copied")
                    .using("ranges", "indices of a leader", "logs match", "leaders have the commits");
            spec.proof("the longest commit is locked")
                    .using("ranges", "a new commit was pending", "a new commit is locked",
                            "a new leader has the longest commit", "an entry stays locked",
                            "the longest commit is an old one");
            spec.proof("an entry stays locked")
                    .using("ranges", "the longest commit is locked", "an inherited entry stays",
                            "an entry stays inherited");
            spec.proof("the longest commit is an old one").using("a commit is own or copied");
            spec.proof("a majority has each commit")
                    .using("logs match", "a majority had each commit", "a new commit was pending",
                            "a new commit is locked");
            spec.proof("a majority had each commit")
                    .using("ranges", "logs match", "commits agree", "the longest commit is locked");
            spec.proof("commits agree").using("a commit is own or copied", "a majority has each commit");
            spec.proof("leaders have the commits")
                    .using("ranges", "logs match", "commits agree", "a new leader has the longest commit",
                            "a commit is own or copied", "a new commit was pending", "a new commit is locked");
        }
    }
}
