import dev.earshot.specs.*;
import java.util.*;

/**
 * A process decides its value once enough share it, but only after rounds with exactly one and exactly two greetings.
 * It is wrong: two quorums of more than 3n/7 + 1 are disjoint in some groups, first at n = 16.
 */
public final class Greeter extends DecidingProcess<Boolean, Boolean> {
    boolean x;
    boolean heardOne;
    boolean heardTwo;

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote(), new Greet(), new GreetAgain());
    }

    final class Vote extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (heardOne && heardTwo && in.countOf(x) > 3 * n() / 7 + 1) {
                decide(x);
            }
        }
    }

    final class Greet extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            heardOne = in.size() == 1;
        }
    }

    final class GreetAgain extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            heardTwo = in.size() == 2;
        }
    }

    static final class Claims implements Specification<Greeter> {
        @Override
        public void specify(Spec<Greeter> spec) {
            spec.property("agreement", Consensus.agreement());
        }
    }
}
