package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Paxos in which the leader of the first ballot needs no promises. Source: Boichat, Dutta,
 * Frolund and Guerraoui, "Deconstructing Paxos", 2003.
 */
public final class EagerFirstBallot extends CoordinatedProcess<Integer, Integer> {
    record Register(Integer val, int written) {}

    Integer val;
    int written = -1;
    Integer toWrite;

    private boolean leads() {
        return coord().equals(id());
    }

    @Override
    protected void init(Integer input) {
        val = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Read(), new Write(), new AckWrite());
    }

    final class Read extends ToCoordinator<Register> {
        @Override
        public void send(Outbox<Register> out) {
            if (phase() > 0) {
                out.send(coord(), new Register(val, written));
            }
        }

        @Override
        public void update(Mailbox<Register> in) {
            toWrite = null;
            if (leads() && phase() == 0) {
                toWrite = val;
            } else if (leads() && in.isMajority()) {
                toWrite = in.maxBy(Register::written).val();
            }
        }
    }

    final class Write extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (toWrite != null) {
                out.broadcast(toWrite);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                val = in.any();
                written = phase();
            }
        }
    }

    final class AckWrite extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (written == phase()) {
                out.broadcast(val);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() >= n() / 2 + 1) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<EagerFirstBallot> {
        @Override
        public void specify(Spec<EagerFirstBallot> spec) {
            Consensus.claim(spec, p -> p.val);
            spec.reachable("somebody decides", Consensus.someDecided());
        }
    }
}
