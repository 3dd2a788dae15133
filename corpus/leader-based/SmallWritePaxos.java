package published;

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
 * Paxos that reads n - f acceptors and writes f + 1. Source: the simple quorums of Howard,
 * Malkhi and Spiegelman, "Flexible Paxos", 2016.
 */
public final class SmallWritePaxos extends CoordinatedProcess<Integer, Integer> {
    record P1b(int vrnd, int vval) {}

    int vrnd = -1;
    int vval;
    int cval;
    boolean active;

    @Parameter("tolerated crashes")
    final int f;

    public SmallWritePaxos(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        vval = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1b(), new Phase2a(), new Phase2b());
    }

    final class Phase1b extends Round<P1b> {
        @Override
        public void send(Outbox<P1b> out) {
            out.send(coord(), new P1b(vrnd, vval));
        }

        @Override
        public void update(Mailbox<P1b> in) {
            active = in.size() >= n() - f;
            if (active) {
                int highest = -2;
                for (Pid q : in.senders()) {
                    P1b m = in.from(q);
                    if (m.vrnd() > highest) {
                        highest = m.vrnd();
                        cval = m.vval();
                    }
                }
            }
        }
    }

    final class Phase2a extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (active) {
                out.broadcast(cval);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                vrnd = phase();
                vval = in.from(coord());
            }
        }
    }

    final class Phase2b extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vrnd == phase()) {
                out.broadcast(vval);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() > f) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<SmallWritePaxos> {
        @Override
        public void specify(Spec<SmallWritePaxos> spec) {
            spec.constrain("n > 2f", p -> p.f >= 0 && p.n() > 2 * p.f);
            Consensus.claim(spec, p -> p.vval);
            spec.termination("all decide")
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
