import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** LastVoting in which a process that has decided only reports its result, which the coordinator then announces. */
public final class ShortcutVoting extends CoordinatedProcess<Integer, Integer> {
    record Status(Integer x, int ts, boolean done) {}

    record Ack() {}

    Integer x;
    int ts;
    Integer vote;
    boolean ready;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge(), new Announce());
    }

    final class Collect extends ToCoordinator<Status> {
        @Override
        public void send(Outbox<Status> out) {
            out.send(coord(), new Status(decided() ? decision() : x, ts, decided()));
        }

        @Override
        public void update(Mailbox<Status> in) {
            if (in.exists(Status::done)) {
                vote = in.any(Status::done).x();
                ready = true;
            } else if (in.isMajority()) {
                vote = in.maxBy(Status::ts).x();
            }
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vote != null && !ready) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!decided() && in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Acknowledge extends ToCoordinator<Ack> {
        @Override
        public void send(Outbox<Ack> out) {
            if (ts == phase() + 1) {
                out.send(coord(), new Ack());
            }
        }

        @Override
        public void update(Mailbox<Ack> in) {
            if (vote != null && in.isMajority()) {
                ready = true;
            }
        }
    }

    final class Announce extends FromCoordinator<Integer> {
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
            vote = null;
            ready = false;
        }
    }

    static final class Claims implements Specification<ShortcutVoting> {
        @Override
        public void specify(Spec<ShortcutVoting> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
