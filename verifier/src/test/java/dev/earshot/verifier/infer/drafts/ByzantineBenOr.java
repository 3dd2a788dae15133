package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * Ben-Or's randomized binary agreement for fewer than n/5 Byzantine processes.
 *
 * <p>Source: M. Ben-Or, "Another advantage of free choice: completely asynchronous agreement protocols", PODC 1983,
 * protocol B.
 *
 * <p>Left out: the probability of termination; it is claimed from the phase in which the coins have agreed. A liar is a
 * process whose messages are altered, so the claims speak of all processes.
 */
public final class ByzantineBenOr extends DecidingProcess<Boolean, Boolean> {
    record Proposal(boolean d, boolean value) {}

    @Parameter("Byzantine processes")
    final int t;

    boolean x;
    Proposal proposal = new Proposal(false, false);

    public ByzantineBenOr(int t) {
        this.t = t;
    }

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Report(), new Propose());
    }

    final class Report extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (2 * in.countOf(true) > n() + t) {
                proposal = new Proposal(true, true);
            } else if (2 * in.countOf(false) > n() + t) {
                proposal = new Proposal(true, false);
            } else {
                proposal = new Proposal(false, false);
            }
        }
    }

    final class Propose extends Round<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            out.broadcast(proposal);
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            if (in.count(m -> m.d() && m.value()) >= t + 1) {
                x = true;
            } else if (in.count(m -> m.d() && !m.value()) >= t + 1) {
                x = false;
            } else {
                x = coin();
            }
            if (2 * in.count(m -> m.d() && m.value() == x) > n() + t) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<ByzantineBenOr> {
        @Override
        public void specify(Spec<ByzantineBenOr> spec) {
            spec.constrain("n > 5t", p -> p.t >= 0 && p.n() > 5 * p.t);
            spec.assume(PerRound.allButAtMost(p -> p.t));
            spec.assume(ValueFaults.atMostLiars(p -> p.t));
            spec.property("agreement", Consensus.agreement());
            spec.property("unanimity", Consensus.unanimity(p -> p.x));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.termination("all decide once the values agree")
                    .from("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)))
                    .then()
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
