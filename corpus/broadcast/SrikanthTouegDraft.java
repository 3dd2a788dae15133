import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;
import java.util.Optional;

/**
 * Authenticated broadcast without signatures (Srikanth and Toueg, "Simulating Authenticated Broadcasts to Derive Simple
 * Fault-Tolerant Algorithms", 1987). The input says whether a process received the init message. The first
 * t = (n - 1) / 3 processes may be Byzantine.
 */
public final class SrikanthTouegDraft extends RoundProcess<Boolean, Boolean> {
    boolean gotInit;
    boolean echoing;
    boolean accepted;
    PidSet echoes = PidSet.empty();

    int t() {
        return (n() - 1) / 3;
    }

    boolean correct() {
        return id().index() >= t();
    }

    @Override
    protected void init(Boolean input) {
        gotInit = input;
        echoing = input;
    }

    @Override
    protected Optional<Boolean> output() {
        return accepted ? Optional.of(true) : Optional.empty();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Echo());
    }

    final class Echo extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(echoing);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            echoes = echoes.or(in.where(echo -> echo).senders());
            echoing |= echoes.size() >= t() + 1;
            accepted |= echoes.size() >= n() - t();
        }
    }

    static final class Claims implements Specification<SrikanthTouegDraft> {
        @Override
        public void specify(Spec<SrikanthTouegDraft> spec) {
            spec.assume(ValueFaults.onlyFirstLie(p -> p.t()));
            spec.property("unforgeability",
                    g -> g.exists(p -> p.correct() && p.gotInit) || g.none(p -> p.correct() && p.accepted));
            spec.reachable("a correct process accepts", g -> g.exists(p -> p.correct() && p.accepted));
        }
    }
}
