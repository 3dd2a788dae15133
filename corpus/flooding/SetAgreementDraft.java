import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Asynchronous k-set agreement with fewer than k crashes (Chaudhuri, "More Choices Allow More Faults", 1993): wait for
 * n - f inputs, and decide the smallest.
 */
public final class SetAgreementDraft extends DecidingProcess<Integer, Integer> {
    @Parameter("2")
    final int k;

    @Parameter("1")
    final int f;

    public SetAgreementDraft(int k, int f) {
        this.k = k;
        this.f = f;
    }

    int value;

    @Override
    protected void init(Integer input) {
        value = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    final class Exchange extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(value);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!decided() && in.size() >= n() - f) {
                decide(in.stream().min(Integer::compare).orElseThrow());
            }
        }
    }

    static final class Claims implements Specification<SetAgreementDraft> {
        @Override
        public void specify(Spec<SetAgreementDraft> spec) {
            spec.constrain("f < k and f < n", p -> 0 <= p.f && p.f < p.k && p.f < p.n());
            spec.property("k-agreement", Consensus.atMost(p -> p.k));
            spec.property("validity", Consensus.validity(p -> p.value));
            spec.step("irrevocability", Consensus.irrevocability());
        }
    }
}
