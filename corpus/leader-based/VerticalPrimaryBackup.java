package unseen;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/**
 * Vertical Paxos II of "Vertical Paxos and Primary-Backup Replication" (Lamport, Malkhi, Zhou 2009): any one acceptor of
 * a configuration is a read quorum, and all of them are the write quorum. The first process is also the master, and
 * configures those that it hears. The ballot is the phase. Left out: a replicated master, and all votes but the last.
 */
public final class VerticalPrimaryBackup extends CoordinatedProcess<Integer, Integer> {
    enum Step { IDLE, TRANSFERRING, COMPLETE, ACTIVE }

    record NewBallot(PidSet previous, PidSet config) {}

    // master
    PidSet activeConfig;
    PidSet nextConfig = PidSet.empty();
    boolean activated;

    // acceptor
    NewBallot ballot;
    Optional<Integer> vote = Optional.empty();
    boolean voted;

    // leader
    Integer request;
    Step step = Step.IDLE;
    Optional<Integer> safeValue = Optional.empty();

    @Override
    protected void init(Integer input) {
        request = input;
        activeConfig = PidSet.all(n());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Alive(), new Announce(), new Read(), new Transfer(), new Transferred(), new Complete(),
                new Activate(), new Write(), new Written());
    }

    boolean isMaster() {
        return position() == 0;
    }

    void castVote(Mailbox<Integer> in) {
        voted = ballot != null && ballot.config().contains(id()) && in.has(coord());
        if (voted) {
            vote = Optional.of(in.from(coord()));
        }
    }

    void acknowledge(Outbox<Boolean> out) {
        if (voted) {
            out.send(coord(), true);
        }
    }

    boolean isWriteQuorum(PidSet acceptors) {
        return ballot != null && ballot.config().isSubsetOf(acceptors);
    }

    final class Alive extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(true);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            step = Step.IDLE;
            if (isMaster()) {
                nextConfig = in.senders();
            }
        }
    }

    final class Announce extends Round<NewBallot> {
        @Override
        public void send(Outbox<NewBallot> out) {
            if (isMaster() && !nextConfig.isEmpty()) {
                out.broadcast(new NewBallot(activeConfig, nextConfig));
            }
        }

        @Override
        public void update(Mailbox<NewBallot> in) {
            ballot = in.isEmpty() ? null : in.any();
        }
    }

    final class Read extends Round<Optional<Integer>> {
        @Override
        public void send(Outbox<Optional<Integer>> out) {
            if (ballot != null && ballot.previous().contains(id())) {
                out.send(coord(), vote);
            }
        }

        @Override
        public void update(Mailbox<Optional<Integer>> in) {
            if (ballot != null && !in.isEmpty()) {
                safeValue = in.any();
                step = safeValue.isPresent() ? Step.TRANSFERRING : Step.COMPLETE;
            }
        }
    }

    final class Transfer extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (step == Step.TRANSFERRING) {
                safeValue.ifPresent(v -> out.broadcast(v));
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            castVote(in);
        }
    }

    final class Transferred extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            acknowledge(out);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (step == Step.TRANSFERRING) {
                step = isWriteQuorum(in.senders()) ? Step.COMPLETE : Step.IDLE;
            }
        }
    }

    final class Complete extends FromCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (step == Step.COMPLETE) {
                out.broadcast(true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            activated = isMaster() && in.has(coord());
            if (activated) {
                activeConfig = nextConfig;
            }
        }
    }

    final class Activate extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (activated) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            step = step == Step.COMPLETE && !in.isEmpty() ? Step.ACTIVE : Step.IDLE;
        }
    }

    final class Write extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (step == Step.ACTIVE) {
                out.broadcast(safeValue.orElse(request));
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            castVote(in);
        }
    }

    final class Written extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            acknowledge(out);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (step == Step.ACTIVE && isWriteQuorum(in.senders())) {
                decide(safeValue.orElse(request));
            }
        }
    }

    static final class Claims implements Specification<VerticalPrimaryBackup> {
        @Override
        public void specify(Spec<VerticalPrimaryBackup> spec) {
            Consensus.claim(spec, p -> p.request);
            spec.reachable("a leader decides", Consensus.someDecided());
        }
    }
}
