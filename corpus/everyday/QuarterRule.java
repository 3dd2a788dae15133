import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** The quorums of Fast Paxos: a majority to adopt, three quarters to decide. */
public final class QuarterRule extends DecidingProcess<Integer, Integer> {
    private int classic;
    private int fast;
    int x;

    @Override
    protected void init(Integer input) {
        x = input;
        classic = n() / 2 + 1;
        fast = n() - n() / 4;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Step());
    }

    final class Step extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() >= classic) {
                x = in.smallestMostOften();
                boolean chosen = in.countOf(x) >= fast;
                if (chosen && !decided()) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<QuarterRule> {
        @Override
        public void specify(Spec<QuarterRule> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
