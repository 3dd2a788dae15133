package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/**
 * OneThirdRule with the other quorums of Fast Paxos: a majority to change the estimate, and
 * three quarters to decide. Sources: Lamport, "Fast Paxos", 2006; Charron-Bost and Schiper,
 * "Improving Fast Paxos", 2006.
 */
public final class FastQuorumRule extends DecidingProcess<Integer, Integer> {
    Integer estimate;
    Optional<Integer> learned = Optional.empty();

    private int fastQuorum() {
        return n() - n() / 4;
    }

    @Override
    protected void init(Integer input) {
        estimate = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Fast());
    }

    final class Fast extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(estimate);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isMajority()) {
                return;
            }
            estimate = in.smallestMostOften();
            if (learned.isEmpty() && in.count(v -> v.equals(estimate)) >= fastQuorum()) {
                learned = Optional.of(estimate);
                decide(estimate);
            }
        }
    }

    static final class Claims implements Specification<FastQuorumRule> {
        @Override
        public void specify(Spec<FastQuorumRule> spec) {
            Consensus.claim(spec, p -> p.estimate);
            spec.reachable("somebody decides", Consensus.someDecided());
        }
    }
}
