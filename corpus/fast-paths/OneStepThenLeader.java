package unseen;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * "Consensus in One Communication Step" (Brasileiro, Greve, Mostefaoui, Raynal 2001), with a coordinator and
 * timestamps as the underlying consensus. The paper reads exactly n - f proposals and adopts a value that n - 2f carry;
 * a mailbox may be larger, so here it is a value that all but f of them carry. Left out: the relay of decisions.
 */
public final class OneStepThenLeader extends CoordinatedProcess<Integer, Integer> {
    record Estimate(int value, int ts) {}

    @Parameter("crashes")
    final int f;

    int est;
    int ts = -1;
    Optional<Integer> pick = Optional.empty();

    public OneStepThenLeader(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        est = input;
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new Proposed());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Gather(), new Impose(), new Echo());
    }

    final class Proposed extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(est);
        }

        @Override
        public boolean enough(Mailbox<Integer> in) {
            return in.size() >= n() - f;
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() < n() - f) {
                return;
            }
            int v = in.smallestMostOften();
            int copies = in.countOf(v);
            if (copies >= in.size() - f) {
                est = v;
            }
            if (copies >= n() - f) {
                decide(v);
            }
        }
    }

    final class Gather extends ToCoordinator<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            out.send(coord(), new Estimate(est, ts));
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            pick = in.isMajority() ? Optional.of(in.maxBy(Estimate::ts).value()) : Optional.empty();
        }
    }

    final class Impose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            pick.ifPresent(out::broadcast);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                est = in.from(coord());
                ts = phase();
            }
        }
    }

    final class Echo extends Round<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            out.broadcast(new Estimate(est, ts));
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            var fresh = in.where(m -> m.ts() == phase());
            if (fresh.isMajority()) {
                decide(fresh.any().value());
            }
        }
    }

    static final class Claims implements Specification<OneStepThenLeader> {
        @Override
        public void specify(Spec<OneStepThenLeader> spec) {
            spec.constrain("f < n/3", p -> 0 <= p.f && 3 * p.f < p.n());
            spec.assume(PerRound.allButAtMost(p -> p.f)).in(Proposed.class);
            Consensus.claim(spec, p -> p.est);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
