import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** OneThirdRule, with a print and a log call. */
public final class Chatty extends DecidingProcess<Integer, Integer> {
    private static final Logger LOG = LoggerFactory.getLogger(Chatty.class);

    int x;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            System.out.println("got " + in);
            if (3 * in.size() > 2 * n()) {
                x = in.smallestMostOften();
                if (3 * in.countOf(x) > 2 * n()) {
                    LOG.debug("deciding {}", x);
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<Chatty> {
        @Override
        public void specify(Spec<Chatty> spec) {
            spec.invariant(
                    "locked",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> p.decided(q.x)) > 2 * g.n()));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
