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

/** Phase King for n > 4t, with two rounds a phase (Berman and Garay, 1989; as in Attiya and Welch, section 5.2.5). */
public final class PhaseKingDraft extends DecidingProcess<Boolean, Boolean> {
    @Parameter("1")
    final int t;

    public PhaseKingDraft(int t) {
        this.t = t;
    }

    boolean preference;
    boolean majority;
    int multiplicity;

    @Override
    protected void init(Boolean input) {
        preference = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange(), new King());
    }

    final class Exchange extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(preference);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            int ones = in.countOf(true);
            int zeros = in.countOf(false);
            majority = ones > zeros;
            multiplicity = Math.max(ones, zeros);
        }
    }

    final class King extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (id().equals(rotating(phase()))) {
                out.broadcast(majority);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            Pid king = rotating(phase());
            if (2 * multiplicity > n() + 2 * t) {
                preference = majority;
            } else {
                preference = in.has(king) && in.from(king);
            }
            if (phase() == t) {
                decide(preference);
            }
        }
    }

    static final class Claims implements Specification<PhaseKingDraft> {
        @Override
        public void specify(Spec<PhaseKingDraft> spec) {
            spec.constrain("n > 4t", p -> p.t >= 0 && p.n() > 4 * p.t);
            spec.assume(ValueFaults.synchronousByzantine(p -> p.t));
            spec.property("agreement", Consensus.agreement());
            spec.property("unanimity", Consensus.unanimity(p -> p.preference));
            spec.step("irrevocability", Consensus.irrevocability());
        }
    }
}
