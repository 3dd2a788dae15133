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

/**
 * LastVoting over any ordered values, with ties broken by the smallest value. Source:
 * Charron-Bost and Schiper, "The Heard-Of model", 2009.
 */
public final class GenericLastVoting<V extends Comparable<V>> extends CoordinatedProcess<V, V> {
    record Pair<W>(W value, int ts) {}

    V x;
    int ts = -1;
    V vote;
    boolean acknowledged;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new First(), new Second(), new Third(), new Fourth());
    }

    final class First extends ToCoordinator<Pair<V>> {
        @Override
        public void send(Outbox<Pair<V>> out) {
            out.send(coord(), new Pair<>(x, ts));
        }

        @Override
        public void update(Mailbox<Pair<V>> in) {
            vote = null;
            if (in.isMajority()) {
                int newest = in.maxBy(m -> m.ts()).ts();
                vote = in.where(m -> m.ts() == newest).min(m -> m.value());
            }
        }
    }

    final class Second extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (vote != null) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase();
            }
        }
    }

    final class Third extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(coord(), ts);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            acknowledged = 2 * in.countOf(phase()) > n();
        }
    }

    final class Fourth extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (acknowledged) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<GenericLastVoting<V>> {
        @Override
        public void specify(Spec<GenericLastVoting<V>> spec) {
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
