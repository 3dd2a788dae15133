import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.List;

/**
 * Approximate agreement by the fault-tolerant midpoint (Dolev, Lynch, Pinter, Stark and Weihl, "Reaching Approximate
 * Agreement in the Presence of Faults", 1986; Welch and Lynch 1988), on integers in 0..16.
 */
public final class ApproximateAgreementDraft extends DecidingProcess<Integer, Integer> {
    static final int RANGE = 16;
    static final int STEPS = 4;

    @Parameter("t")
    final int t;

    public ApproximateAgreementDraft(int t) {
        this.t = t;
    }

    int input;
    int x;
    int steps;

    @Override
    protected void init(Integer v) {
        input = v;
        x = v;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Converge());
    }

    final class Converge extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (decided()) {
                return;
            }
            int low = in.smallest(t + 1);
            int high = in.smallest(in.size() - t);
            x = (low + high) / 2;
            if (++steps == STEPS) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<ApproximateAgreementDraft> {
        @Override
        public void specify(Spec<ApproximateAgreementDraft> spec) {
            spec.forbidTelling();
            spec.constrain("n > 3t", p -> p.t >= 0 && p.n() > 3 * p.t);
            spec.given("inputs in range", g -> g.forAll(p -> 0 <= p.input && p.input <= RANGE));
            spec.assume(ValueFaults.synchronousByzantine(p -> p.t));
            spec.property("validity", g -> g.forAll(p -> !p.decided()
                    || g.exists(q -> q.input <= p.decision()) && g.exists(q -> q.input >= p.decision())));
            spec.property("epsilon agreement", g -> g.forAll(p -> g.forAll(q ->
                    !p.decided() || !q.decided() || p.decision() - q.decision() <= 1)));
        }
    }
}
