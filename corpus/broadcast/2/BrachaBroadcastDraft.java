import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.List;

/** Double-echo reliable broadcast (Bracha, "Asynchronous Byzantine Agreement Protocols", 1987). The sender is p0. */
public final class BrachaBroadcastDraft extends DecidingProcess<Integer, Integer> {
    @Parameter("f")
    final int f;

    public BrachaBroadcastDraft(int f) {
        this.f = f;
    }

    Integer message;
    Integer echo;
    Integer ready;

    @Override
    protected void init(Integer input) {
        message = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Initial(), new Echo(), new Ready());
    }

    final class Initial extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (position() == 0) {
                out.broadcast(message);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (echo == null && in.has(Pid.of(0))) {
                echo = in.from(Pid.of(0));
            }
        }
    }

    final class Echo extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (echo != null) {
                out.broadcast(echo);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (ready != null || in.isEmpty()) {
                return;
            }
            Integer v = in.smallestMostOften();
            if (2 * in.countOf(v) > n() + f) {
                ready = v;
            }
        }
    }

    final class Ready extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ready != null) {
                out.broadcast(ready);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isEmpty()) {
                return;
            }
            Integer v = in.smallestMostOften();
            if (ready == null && in.countOf(v) > f) {
                ready = v;
            }
            if (!decided() && in.countOf(v) > 2 * f) {
                decide(v);
            }
        }
    }

    static final class Claims implements Specification<BrachaBroadcastDraft> {
        @Override
        public void specify(Spec<BrachaBroadcastDraft> spec) {
            spec.constrain("n > 3f", p -> p.f >= 0 && p.n() > 3 * p.f);
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.property("consistency", Consensus.agreement());
            spec.step("no duplication", Consensus.irrevocability());
        }
    }
}
