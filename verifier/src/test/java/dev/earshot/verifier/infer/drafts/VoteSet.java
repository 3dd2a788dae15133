package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Paxos whose acceptors keep a set of votes, as those of Lamport's specification Voting do. */
public final class VoteSet extends CoordinatedProcess<Integer, Integer> {
    record Vote(int ballot, int value) {}

    int input;
    Set<Vote> votes = new HashSet<>();
    Integer proposal;

    @Override
    protected void init(Integer value) {
        input = value;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Promise(), new Accept(), new Learn());
    }

    final class Promise extends ToCoordinator<Set<Vote>> {
        @Override
        public void send(Outbox<Set<Vote>> out) {
            out.send(coord(), Set.copyOf(votes));
        }

        @Override
        public void update(Mailbox<Set<Vote>> in) {
            Vote last = new Vote(-1, input);
            for (Set<Vote> theirs : in) {
                for (Vote vote : theirs) {
                    if (vote.ballot() > last.ballot()) {
                        last = vote;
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
                votes.add(new Vote(phase(), in.from(coord())));
            }
        }
    }

    final class Learn extends Round<Set<Vote>> {
        @Override
        public void send(Outbox<Set<Vote>> out) {
            out.broadcast(Set.copyOf(votes));
        }

        @Override
        public void update(Mailbox<Set<Vote>> in) {
            if (proposal != null && 2 * in.count(theirs -> theirs.contains(new Vote(phase(), proposal))) > n()) {
                decide(proposal);
            }
        }
    }

    static final class Claims implements Specification<VoteSet> {
        @Override
        public void specify(Spec<VoteSet> spec) {
            Consensus.claim(spec, p -> p.input);
        }
    }
}
