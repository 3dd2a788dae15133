import dev.earshot.specs.*;
import java.util.List;

/**
 * Asynchronous k-set agreement for f &lt; k (Chaudhuri, "More Choices Allow More Faults", 1993): wait for n - f
 * values, and decide the smallest.
 */
public final class SetAgreementDraft extends DecidingProcess<Integer, Integer> {
    @Parameter("f")
    final int f;

    public SetAgreementDraft(int f) {
        this.f = f;
    }

    int proposal;

    @Override
    protected void init(Integer input) {
        proposal = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    final class Exchange extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(proposal);
        }

        @Override
        public boolean enough(Mailbox<Integer> in) {
            return in.size() >= n() - f;
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!decided() && enough(in)) {
                decide(in.min());
            }
        }
    }

    static final class Claims implements Specification<SetAgreementDraft> {
        @Override
        public void specify(Spec<SetAgreementDraft> spec) {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.property("at most f + 1 values", Consensus.atMost(p -> p.f + 1));
            spec.property("validity", g -> g.forAll(p -> !p.decided() || g.exists(q -> p.decided(q.proposal))));
            spec.step("irrevocability", Consensus.irrevocability());
        }
    }
}
