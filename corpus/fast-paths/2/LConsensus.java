package unseen;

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
 * L-Consensus, from "One-step Consensus with Zero-Degradation" (Dobre, Suri 2006): equal proposals and a stable leader
 * decide in one exchange. The oracle is the last coordinator whose heartbeat came. The threshold n - 2f of n - f
 * messages is "all but f of the mailbox". Left out: the relay of decisions.
 */
public final class LConsensus extends CoordinatedProcess<Integer, Integer> {
    record Prop(int est, Pid leader) {}

    @Parameter("crashes")
    final int f;

    int est;
    Pid ld;

    public LConsensus(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        est = input;
        ld = id();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Omega(), new Exchange());
    }

    final class Omega extends FromCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (coord().equals(id())) out.broadcast(true);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.has(coord())) ld = coord();
        }
    }

    final class Exchange extends Round<Prop> {
        @Override
        public void send(Outbox<Prop> out) {
            out.broadcast(new Prop(est, ld));
        }

        @Override
        public void update(Mailbox<Prop> in) {
            if (in.size() < n() - f) return;
            if (in.has(ld)) {
                int v = in.from(ld).est();
                if (in.countOf(new Prop(v, ld)) >= n() - f) decide(v);
                if (in.stream().filter(m -> m.leader().equals(ld)).count() > n() / 2) {
                    est = v;
                    return;
                }
            }
            est = in.stream()
                    .map(Prop::est)
                    .filter(v -> in.count(m -> m.est() == v) >= in.size() - f)
                    .findFirst()
                    .orElse(est);
        }
    }

    static final class Claims implements Specification<LConsensus> {
        @Override
        public void specify(Spec<LConsensus> spec) {
            spec.constrain("f < n/3", p -> p.f >= 0 && p.n() > 3 * p.f);
            spec.assume(PerRound.allButAtMost(p -> p.f)).in(Exchange.class);
            Consensus.claim(spec, p -> p.est);
            spec.termination("two stable exchanges decide")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
