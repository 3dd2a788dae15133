package fresh;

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
 * The commit and recovery protocols of Tempo, which agree on the timestamp of one command.
 *
 * <p>Source: V. Enes, C. Baquero, A. Gotsman, P. Sutra, "Efficient replication via timestamp stability", EuroSys 2021.
 *
 * <p>Left out: other commands (the input is the clock of a process), promises, execution and partitions. The command is
 * submitted at p0 and known to all; the fast quorum is the first n/2 + f processes. The right to recover rotates. Ballots
 * are not divided among the processes: a ballot belongs to whoever gets a recovery quorum to join it.
 */
public final class Tempo extends CoordinatedProcess<Integer, Integer> {
    record Accept(int ballot, int ts, Pid leader) {}

    record Status(boolean committed, int ts, int bal) {}

    record RecAck(int ts, int abal, boolean inFastQuorum, boolean late) {}

    @Parameter("crashes that are tolerated")
    final int f;

    int clock;
    int ts;
    boolean proposed;
    boolean late;
    int bal;
    int abal;
    int myBallot;
    Accept proposal;
    Pid ackTo;
    boolean joined;

    public Tempo(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        clock = input;
        if (id().index() == 0) {
            ts = clock + 1;
            proposed = true;
        }
    }

    int fastQuorum() {
        return n() / 2 + f;
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new MPropose(), new MProposeAck());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new MConsensus(), new MConsensusAck(), new MCommit(), new MRec(), new MRecAck());
    }

    final class MPropose extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().index() == 0) {
                out.broadcast(ts);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty() && id().index() < fastQuorum()) {
                ts = Math.max(in.any(), clock + 1);
                proposed = true;
            }
        }
    }

    final class MProposeAck extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposed) {
                out.send(Pid.of(0), ts);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() == fastQuorum()) {
                Integer t = in.max();
                if (in.countOf(t) >= f) {
                    decide(t);
                } else {
                    proposal = new Accept(1, t, id());
                }
            }
        }
    }

    final class MConsensus extends Round<Accept> {
        @Override
        public void send(Outbox<Accept> out) {
            if (proposal != null) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Accept> in) {
            ackTo = null;
            if (!in.isEmpty()) {
                Accept m = in.maxBy(Accept::ballot);
                if (bal <= m.ballot()) {
                    ts = m.ts();
                    bal = m.ballot();
                    abal = m.ballot();
                    ackTo = m.leader();
                }
            }
        }
    }

    final class MConsensusAck extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ackTo != null) {
                out.send(ackTo, abal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (proposal != null && in.countOf(proposal.ballot()) >= f + 1) {
                decide(proposal.ts());
            }
            proposal = null;
        }
    }

    /** Spreads a commit, and serves as MRecNAck by telling the current ballots. */
    final class MCommit extends Round<Status> {
        @Override
        public void send(Outbox<Status> out) {
            out.broadcast(new Status(decided(), decided() ? decision() : 0, bal));
        }

        @Override
        public void update(Mailbox<Status> in) {
            if (in.exists(Status::committed)) {
                decide(in.any(Status::committed).ts());
            }
            int highest = Math.max(bal, 1);
            if (!in.isEmpty()) {
                highest = Math.max(highest, in.maxBy(Status::bal).bal());
            }
            myBallot = highest + 1;
        }
    }

    final class MRec extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coord()) && !decided()) {
                out.broadcast(myBallot);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            joined = !decided() && in.has(coord()) && bal < in.from(coord());
            if (joined) {
                if (bal == 0 && !proposed) {
                    ts = clock + 1;
                    late = true;
                }
                bal = in.from(coord());
            }
        }
    }

    final class MRecAck extends Round<RecAck> {
        @Override
        public void send(Outbox<RecAck> out) {
            if (joined) {
                out.send(coord(), new RecAck(ts, abal, id().index() < fastQuorum(), late));
            }
        }

        @Override
        public void update(Mailbox<RecAck> in) {
            if (in.size() < n() - f) {
                return;
            }
            int t;
            if (in.exists(m -> m.abal() != 0)) {
                t = in.maxBy(RecAck::abal).ts();
            } else if (in.has(Pid.of(0)) || in.exists(m -> m.inFastQuorum() && m.late())) {
                t = in.maxBy(RecAck::ts).ts();
            } else {
                t = in.where(RecAck::inFastQuorum).maxBy(RecAck::ts).ts();
            }
            proposal = new Accept(myBallot, t, id());
        }
    }

    static final class Claims implements Specification<Tempo> {
        @Override
        public void specify(Spec<Tempo> spec) {
            spec.constrain("1 <= f < n/2", p -> 1 <= p.f && 2 * p.f < p.n());
            spec.given("clocks can advance", g -> g.forAll(p -> 0 <= p.clock && p.clock < 1_000_000));
            spec.property("timestamp agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("a timestamp is above the clocks of a majority", g ->
                    g.forAll(p -> !p.decided() || 2 * g.count(q -> q.clock < p.decision()) > g.n()));
            spec.reachable("a fast commit", g -> g.exists(p -> p.decided()) && g.forAll(p -> p.abal == 0));
            spec.termination("all commit")
                    .then()
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then()
                    .when(PerRound.complete())
                    .then("all have committed", Consensus.allDecided());
        }
    }
}
