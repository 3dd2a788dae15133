import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule for a cluster that has one spare machine. */
public final class OneSpare extends DecidingProcess<Integer, Integer> {
    static final int SPARES = 1;

    Integer current;
    int bar;

    @Override
    protected void init(Integer input) {
        bar = n() - SPARES;
        current = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Swap());
    }

    final class Swap extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(current);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() < bar) return;
            current = in.smallestMostOften();
            int support = in.countOf(current);
            if (support > bar) decide(current);
        }
    }

    static final class Claims implements Specification<OneSpare> {
        @Override
        public void specify(Spec<OneSpare> spec) {
            spec.constrain("at least four", p -> p.n() >= 4);
            Consensus.claim(spec, p -> p.current);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
