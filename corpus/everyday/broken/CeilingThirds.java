import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** OneThirdRule with its quorum, two thirds rounded up, in a field. */
public final class CeilingThirds extends DecidingProcess<Integer, Integer> {
    int need;
    int mine;

    static int ceilThird(int a) { return (a + 2) / 3; }

    @Override protected void init(Integer input) {
        need = ceilThird(2 * n());
        mine = input;
    }

    @Override protected List<Round<?>> rounds() { return List.of(new Shout()); }

    final class Shout extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { out.broadcast(mine); }

        @Override public void update(Mailbox<Integer> in) {
            if (in.size() >= need) {
                mine = in.smallestMostOften();
                if (in.countOf(mine) >= need && !decided()) decide(mine);
            }
        }
    }

    static final class Claims implements Specification<CeilingThirds> {
        @Override public void specify(Spec<CeilingThirds> spec) {
            Consensus.claim(spec, p -> p.mine);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
