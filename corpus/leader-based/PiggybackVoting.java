package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * LastVoting in two rounds: the estimates of a phase also acknowledge the previous vote.
 * Adapted from Charron-Bost and Schiper, "The Heard-Of model", 2009.
 */
public final class PiggybackVoting extends CoordinatedProcess<Integer, Integer> {
    record Info(Integer x, int ts) {}

    Integer x;
    int ts;
    Integer vote;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Share(), new Adopt());
    }

    final class Share extends Round<Info> {
        @Override
        public void send(Outbox<Info> out) {
            out.broadcast(new Info(x, ts));
        }

        @Override
        public void update(Mailbox<Info> in) {
            Mailbox<Info> fresh = in.where(m -> m.ts() > 0 && m.ts() == phase());
            if (fresh.isMajority()) {
                decide(fresh.any().x());
            }
            if (id().equals(coord()) && in.isMajority()) {
                vote = in.maxBy(Info::ts).x();
            }
        }
    }

    final class Adopt extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vote != null) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            vote = null;
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    static final class Claims implements Specification<PiggybackVoting> {
        @Override
        public void specify(Spec<PiggybackVoting> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.reachable("somebody decides", Consensus.someDecided());
        }
    }
}
