import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** Randomized binary consensus for t crashes (Ben-Or, "Another Advantage of Free Choice", PODC 1983). */
public final class BenOrDraft extends DecidingProcess<Boolean, Boolean> {
    enum Proposal { ZERO, ONE, UNSURE }

    @Parameter("1")
    final int t;

    public BenOrDraft(int t) {
        this.t = t;
    }

    boolean x;
    Proposal proposal = Proposal.UNSURE;

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Report(), new Ratify());
    }

    final class Report extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (2 * in.countOf(true) > n()) {
                proposal = Proposal.ONE;
            } else if (2 * in.countOf(false) > n()) {
                proposal = Proposal.ZERO;
            } else {
                proposal = Proposal.UNSURE;
            }
        }
    }

    final class Ratify extends Round<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            out.broadcast(proposal);
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            int ones = in.countOf(Proposal.ONE);
            int zeros = in.countOf(Proposal.ZERO);
            if (ones > 0) {
                x = true;
            } else if (zeros > 0) {
                x = false;
            } else {
                x = coin();
            }
            if (ones > t || zeros > t) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<BenOrDraft> {
        @Override
        public void specify(Spec<BenOrDraft> spec) {
            spec.constrain("n > 2t", p -> p.t >= 0 && p.n() > 2 * p.t);
            spec.assume(PerRound.allButAtMost(p -> p.t));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
