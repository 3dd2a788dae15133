package third;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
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
 * Fast Paxos (Lamport, 2006), with classic quorums of n - f and fast quorums of n - e acceptors.
 *
 * <p>Changed: only round 0 is fast, and its "any" message is implicit; each phase is a classic round with a rotating
 * coordinator. Every process is proposer, acceptor and learner. Left out: recovery that skips phase 1.
 */
public final class FastPaxos extends DecidingProcess<Integer, Integer> {
    record Report(int vrnd, Integer vval) {}

    @Parameter("failures that a classic round tolerates")
    final int f;

    @Parameter("failures that a fast round tolerates")
    final int e;

    Integer proposed;
    int rnd = 0;
    int vrnd = -1;
    Integer vval;
    Integer cval;

    public FastPaxos(int f, int e) {
        this.f = f;
        this.e = e;
    }

    @Override
    protected void init(Integer input) {
        proposed = input;
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new Propose(), new FastPhase2b());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1a(), new Phase1b(), new Phase2a(), new Phase2b());
    }

    int crnd() {
        return phase() + 1;
    }

    Pid coordinator() {
        return rotating(phase());
    }

    final class Propose extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(proposed);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                vrnd = 0;
                vval = in.any();
            }
        }
    }

    final class FastPhase2b extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vrnd == 0) {
                out.broadcast(vval);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            for (Integer v : in) {
                if (in.countOf(v) >= n() - e) {
                    decide(v);
                }
            }
        }
    }

    final class Phase1a extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coordinator())) {
                out.broadcast(crnd());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coordinator())) {
                rnd = Math.max(rnd, in.from(coordinator()));
            }
        }
    }

    final class Phase1b extends Round<Report> {
        @Override
        public void send(Outbox<Report> out) {
            if (rnd == crnd()) {
                out.send(coordinator(), new Report(vrnd, vval));
            }
        }

        @Override
        public void update(Mailbox<Report> in) {
            cval = null;
            if (in.size() < n() - f) {
                return;
            }
            int k = in.max(Report::vrnd);
            // A value that satisfies the paper's O4 is the most frequent one of round k.
            cval = k == -1 ? proposed : in.where(m -> m.vrnd() == k).smallestMostOften(Report::vval);
        }
    }

    final class Phase2a extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (cval != null) {
                out.broadcast(cval);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coordinator()) && crnd() >= rnd) {
                rnd = crnd();
                vrnd = crnd();
                vval = in.from(coordinator());
            }
        }
    }

    final class Phase2b extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vrnd == crnd()) {
                out.broadcast(vval);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() >= n() - f) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<FastPaxos> {
        @Override
        public void specify(Spec<FastPaxos> spec) {
            spec.constrain("0 <= e <= f", p -> 0 <= p.e && p.e <= p.f);
            spec.constrain("n > 2f", p -> p.n() > 2L * p.f);
            spec.constrain("n > 2e + f", p -> p.n() > 2L * p.e + p.f);
            Consensus.claim(spec, p -> p.proposed);
            spec.reachable("a fast decision", g -> g.exists(p -> p.decided()) && g.forAll(p -> p.rnd == 0));
            spec.termination("all decide")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coordinator()))
                    .then()
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coordinator()))
                    .then()
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
