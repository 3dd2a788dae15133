package unseen;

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
 * "Leader-Based Consensus" (Mostefaoui, Raynal 2001): take the leader's estimate, filter to at most one value, then
 * adopt or decide it. There are no timestamps, so the third exchange must wait for a majority.
 * Left out: the reliable broadcast of decisions; the leader oracle is the coordinator.
 */
public final class LeaderBasedConsensus extends CoordinatedProcess<String, String> {
    String est;
    Optional<String> aux = Optional.empty();

    @Override
    protected void init(String input) {
        est = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new First(), new Second(), new Third());
    }

    final class First extends FromCoordinator<String> {
        @Override
        public void send(Outbox<String> out) {
            out.broadcast(est);
        }

        @Override
        public void update(Mailbox<String> in) {
            if (in.has(coord())) {
                est = in.from(coord());
            }
        }
    }

    final class Second extends Round<String> {
        @Override
        public void send(Outbox<String> out) {
            out.broadcast(est);
        }

        @Override
        public void update(Mailbox<String> in) {
            aux = in.stream().filter(v -> 2 * in.countOf(v) > n()).findFirst();
        }
    }

    final class Third extends Round<Optional<String>> {
        @Override
        public void send(Outbox<Optional<String>> out) {
            out.broadcast(aux);
        }

        @Override
        public void update(Mailbox<Optional<String>> in) {
            Mailbox<Optional<String>> values = in.where(Optional::isPresent);
            if (!values.isEmpty()) {
                est = values.any().get();
            }
            if (values.isMajority()) {
                decide(est);
            }
        }
    }

    static final class Claims implements Specification<LeaderBasedConsensus> {
        @Override
        public void specify(Spec<LeaderBasedConsensus> spec) {
            spec.assume(PerRound.majority()).in(Third.class);
            Consensus.claim(spec, p -> p.est);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
