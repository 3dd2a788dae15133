package fresh;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Leader election by terms, with a Pre-Vote that keeps a cut-off server from disrupting the others.
 *
 * <p>Source: D. Ongaro, "Consensus: bridging theory and practice", dissertation, Stanford 2014, sections 3.4 and 9.6.
 *
 * <p>Left out: the log, and with it the check that a candidate is up to date; replies to heartbeats. A coin stands for
 * the randomized timeout. The field wonTerm only records history for the claims.
 */
public final class PreVoteElection extends RoundProcess<Integer, Integer> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }

    record Reply(int term, boolean granted) {}

    record Request(int term, Pid candidate) {}

    int term;
    Pid votedFor;
    Role role = Role.FOLLOWER;
    boolean hasLeader;
    boolean timedOut;
    PidSet preGranted = PidSet.empty();
    int wonTerm;

    @Override
    protected void init(Integer input) {
        timedOut = id().index() == 0;
    }

    private void observe(int seen) {
        if (seen > term) {
            term = seen;
            votedFor = null;
            role = Role.FOLLOWER;
            timedOut = false;
        }
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new PreVote(), new PreVoteReply(), new RequestVote(), new Vote(), new Heartbeat());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class PreVote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (timedOut) {
                out.broadcast(term + 1);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            preGranted = hasLeader ? PidSet.empty() : in.where(t -> t > term).senders();
        }
    }

    final class PreVoteReply extends Round<Reply> {
        @Override
        public void send(Outbox<Reply> out) {
            out.sendEach(q -> new Reply(term, preGranted.contains(q)));
        }

        @Override
        public void update(Mailbox<Reply> in) {
            if (!in.isEmpty()) {
                observe(in.maxBy(Reply::term).term());
            }
            if (timedOut && 2 * in.count(Reply::granted) > n()) {
                term++;
                role = Role.CANDIDATE;
                votedFor = id();
            }
            timedOut = false;
        }
    }

    final class RequestVote extends Round<Request> {
        @Override
        public void send(Outbox<Request> out) {
            if (role == Role.CANDIDATE) {
                out.broadcast(new Request(term, id()));
            }
        }

        @Override
        public void update(Mailbox<Request> in) {
            if (in.isEmpty()) {
                return;
            }
            Request m = in.maxBy(Request::term);
            observe(m.term());
            if (m.term() == term && votedFor == null) {
                votedFor = m.candidate();
            }
        }
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (votedFor != null) {
                out.send(votedFor, term);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (role == Role.CANDIDATE && 2 * in.countOf(term) > n()) {
                role = Role.LEADER;
                wonTerm = term;
            }
        }
    }

    final class Heartbeat extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (role == Role.LEADER) {
                out.broadcast(term);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                observe(in.max());
            }
            hasLeader = role == Role.LEADER || in.countOf(term) > 0;
            if (hasLeader && role == Role.CANDIDATE) {
                role = Role.FOLLOWER;
            }
            timedOut = !hasLeader && coin();
        }
    }

    static final class Claims implements Specification<PreVoteElection> {
        @Override
        public void specify(Spec<PreVoteElection> spec) {
            spec.property("election safety", g -> g.forAll(p -> g.forAll(q ->
                    p.wonTerm == 0 || p.wonTerm != q.wonTerm || p.id().equals(q.id()))));
            spec.step("terms never fall", (before, after) -> before.forAll(p -> p.term <= after.at(p).term));
            spec.reachable("a second term has a leader", g -> g.exists(p -> p.wonTerm >= 2));
            spec.termination("a server that times out alone is elected")
                    .from("nobody has a leader, and one of the highest term times out", g -> g.exists(c -> c.timedOut
                            && g.forAll(q -> !q.hasLeader && q.term <= c.term && (!q.timedOut || q.id().equals(c.id())))))
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.majority())
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.majority())
                    .then()
                    .when(PerRound.complete())
                    .then("all follow a leader", g -> g.exists(l -> l.role == Role.LEADER
                            && g.forAll(q -> q.hasLeader && q.term == l.term)));
        }
    }
}
