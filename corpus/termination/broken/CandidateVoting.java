import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** LastVoting with the election rule of Raft: a candidate that is up to date proposes its own value. */
public final class CandidateVoting extends CoordinatedProcess<Integer, Integer> {
    int value;
    int lastTerm;
    boolean elected;
    boolean replicated;

    @Override
    protected void init(Integer input) {
        value = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Elect(), new Append(), new Respond(), new Commit());
    }

    private int term() {
        return phase() + 1;
    }

    final class Elect extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(coord(), lastTerm);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            elected = id() == coord() && 2 * in.count(t -> t <= lastTerm) > n();
        }
    }

    final class Append extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (elected) {
                out.broadcast(value);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                value = in.from(coord());
                lastTerm = term();
            }
        }
    }

    final class Respond extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (lastTerm == term()) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            replicated = elected && in.isMajority();
        }
    }

    final class Commit extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (replicated) {
                out.broadcast(value);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            elected = false;
            replicated = false;
        }
    }

    static final class Claims implements Specification<CandidateVoting> {
        @Override
        public void specify(Spec<CandidateVoting> spec) {
            Consensus.claim(spec, p -> p.value);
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
