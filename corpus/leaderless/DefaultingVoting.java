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

/**
 * U(T, E) with T = E = n/2 + alpha and the default value 0. Source: Biely et al.,
 * "Tolerating Corrupted Communication", PODC 2007.
 */
public final class DefaultingVoting extends DecidingProcess<Integer, Integer> {
    Integer x;
    Integer vote;

    int threshold() {
        return n() / 2 + alpha;
    }

    @Parameter("altered messages per receiver and round")
    final int alpha;

    public DefaultingVoting(int alpha) {
        this.alpha = alpha;
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Values(), new Votes());
    }

    final class Values extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            Integer v = in.smallestMostOften();
            vote = in.countOf(v) > threshold() ? v : null;
        }
    }

    final class Votes extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vote != null) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            x = 0;
            if (!in.isEmpty()) {
                Integer v = in.smallestMostOften();
                if (in.countOf(v) > alpha) {
                    x = v;
                }
                if (in.countOf(v) > threshold()) {
                    decide(v);
                }
            }
            vote = null;
        }
    }

    static final class Claims implements Specification<DefaultingVoting> {
        @Override
        public void specify(Spec<DefaultingVoting> spec) {
            spec.constrain("n > 2 alpha", p -> p.alpha >= 0 && p.n() > 2 * p.alpha);
            spec.assume(ValueFaults.atMostAltered(p -> p.alpha));
            spec.assume(ValueFaults.safelyHeardMoreThan(p -> p.threshold()));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("unanimity", Consensus.unanimity(p -> p.x));
            spec.reachable("somebody decides", Consensus.someDecided());
        }
    }
}
