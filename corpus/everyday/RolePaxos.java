import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Paxos with the leader's progress as a small state machine. */
public final class RolePaxos extends CoordinatedProcess<Integer, Integer> {
    enum Role { FOLLOWER, PREPARED, COMMITTED }

    record Report(int val, int acceptedIn) {}

    Role role = Role.FOLLOWER;
    int val;
    int acceptedIn = -1;
    int pick;

    @Override
    protected void init(Integer input) {
        val = input;
        pick = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Accept(), new Accepted(), new Commit());
    }

    void advance(boolean quorum) {
        role = switch (role) {
            case FOLLOWER -> Role.FOLLOWER;
            case PREPARED -> quorum ? Role.COMMITTED : Role.FOLLOWER;
            case COMMITTED -> Role.COMMITTED;
        };
    }

    final class Prepare extends ToCoordinator<Report> {
        public void send(Outbox<Report> out) {
            out.send(coord(), new Report(val, acceptedIn));
        }

        public void update(Mailbox<Report> in) {
            if (in.isMajority()) {
                pick = in.maxBy(Report::acceptedIn).val();
                role = Role.PREPARED;
            }
        }
    }

    final class Accept extends FromCoordinator<Integer> {
        public void send(Outbox<Integer> out) {
            switch (role) {
                case PREPARED:
                    out.broadcast(pick);
                    break;
                default:
                    break;
            }
        }

        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                val = in.from(coord());
                acceptedIn = phase();
            }
        }
    }

    final class Accepted extends ToCoordinator<Integer> {
        public void send(Outbox<Integer> out) {
            out.send(coord(), acceptedIn);
        }

        public void update(Mailbox<Integer> in) {
            advance(in.countOf(phase()) > n() / 2);
        }
    }

    final class Commit extends FromCoordinator<Integer> {
        public void send(Outbox<Integer> out) {
            if (role == Role.COMMITTED) out.broadcast(pick);
        }

        public void update(Mailbox<Integer> in) {
            role = Role.FOLLOWER;
            if (in.has(coord())) decide(in.from(coord()));
        }
    }

    static final class Claims implements Specification<RolePaxos> {
        public void specify(Spec<RolePaxos> spec) {
            Consensus.claim(spec, p -> p.val);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
