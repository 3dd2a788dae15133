package dev.earshot.cli;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A draft for the {@link Rehearsal}: the one-third rule with quorums that are too small in a large group, and without
 * invariants. Its verification takes the paths that the catalogue's correct algorithms leave out.
 */
@NullMarked
final class RehearsedVote extends DecidingProcess<Integer, Integer> {
    Integer x = 0;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (13 * in.size() > 8 * n()) {
                x = in.smallestMostOften();
                if (3 * in.countOf(x) > 2 * n()) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims implements Specification<RehearsedVote> {
        @Override
        public void specify(Spec<RehearsedVote> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
