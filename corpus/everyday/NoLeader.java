import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Timestamps without a coordinator: a candidate becomes a vote when a majority names it. */
public final class NoLeader extends DecidingProcess<Integer, Integer> {
    record Vote(int x, int when) {}

    int x;
    int when = -1;
    Integer candidate;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Gather(), new Agree(), new Tally());
    }

    private boolean overHalf(int k) {
        return k + k > n();
    }

    final class Gather extends Round<Vote> {
        @Override
        public void send(Outbox<Vote> out) {
            out.broadcast(new Vote(x, when));
        }

        @Override
        public void update(Mailbox<Vote> in) {
            if (!overHalf(in.size())) {
                candidate = null;
                return;
            }
            int newest = in.maxBy(Vote::when).when();
            candidate = in.senders().stream()
                    .filter(q -> in.from(q).when() == newest)
                    .mapToInt(q -> in.from(q).x())
                    .min()
                    .getAsInt();
        }
    }

    final class Agree extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (candidate != null) {
                out.broadcast(candidate);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() > 0 && overHalf(in.countOf(in.smallestMostOften()))) {
                x = in.smallestMostOften();
                when = phase();
            }
        }
    }

    final class Tally extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (when == phase()) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (overHalf(in.size())) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<NoLeader> {
        @Override
        public void specify(Spec<NoLeader> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
