import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Even processes are in the east, odd ones in the west. A takeover needs both regions, a commit only one. */
public final class TwoRegions extends CoordinatedProcess<Integer, Integer> {
    static final int EAST = 0, WEST = 1;

    record Held(Integer x, int ts) {}

    Integer x;
    Integer plan;
    int ts = -1;

    boolean wins(PidSet heard, int region) {
        long present = heard.stream().filter(q -> q.index() % 2 == region).count();
        long members = PidSet.all(n()).stream().filter(q -> q.index() % 2 == region).count();
        return present > members - present;
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Takeover(), new Push(), new Commit());
    }

    final class Takeover extends Round<Held> {
        @Override
        public void send(Outbox<Held> out) {
            out.send(coord(), new Held(x, ts));
        }

        @Override
        public void update(Mailbox<Held> in) {
            boolean both = wins(in.senders(), EAST) && wins(in.senders(), WEST);
            plan = both ? in.maxBy(Held::ts).x() : null;
        }
    }

    final class Push extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (plan != null) out.broadcast(plan);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase();
            }
        }
    }

    final class Commit extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ts == phase()) out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (wins(in.senders(), EAST) || wins(in.senders(), WEST)) decide(in.any());
        }
    }

    static final class Claims implements Specification<TwoRegions> {
        @Override
        public void specify(Spec<TwoRegions> spec) {
            spec.constrain("no region is empty", p -> p.n() >= 2);
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
