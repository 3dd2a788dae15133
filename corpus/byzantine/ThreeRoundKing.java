package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;
import java.util.Optional;

/**
 * The phase king algorithm. Source: Berman, Garay and Perry, "Towards Optimal Distributed
 * Consensus", FOCS 1989.
 */
public final class ThreeRoundKing extends DecidingProcess<Boolean, Boolean> {
    boolean x;
    Optional<Boolean> proposal = Optional.empty();
    int support;

    @Parameter("traitors")
    final int t;

    public ThreeRoundKing(int t) {
        this.t = t;
    }

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Value(), new Propose(), new King());
    }

    final class Value extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.countOf(true) >= n() - t) {
                proposal = Optional.of(true);
            } else if (in.countOf(false) >= n() - t) {
                proposal = Optional.of(false);
            } else {
                proposal = Optional.empty();
            }
        }
    }

    final class Propose extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (proposal.isPresent()) {
                out.broadcast(proposal.get());
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.countOf(true) > t) {
                x = true;
            } else if (in.countOf(false) > t) {
                x = false;
            }
            support = in.countOf(x);
        }
    }

    final class King extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (inTurn(phase()).equals(id())) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (support < n() - t && in.has(inTurn(phase()))) {
                x = in.from(inTurn(phase()));
            }
            if (phase() >= t && !decided()) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<ThreeRoundKing> {
        @Override
        public void specify(Spec<ThreeRoundKing> spec) {
            spec.constrain("n > 3t", p -> p.t >= 0 && p.n() > 3 * p.t);
            spec.assume(ValueFaults.synchronousByzantine(p -> p.t));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("unanimity", Consensus.unanimity(p -> p.x));
            spec.termination("all decide")
                    .from("t kings have ruled", g -> g.forAll(p -> p.phase() >= p.t))
                    .then()
                    .then()
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
