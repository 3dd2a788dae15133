package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Paxos whose acceptors keep all their votes, in a map from ballots. */
public final class BallotMap extends CoordinatedProcess<Integer, Integer> {
    record Vote(int ballot, int value) {}

    int input;
    Map<Integer, Integer> votes = new HashMap<>();
    Integer proposal;

    @Override
    protected void init(Integer value) {
        input = value;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Promise(), new Accept(), new Learn());
    }

    final class Promise extends ToCoordinator<Map<Integer, Integer>> {
        @Override
        public void send(Outbox<Map<Integer, Integer>> out) {
            out.send(coord(), Map.copyOf(votes));
        }

        @Override
        public void update(Mailbox<Map<Integer, Integer>> in) {
            Vote last = new Vote(-1, input);
            for (Map<Integer, Integer> theirs : in) {
                for (Map.Entry<Integer, Integer> vote : theirs.entrySet()) {
                    if (vote.getKey() > last.ballot()) {
                        last = new Vote(vote.getKey(), vote.getValue());
                    }
                }
            }
            proposal = in.isMajority() ? last.value() : null;
        }
    }

    final class Accept extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposal != null) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                votes.put(phase(), in.from(coord()));
            }
        }
    }

    final class Learn extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (votes.containsKey(phase())) {
                out.broadcast(votes.get(phase()));
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<BallotMap> {
        @Override
        public void specify(Spec<BallotMap> spec) {
            Consensus.claim(spec, p -> p.input);
        }
    }
}
