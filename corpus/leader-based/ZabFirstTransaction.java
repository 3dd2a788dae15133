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
 * Discovery, synchronization and broadcast of "Zab: High-performance broadcast for primary-backup systems" (Junqueira,
 * Reed, Serafini 2011), for the first transaction. A new epoch is one more than the largest that a quorum reports.
 * Left out: later transactions, the election (the coordinator is the prospective leader), and COMMIT (all hear ACKs).
 */
public final class ZabFirstTransaction extends CoordinatedProcess<Integer, Integer> {
    enum Leading { NO, DISCOVERING, SYNCHRONIZING, BROADCASTING }

    enum Following { NO, PROMISED, SYNCHRONIZED, LOGGED }

    record History(int epoch, Optional<Integer> transaction) {}

    Integer request;
    int acceptedEpoch;
    int currentEpoch;
    Optional<Integer> history = Optional.empty();
    Following following = Following.NO;

    Leading leading = Leading.NO;
    int newEpoch;
    Optional<Integer> initialHistory = Optional.empty();

    @Override
    protected void init(Integer input) {
        request = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(
                new CEpoch(), new NewEpoch(), new AckEpoch(), new NewLeader(), new AckLeader(), new Propose(), new Ack());
    }

    final class CEpoch extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(coord(), acceptedEpoch);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            following = Following.NO;
            leading = Leading.NO;
            if (in.isMajority()) {
                newEpoch = in.max() + 1;
                leading = Leading.DISCOVERING;
            }
        }
    }

    final class NewEpoch extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (leading == Leading.DISCOVERING) {
                out.broadcast(newEpoch);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord()) && in.from(coord()) > acceptedEpoch) {
                acceptedEpoch = in.from(coord());
                following = Following.PROMISED;
            }
        }
    }

    final class AckEpoch extends ToCoordinator<History> {
        @Override
        public void send(Outbox<History> out) {
            if (following == Following.PROMISED) {
                out.send(coord(), new History(currentEpoch, history));
            }
        }

        @Override
        public void update(Mailbox<History> in) {
            if (leading != Leading.DISCOVERING || !in.isMajority()) {
                leading = Leading.NO;
                return;
            }
            int latest = in.max(History::epoch);
            Mailbox<History> longest = in.where(h -> h.epoch() == latest && h.transaction().isPresent());
            initialHistory = longest.isEmpty() ? Optional.empty() : longest.any().transaction();
            leading = Leading.SYNCHRONIZING;
        }
    }

    final class NewLeader extends FromCoordinator<History> {
        @Override
        public void send(Outbox<History> out) {
            if (leading == Leading.SYNCHRONIZING) {
                out.broadcast(new History(newEpoch, initialHistory));
            }
        }

        @Override
        public void update(Mailbox<History> in) {
            if (following == Following.PROMISED && in.has(coord()) && in.from(coord()).epoch() == acceptedEpoch) {
                currentEpoch = acceptedEpoch;
                history = in.from(coord()).transaction();
                following = Following.SYNCHRONIZED;
            }
        }
    }

    final class AckLeader extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (following == Following.SYNCHRONIZED) {
                out.send(coord(), currentEpoch);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            leading = leading == Leading.SYNCHRONIZING && in.isMajority() ? Leading.BROADCASTING : Leading.NO;
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (leading == Leading.BROADCASTING) {
                out.broadcast(initialHistory.orElse(request));
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (following == Following.SYNCHRONIZED && in.has(coord())) {
                history = Optional.of(in.from(coord()));
                following = Following.LOGGED;
            }
        }
    }

    final class Ack extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (following == Following.LOGGED) {
                history.ifPresent(t -> out.broadcast(t));
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<ZabFirstTransaction> {
        @Override
        public void specify(Spec<ZabFirstTransaction> spec) {
            Consensus.claim(spec, p -> p.request);
            spec.termination("all deliver")
                    .when("the leader hears every epoch",
                            g -> g.forAll(p -> !p.id().equals(p.coord()) || g.heardCount(p) == g.n()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have delivered", Consensus.allDecided());
        }
    }
}
