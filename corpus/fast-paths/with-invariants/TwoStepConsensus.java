package hinted;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Consensus that decides in two steps despite e crashes, with only max(2e + f, 2f + 1) processes.
 *
 * <p>Source: F. Ryabinin, A. Gotsman, P. Sutra, "Revisiting lower bounds for two-step consensus", PODC 2025; the
 * protocol for the consensus task.
 *
 * <p>Left out: timers, message 1A (a slow ballot is a phase, and its leader rotates) and the Decide message (slow votes
 * go to all). The order of values is reversed, so the smallest wins, and recovery uses all the replies that arrive.
 */
public final class TwoStepConsensus extends CoordinatedProcess<Integer, Integer> {
    record Proposal(Pid proposer, Integer value) {}

    record OneB(int vbal, Integer val, Pid proposer, Integer decided) {}

    @Parameter("crashes that the fast path tolerates")
    final int e;

    @Parameter("crashes that are tolerated")
    final int f;

    Integer initial;
    Integer val;
    Pid proposer;
    int vbal;
    Integer pick;

    public TwoStepConsensus(int e, int f) {
        this.e = e;
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        initial = input;
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new Propose(), new FastVote());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Recover(), new TwoA(), new TwoB());
    }

    final class Propose extends Round<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            out.broadcast(new Proposal(id(), initial));
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            Mailbox<Proposal> acceptable = in.where(m -> !m.proposer().equals(id()) && m.value() <= initial);
            if (!acceptable.isEmpty()) {
                Proposal first = acceptable.any();
                val = first.value();
                proposer = first.proposer();
            }
        }
    }

    final class FastVote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposer != null) {
                out.send(proposer, val);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() + 1 >= n() - e && (val == null || val.equals(initial))) {
                val = initial;
                decide(initial);
            }
        }
    }

    final class Recover extends Round<OneB> {
        @Override
        public void send(Outbox<OneB> out) {
            out.send(coord(), new OneB(vbal, val, proposer, decided() ? decision() : null));
        }

        @Override
        public void update(Mailbox<OneB> in) {
            pick = null;
            if (in.size() < n() - f) {
                return;
            }
            if (in.exists(m -> m.decided() != null)) {
                pick = in.any(m -> m.decided() != null).decided();
            } else if (in.exists(m -> m.vbal() > 0)) {
                pick = in.maxBy(OneB::vbal).val();
            } else {
                pick = initial;
                Mailbox<OneB> votes = in.where(m -> m.proposer() != null && !in.has(m.proposer()));
                if (!votes.isEmpty()) {
                    Integer v = votes.smallestMostOften(OneB::val);
                    if (votes.count(m -> v.equals(m.val())) >= in.size() - e) {
                        pick = v;
                    }
                }
            }
        }
    }

    final class TwoA extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (pick != null) {
                out.broadcast(pick);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                val = in.from(coord());
                vbal = phase() + 1;
            }
        }
    }

    final class TwoB extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vbal == phase() + 1) {
                out.broadcast(val);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() >= n() - f) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<TwoStepConsensus> {
        @Override
        public void specify(Spec<TwoStepConsensus> spec) {
            spec.constrain("0 <= e <= f", p -> 0 <= p.e && p.e <= p.f);
            spec.constrain("n >= max(2e + f, 2f + 1)", p -> p.n() >= 2 * p.e + p.f && p.n() >= 2 * p.f + 1);
            Consensus.claim(spec, p -> p.initial);
            spec.reachable("a fast decision", g -> g.exists(p -> p.decided()) && g.forAll(p -> p.vbal == 0));
            spec.termination("all decide")
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then("all have decided", Consensus.allDecided());

            // the key lemmas of the proof
            spec.invariant("later ballots keep a decision, fast or slow", g -> g.forAll(p -> !p.decided()
                            || (g.exists(d -> p.decided(d.initial) && d.decided(d.initial)
                                            && g.count(q -> d.id().equals(q.proposer)) + 1 >= g.n() - p.e)
                                    && g.forAll(r -> r.vbal == 0 || p.decision().equals(r.val)))
                            || g.count(q -> q.vbal > 0 && g.forAll(r -> r.vbal < q.vbal || p.decision().equals(r.val)))
                                    >= g.n() - p.f))
                    .after(TwoB.class);
            spec.invariant("a fast vote is for another's proposal that is no worse than one's own", g -> g.forAll(p -> g.forAll(q ->
                    !q.id().equals(p.proposer)
                            || (!q.id().equals(p.id()) && q.initial <= p.initial && (p.vbal > 0 || q.initial.equals(p.val))))));
        }
    }
}
