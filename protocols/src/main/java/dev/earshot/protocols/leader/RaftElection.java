package dev.earshot.protocols.leader;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * The election of a leader by terms, as in Raft: a process votes once in each term, and who has the votes of a majority
 * leads.
 *
 * <p>Safe under any heard-of sets: a term has at most one leader. Live if one process stands in a newer term than all
 * others know, all hear of it, and it hears of a majority: it tolerates f &lt; n/2 crashes.
 *
 * <p>Source: D. Ongaro, J. Ousterhout, "In search of an understandable consensus algorithm", USENIX ATC 2014, section 5.2.
 * Terms count from 1; 0 is before the first. That an election timeout runs out is the toss of a coin here. An instance is
 * one election: who knows a leader votes, but does not stand again, and leaders of different terms can come out of it.
 */
public final class RaftElection extends DecidingProcess<Boolean, RaftElection.Leader> {
    /** Who leads, or wants to, in a term. */
    public record Leader(int term, Pid id) {}

    int term;
    /** For whom it has voted in its term. */
    Pid vote;

    /** Input: whether it stands at once. */
    @Override
    protected void init(Boolean stands) {
        term = stands ? 1 : 0;
        vote = id();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Stand(), new Vote(), new Lead());
    }

    /** Candidates ask for votes; a process gives its vote in a term that is newer than its own. */
    final class Stand extends Round<Leader> {
        @Override
        public void send(Outbox<Leader> out) {
            if (term > 0 && vote == id() && !decided()) {
                out.broadcast(new Leader(term, id()));
            }
        }

        @Override
        public void update(Mailbox<Leader> in) {
            if (in.exists(candidate -> candidate.term() > term)) {
                Leader newest = in.maxBy(Leader::term);
                term = newest.term();
                vote = newest.id();
            }
        }

        @Override
        public boolean enough(Mailbox<Leader> in) {
            return in.exists(candidate -> candidate.term() >= term);
        }
    }

    /** All tell the term to whom they gave their vote in it; with a majority of its own term that one leads. */
    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(vote, term);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (term > 0 && 2 * in.countOf(term) > n() && !decided()) {
                decide(new Leader(term, id()));
            }
        }

        @Override
        public boolean enough(Mailbox<Integer> in) {
            return vote != id() || in.isMajority();
        }
    }

    /** Who knows a leader tells it, first of all the leader; who knows of none may stand in the next term. */
    final class Lead extends Round<Leader> {
        @Override
        public void send(Outbox<Leader> out) {
            if (decided()) {
                out.broadcast(decision());
            }
        }

        @Override
        public void update(Mailbox<Leader> in) {
            if (decided()) {
                return;
            }
            if (!in.isEmpty()) {
                decide(in.any());
            } else if (coin()) {
                term = term + 1;
                vote = id();
            }
        }

        @Override
        public boolean enough(Mailbox<Leader> in) {
            return decided() || !in.isEmpty();
        }
    }

    static final class Claims implements Specification<RaftElection> {
        @Override
        public void specify(Spec<RaftElection> spec) {
            spec.invariant("terms are of phases so far", g -> g.forAll(p -> 0 <= p.term && p.term <= g.phase() + 1));
            spec.invariant(
                    "a leader has a majority that votes for nobody else in its term",
                    g -> g.forAll(p -> !p.decided() || 2 * g.count(q -> q.votesForNoneBut(p.decision())) > g.n()));
            spec.invariant(
                    "all that is known of a term's leader agrees",
                    g -> g.forAll(p -> g.forAll(q -> !p.decided()
                            || !q.decided()
                            || p.decision().term() != q.decision().term()
                            || p.decision().id() == q.decision().id())));
            spec.property(
                    "election safety: no two lead in one term",
                    g -> g.forAll(p -> g.forAll(q -> !p.leads()
                            || !q.leads()
                            || p.decision().term() != q.decision().term()
                            || p.id() == q.id())));
            spec.step(
                    "a vote is kept",
                    (before, after) -> before.forAll(p ->
                            after.at(p).term > p.term || after.at(p).term == p.term && after.at(p).vote == p.vote));
            spec.step(
                    "who begins a term knows no leader, and stands in it",
                    (before, after) -> after.forAll(
                            p -> before.exists(q -> q.term == p.term) || !p.decided() && p.vote == p.id()));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "one leads, and another does not know it",
                    g -> g.exists(p -> p.leads()) && g.exists(p -> !p.decided()));
            spec.reachable("a second term begins", g -> g.exists(p -> p.term > 1));
            spec.termination("all know a leader if one stands in a new term")
                    .from(
                            "one stands in a newer term than all others know",
                            g -> g.exists(p -> p.term > 0
                                    && p.vote == p.id()
                                    && !p.decided()
                                    && g.forAll(q -> q.term < p.term || q.id() == p.id())))
                    .when(PerRound.complete())
                    .then(
                            "all vote for it",
                            g -> g.forAll(p -> p.term > 0
                                    && !g.at(p.vote).decided()
                                    && g.forAll(q -> q.term == p.term && q.vote == p.vote)))
                    .when(PerRound.majority())
                    .then("it leads", g -> g.forAll(p -> g.at(p.vote).leads()))
                    .when(PerRound.coordinatorHeardByAll(p -> p.vote))
                    .then("all know a leader", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }

    private boolean leads() {
        return decided() && decision().id() == id();
    }

    private boolean votesForNoneBut(Leader leader) {
        return term > leader.term() || term == leader.term() && vote == leader.id();
    }
}
