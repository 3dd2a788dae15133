package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/** The Phase King algorithm of Berman and Garay, for n > 4f. */
public final class King extends DecidingProcess<Boolean, Boolean> {
    @Parameter("liars")
    final int f;

    boolean pref;
    boolean majority;
    int mult;

    public King(int f) {
        this.f = f;
    }

    @Override
    protected void init(Boolean v) {
        pref = v;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange(), new Tiebreak());
    }

    final class Exchange extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(pref);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            majority = 2 * in.countOf(true) > n();
            mult = in.countOf(majority);
        }
    }

    final class Tiebreak extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (id().index() == phase()) {
                out.broadcast(majority);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (phase() > f) {
                return;
            }
            Pid king = Pid.of(phase());
            pref = 2 * mult > n() + 2 * f ? majority : in.has(king) && in.from(king);
            if (phase() == f) {
                decide(pref);
            }
        }
    }

    static final class Claims implements Specification<King> {
        @Override
        public void specify(Spec<King> spec) {
            spec.constrain("n > 4f", p -> p.f >= 0 && p.n() > 4 * p.f);
            spec.assume(ValueFaults.synchronousByzantine(p -> p.f));
            spec.property("agreement", Consensus.agreement());
        }
    }
}
