package third;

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
 * L-Consensus (Dobre and Suri, "One-step Consensus with Zero-Degradation", DSN 2006).
 *
 * <p>It decides in one step if the proposals are equal and the leader is stable, and else in two stable steps. Changed:
 * the coordinator stands for the output of Omega, and the wait for n - f messages is an assumption on every round.
 * Left out: the DECIDE messages.
 */
public final class LConsensus extends CoordinatedProcess<Integer, Integer> {
    record Prop(Integer est, Pid ld) {}

    @Parameter("crashes")
    final int f;

    Integer est;

    public LConsensus(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        est = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    final class Exchange extends Round<Prop> {
        @Override
        public void send(Outbox<Prop> out) {
            out.broadcast(new Prop(est, coord()));
        }

        @Override
        public void update(Mailbox<Prop> in) {
            Pid ld = coord();
            if (in.has(ld) && in.count(m -> m.ld().equals(ld)) > n() / 2) {
                est = in.from(ld).est();
                if (in.countOf(new Prop(est, ld)) >= n() - f) {
                    decide(est);
                }
            } else if (!in.isEmpty()) {
                Integer v = in.smallestMostOften(Prop::est);
                if (in.count(m -> m.est().equals(v)) >= n() - 2 * f) {
                    est = v;
                }
            }
        }
    }

    static final class Claims implements Specification<LConsensus> {
        @Override
        public void specify(Spec<LConsensus> spec) {
            spec.constrain("n > 3f", p -> p.f >= 0 && p.n() > 3L * p.f);
            spec.assume(PerRound.allButAtMost(p -> p.f));
            Consensus.claim(spec, p -> p.est);
            spec.termination("all decide in two stable rounds")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
