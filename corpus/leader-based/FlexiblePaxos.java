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
 * Flexible Paxos (Howard, Malkhi and Spiegelman, 2016), after their FPaxos.tla.
 *
 * <p>Only quorums of different phases must intersect. Changed: quorums are given by their sizes, the ballot is the
 * number of the phase, and its leader rotates.
 */
public final class FlexiblePaxos extends DecidingProcess<Integer, Integer> {
    record Promise(int mbal, Integer mval) {}

    @Parameter("size of a phase 1 quorum")
    final int q1;

    @Parameter("size of a phase 2 quorum")
    final int q2;

    Integer value;
    int maxBal = -1;
    int maxVBal = -1;
    Integer maxVal;
    Integer proposal;

    public FlexiblePaxos(int q1, int q2) {
        this.q1 = q1;
        this.q2 = q2;
    }

    @Override
    protected void init(Integer input) {
        value = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1a(), new Phase1b(), new Phase2a(), new Phase2b());
    }

    Pid leader() {
        return rotating(phase());
    }

    final class Phase1a extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(leader())) {
                out.broadcast(phase());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(leader()) && in.from(leader()) > maxBal) {
                maxBal = in.from(leader());
            }
        }
    }

    final class Phase1b extends Round<Promise> {
        @Override
        public void send(Outbox<Promise> out) {
            if (maxBal == phase()) {
                out.send(leader(), new Promise(maxVBal, maxVal));
            }
        }

        @Override
        public void update(Mailbox<Promise> in) {
            proposal = null;
            if (id().equals(leader()) && in.size() >= q1) {
                Promise latest = in.maxBy(Promise::mbal);
                proposal = latest.mbal() == -1 ? value : latest.mval();
            }
        }
    }

    final class Phase2a extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposal != null) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(leader()) && phase() >= maxBal) {
                maxBal = phase();
                maxVBal = phase();
                maxVal = in.from(leader());
            }
        }
    }

    final class Phase2b extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (maxVBal == phase()) {
                out.broadcast(maxVal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() >= q2) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<FlexiblePaxos> {
        @Override
        public void specify(Spec<FlexiblePaxos> spec) {
            spec.constrain("quorums exist", p -> 1 <= p.q1 && p.q1 <= p.n() && 1 <= p.q2 && p.q2 <= p.n());
            spec.constrain("q1 + q2 > n", p -> p.q1 > p.n() - p.q2);
            Consensus.claim(spec, p -> p.value);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHeardByAll(p -> p.leader()))
                    .then()
                    .when("the leader hears a phase 1 quorum", g -> g.forAll(p -> g.heardCount(g.at(p.leader())) >= p.q1))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.leader()))
                    .then()
                    .when(PerRound.allButAtMost(p -> p.n() - p.q2))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
