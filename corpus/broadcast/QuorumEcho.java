package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Consensus without timestamps. Source: Mostefaoui and Raynal, "Solving Consensus Using
 * Chandra-Toueg's Unreliable Failure Detectors: a General Quorum-Based Approach", DISC 1999.
 */
public final class QuorumEcho extends CoordinatedProcess<Integer, Integer> {
    Integer est;
    Optional<Integer> aux = Optional.empty();

    @Override
    protected void init(Integer input) {
        est = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Lead(), new Echo());
    }

    final class Lead extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coord())) {
                out.broadcast(est);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            aux = in.has(coord()) ? Optional.of(in.from(coord())) : Optional.empty();
        }
    }

    final class Echo extends Round<Optional<Integer>> {
        @Override
        public void send(Outbox<Optional<Integer>> out) {
            out.broadcast(aux);
        }

        @Override
        public void update(Mailbox<Optional<Integer>> in) {
            if (in.exists(Optional::isPresent)) {
                est = in.any(Optional::isPresent).get();
                if (in.forAll(Optional::isPresent)) {
                    decide(est);
                }
            }
        }
    }

    static final class Claims implements Specification<QuorumEcho> {
        @Override
        public void specify(Spec<QuorumEcho> spec) {
            spec.assume(PerRound.majority()).in(Echo.class);
            Consensus.claim(spec, p -> p.est);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
