package dev.earshot.specs.toy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** LastVoting in which a vote expires after ten phases. An outage of 40 rounds after a decision breaks agreement. */
@NullMarked
public final class ToyExpiringVotes extends CoordinatedProcess<Integer, Integer> {
    record Stamped(int x, int ts) {}

    int own;
    int x;
    int ts;
    int vote;
    boolean commit;
    boolean ready;

    public ToyExpiringVotes() {}

    @Override
    protected void init(Integer input) {
        own = input;
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge(), new Decide());
    }

    final class Collect extends Round<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.send(coord(), new Stamped(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            if (id() == coord() && in.isMajority()) {
                vote = in.maxBy(Stamped::ts).x();
                commit = true;
            }
        }
    }

    final class Propose extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id() == coord() && commit) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Acknowledge extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (ts == phase() + 1) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            ready = id() == coord() && in.isMajority();
        }
    }

    final class Decide extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id() == coord() && ready) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord()) && !decided()) {
                decide(in.from(coord()));
            }
            commit = false;
            ready = false;
            if (ts > 0 && phase() + 1 - ts >= 10) {
                x = own;
                ts = 0;
            }
        }
    }

    static final class Claims implements Specification<ToyExpiringVotes> {
        @Override
        public void specify(Spec<ToyExpiringVotes> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
