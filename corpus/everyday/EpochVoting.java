import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** LastVoting with epochs counted from one, so that zero can mean "never". */
public final class EpochVoting extends CoordinatedProcess<Integer, Integer> {
    record Pair(Integer v, int epoch) {}

    Integer v;
    int epoch;
    Integer bid;

    int now() { return phase() + 1; }

    @Override protected void init(Integer input) { v = input; }

    @Override protected List<Round<?>> rounds() { return List.of(new Discover(), new Sync(), new Deliver()); }

    final class Discover extends ToCoordinator<Pair> {
        @Override public void send(Outbox<Pair> out) { out.send(coord(), new Pair(v, epoch)); }

        @Override public void update(Mailbox<Pair> in) {
            if (2 * in.size() > n()) bid = in.maxBy(Pair::epoch).v();
            else bid = null;
        }
    }

    final class Sync extends FromCoordinator<Integer> {
        @Override public void send(Outbox<Integer> out) { if (bid != null) out.broadcast(bid); }

        @Override public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                v = in.from(coord());
                epoch = now();
            }
        }
    }

    final class Deliver extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (epoch == now()) out.broadcast(v); }

        @Override public void update(Mailbox<Integer> in) {
            boolean inThisEpoch = epoch > now();
            if (inThisEpoch && 2 * in.size() > n()) decide(v);
        }
    }

    static final class Claims implements Specification<EpochVoting> {
        @Override public void specify(Spec<EpochVoting> spec) {
            Consensus.claim(spec, p -> p.v);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
