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

/**
 * Byzantine reliable broadcast (Bracha, "Asynchronous Byzantine Agreement Protocols", 1987). The first f processes may
 * lie, and the sender may be among them. Messages are repeated in every phase.
 */
public final class BrachaBroadcastDraft extends DecidingProcess<Integer, Integer> {
    @Parameter("1")
    final int f;

    @Parameter("0")
    final int sender;

    public BrachaBroadcastDraft(int f, int sender) {
        this.f = f;
        this.sender = sender;
    }

    Integer payload;
    Integer echoed;
    Integer ready;

    @Override
    protected void init(Integer input) {
        payload = input;
    }

    boolean correct() {
        return id().index() >= f;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Initial(), new Echo(), new Ready());
    }

    final class Initial extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().index() == sender) {
                out.broadcast(payload);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            Pid source = Pid.of(sender);
            if (echoed == null && in.has(source)) {
                echoed = in.from(source);
            }
        }
    }

    final class Echo extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (echoed != null) {
                out.broadcast(echoed);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (ready == null && !in.isEmpty()) {
                Integer v = in.smallestMostOften();
                if (2 * in.countOf(v) > n() + f) {
                    ready = v;
                }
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
            int support = in.countOf(v);
            if (ready == null && support >= f + 1) {
                ready = v;
            }
            if (!decided() && support >= 2 * f + 1) {
                decide(v);
            }
        }
    }

    static final class Claims implements Specification<BrachaBroadcastDraft> {
        @Override
        public void specify(Spec<BrachaBroadcastDraft> spec) {
            spec.constrain("n > 3f", p -> p.f >= 0 && p.n() > 3 * p.f);
            spec.constrain("the sender is a process", p -> 0 <= p.sender && p.sender < p.n());
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.property("consistency", g -> g.forAll(p -> g.forAll(q ->
                    !(p.correct() && q.correct() && p.decided() && q.decided()) || p.decision().equals(q.decision()))));
            spec.property("integrity", g -> g.forAll(s -> s.id().index() != s.sender || !s.correct()
                    || g.forAll(p -> !p.correct() || !p.decided() || p.decision().equals(s.payload))));
            spec.step("no duplication", Consensus.irrevocability());
        }
    }
}
