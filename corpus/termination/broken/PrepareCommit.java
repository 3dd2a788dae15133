import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** LastVoting in the vocabulary of BFT protocols: a validator locks on the block that it has prepared. */
public final class PrepareCommit extends CoordinatedProcess<Integer, Integer> {
    static final int NEVER = -1;

    record ViewChange(int block, int lockedIn) {}

    int block;
    int lockedIn = NEVER;
    Integer proposal;

    @Override
    protected void init(Integer input) {
        block = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new NewView(), new Prepare(), new Commit());
    }

    final class NewView extends ToCoordinator<ViewChange> {
        @Override
        public void send(Outbox<ViewChange> out) {
            out.send(coord(), new ViewChange(block, lockedIn));
        }

        @Override
        public void update(Mailbox<ViewChange> in) {
            if (in.isMajority()) {
                proposal = in.maxBy(ViewChange::lockedIn).block();
            }
        }
    }

    final class Prepare extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposal != null) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            proposal = null;
            if (in.has(coord())) {
                int offered = in.from(coord());
                if (lockedIn == NEVER || offered == block) {
                    block = offered;
                    lockedIn = phase();
                }
            }
        }
    }

    final class Commit extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (lockedIn == phase()) {
                out.broadcast(block);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<PrepareCommit> {
        @Override
        public void specify(Spec<PrepareCommit> spec) {
            Consensus.claim(spec, p -> p.block);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
