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
 * Paxos in which a process that knows the outcome tells the next leader. Source: De Prisco,
 * Lampson and Lynch, "Revisiting the Paxos Algorithm", 2000.
 */
public final class CatchUpPaxos extends CoordinatedProcess<Integer, Integer> {
    record Last(int value, int when, boolean known) {}

    int value;
    int when;
    Optional<Integer> begin = Optional.empty();

    @Override
    protected void init(Integer input) {
        value = input;
        when = -1;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Begin(), new Accept());
    }

    final class Collect extends ToCoordinator<Last> {
        @Override
        public void send(Outbox<Last> out) {
            out.send(coord(), new Last(decided() ? decision() : value, when, decided()));
        }

        @Override
        public void update(Mailbox<Last> in) {
            if (in.exists(Last::known)) {
                begin = Optional.of(in.any(Last::known).value());
            } else if (in.isMajority()) {
                begin = Optional.of(in.maxBy(Last::when).value());
            }
        }
    }

    final class Begin extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (begin.isPresent()) {
                out.broadcast(begin.get());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                value = in.from(coord());
                when = phase();
            }
        }
    }

    final class Accept extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (when == phase()) {
                out.broadcast(value);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!decided() && in.isMajority()) {
                decide(in.min());
            }
            begin = Optional.empty();
        }
    }

    static final class Claims implements Specification<CatchUpPaxos> {
        @Override
        public void specify(Spec<CatchUpPaxos> spec) {
            Consensus.claim(spec, p -> p.value);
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
