import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.*;

/** All send 0, and a process is fooled a round after it has first heard 3. The claim is wrong, since a liar may send any number. */
public final class Fooled extends DecidingProcess<Boolean, Boolean> {
    boolean heardThree;
    boolean isFooled;

    @Override
    protected void init(Boolean input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Tell());
    }

    final class Tell extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(0);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            isFooled = heardThree;
            heardThree = round() == 0 && in.exists(told -> told == 3);
        }
    }

    static final class Claims implements Specification<Fooled> {
        @Override
        public void specify(Spec<Fooled> spec) {
            spec.constrain("two", p -> p.n() == 2);
            spec.assume(ValueFaults.atMostLiars(p -> 1));
            spec.property("nobody is fooled", g -> g.none(p -> p.isFooled));
        }
    }
}
