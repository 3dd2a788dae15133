import dev.earshot.specs.*;
import java.util.*;

/** LastVoting whose timestamps stop at 5. It is wrong: from then on, an old vote looks as new as a decided one. */
public final class CappedStamp extends CoordinatedProcess<Integer, Integer> {
    record Estimate(int x, int ts) {}

    int x;
    int ts;
    int vote;
    boolean commit;
    boolean fresh;
    boolean ready;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge(), new Decide());
    }

    final class Collect extends Round<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            out.send(coord(), new Estimate(x, ts));
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            commit = id().equals(coord()) && in.isMajority();
            if (commit) {
                vote = in.maxBy(Estimate::ts).x();
            }
        }
    }

    final class Propose extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (commit) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            fresh = in.has(coord());
            if (fresh) {
                x = in.from(coord());
                ts = Math.min(phase() + 1, 5);
            }
        }
    }

    final class Acknowledge extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (fresh) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            ready = commit && in.isMajority();
        }
    }

    final class Decide extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ready) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
        }
    }

    static final class Claims implements Specification<CappedStamp> {
        @Override
        public void specify(Spec<CappedStamp> spec) {
            spec.property("agreement", Consensus.agreement());
        }
    }
}
