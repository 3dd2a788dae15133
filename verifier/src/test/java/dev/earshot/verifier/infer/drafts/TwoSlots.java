package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.Arrays;
import java.util.List;

/** LastVoting for two slots, whose state is in arrays. */
public final class TwoSlots extends CoordinatedProcess<Integer, Integer> {
    record Vote(int ballot, int value) {}

    final int[] ballot = new int[2];
    final int[] value = new int[2];
    final Integer[] proposal = new Integer[2];
    final Integer[] chosen = new Integer[2];

    @Override
    protected void init(Integer input) {
        Arrays.fill(value, input);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(0), new Propose(0), new Learn(0), new Collect(1), new Propose(1), new Learn(1));
    }

    final class Collect extends ToCoordinator<Vote> {
        final int slot;

        Collect(int slot) {
            this.slot = slot;
        }

        @Override
        public void send(Outbox<Vote> out) {
            out.send(coord(), new Vote(ballot[slot], value[slot]));
        }

        @Override
        public void update(Mailbox<Vote> in) {
            proposal[slot] = in.isMajority() ? in.maxBy(Vote::ballot).value() : null;
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        final int slot;

        Propose(int slot) {
            this.slot = slot;
        }

        @Override
        public void send(Outbox<Integer> out) {
            if (proposal[slot] != null) {
                out.broadcast(proposal[slot]);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                value[slot] = in.from(coord());
                ballot[slot] = phase() + 1;
            }
        }
    }

    final class Learn extends Round<Integer> {
        final int slot;

        Learn(int slot) {
            this.slot = slot;
        }

        @Override
        public void send(Outbox<Integer> out) {
            if (ballot[slot] == phase() + 1) {
                out.broadcast(value[slot]);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                chosen[slot] = in.any();
            }
        }
    }

    static final class Claims implements Specification<TwoSlots> {
        @Override
        public void specify(Spec<TwoSlots> spec) {
            spec.property("agreement", g -> g.distinct(p -> p.chosen[0]) <= 1 && g.distinct(p -> p.chosen[1]) <= 1);
        }
    }
}
