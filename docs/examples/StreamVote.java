package examples;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** OneThirdRule, written with a loop and a stream. */
public final class StreamVote extends DecidingProcess<Integer, Integer> {
    int x;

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
            if (3 * in.size() <= 2 * n()) {
                return;
            }
            Map<Integer, Long> tally = in.stream().collect(Collectors.groupingBy(v -> v, Collectors.counting()));
            long most = 0;
            // the smaller key breaks a tie, so equal mailboxes give the same value in any order of the entries
            for (Map.Entry<Integer, Long> entry : tally.entrySet()) {
                if (entry.getValue() > most || (entry.getValue() == most && entry.getKey() < x)) {
                    most = entry.getValue();
                    x = entry.getKey();
                }
            }
            if (3 * in.stream().filter(v -> v == x).count() > 2 * n()) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<StreamVote> {
        @Override
        public void specify(Spec<StreamVote> spec) {
            // region quorum
            spec.invariant(
                    "a decision has two thirds behind it",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> p.decided(q.x)) > 2 * g.n()));
            // endregion
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.decidesByMajority();
        }
    }
}
