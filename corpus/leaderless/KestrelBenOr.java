import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Randomized consensus (Ben-Or). */
public final class KestrelBenOr extends DecidingProcess<Boolean, Boolean> {
    enum Mark { ZERO, ONE, UNSURE }
    boolean x;
    Mark mark = Mark.UNSURE;

    @Override protected void init(Boolean input) { x = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Report(), new Ratify()); }

    final class Report extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }
        @Override public void update(Mailbox<Boolean> in) {
            if (2 * in.countOf(true) > n()) mark = Mark.ONE;
            else if (2 * in.countOf(false) > n()) mark = Mark.ZERO;
            else mark = Mark.UNSURE;
        }
    }

    final class Ratify extends Round<Mark> {
        @Override public void send(Outbox<Mark> out) {
            out.broadcast(mark);
        }
        @Override public void update(Mailbox<Mark> in) {
            int ones = in.countOf(Mark.ONE), zeros = in.countOf(Mark.ZERO);
            if (ones > 0) x = true;
            else if (zeros > 0) x = false;
            else x = coin();
            if (2 * Math.max(ones, zeros) > n()) decide(x);
        }
    }

    static final class Claims implements Specification<KestrelBenOr> {
        @Override public void specify(Spec<KestrelBenOr> spec) {
            spec.assume(PerRound.majority());
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("validity", Consensus.validity(p -> p.x));
        }
    }
}
