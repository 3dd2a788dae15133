package tutorial;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** LastVoting in three rounds: the coordinator proposes the most recent value of a majority. */
// region process
public final class LeaderVote extends CoordinatedProcess<Integer, Integer> {
    record Stamped(Integer x, int ts) {}

    Integer x;
    int ts = -1;
    Integer proposal;
    // endregion

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Confirm());
    }

    // region rounds
    final class Collect extends ToCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.send(coord(), new Stamped(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            proposal = in.isMajority() ? in.maxBy(Stamped::ts).x() : null;
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposal != null) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase();
            }
        }
    }

    final class Confirm extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ts == phase()) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }
    // endregion

    static final class Claims implements Specification<LeaderVote> {
        @Override
        public void specify(Spec<LeaderVote> spec) {
            // region claims
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
            // endregion
        }
    }
}
