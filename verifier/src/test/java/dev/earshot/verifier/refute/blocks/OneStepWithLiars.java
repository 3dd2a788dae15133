package dev.earshot.verifier.refute.blocks;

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

/** Adopts the most frequent of q1 values, and decides on q2 equal ones. The first f lie. Nothing relates the three. */
public final class OneStepWithLiars extends DecidingProcess<Integer, Integer> {
    @Parameter("how many may lie")
    final int f;

    @Parameter("the quorum to adopt")
    final int q1;

    @Parameter("the quorum to decide")
    final int q2;

    Integer x;

    public OneStepWithLiars(int f, int q1, int q2) {
        this.f = f;
        this.q1 = q1;
        this.q2 = q2;
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() >= q1) {
                x = in.smallestMostOften();
                if (in.countOf(x) >= q2) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<OneStepWithLiars> {
        @Override
        public void specify(Spec<OneStepWithLiars> spec) {
            spec.constrain("1 <= q1 <= n", p -> 1 <= p.q1 && p.q1 <= p.n());
            spec.constrain("1 <= q2 <= n", p -> 1 <= p.q2 && p.q2 <= p.n());
            spec.constrain("0 <= f", p -> 0 <= p.f);
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.property("agreement", Consensus.agreement());
        }
    }
}
