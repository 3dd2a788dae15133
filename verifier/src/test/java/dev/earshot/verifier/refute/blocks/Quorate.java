package dev.earshot.verifier.refute.blocks;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import java.util.List;

/** Decides a value that more than 3n/7 + 1 hold. Two such quorums first fit into a group at n = 16. */
final class Quorate extends DecidingProcess<Integer, Integer> {
    int x;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    boolean isQuorum(int count) {
        return count > 3 * n() / 7 + 1;
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!decided() && !in.isEmpty() && isQuorum(in.countOf(in.min()))) {
                decide(in.min());
            }
        }
    }
}
