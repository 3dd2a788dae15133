package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.Arrays;
import java.util.List;

/** The first stage of vector consensus: processes gossip an array with a place for the vote of each, and decide the first. */
public final class VoteVector extends DecidingProcess<Integer, Integer> {
    int input;
    Integer[] votes;

    @Override
    protected void init(Integer value) {
        input = value;
        votes = new Integer[n()];
        votes[id().index()] = value;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Gossip());
    }

    final class Gossip extends Round<Integer[]> {
        @Override
        public void send(Outbox<Integer[]> out) {
            out.broadcast(Arrays.copyOf(votes, n()));
        }

        @Override
        public void update(Mailbox<Integer[]> in) {
            for (int i = 0; i < n(); i++) {
                for (Integer[] theirs : in) {
                    if (theirs[i] != null) {
                        votes[i] = theirs[i];
                    }
                }
            }
            if (votes[0] != null) {
                decide(votes[0]);
            }
        }
    }

    static final class Claims implements Specification<VoteVector> {
        @Override
        public void specify(Spec<VoteVector> spec) {
            Consensus.claim(spec, p -> p.input);
        }
    }
}
