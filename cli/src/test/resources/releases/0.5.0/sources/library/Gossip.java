package library;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Collects inputs in a set, and decides their sum once it has n. It has an opening round, an array and a common coin. */
public final class Gossip extends DecidingProcess<Integer, Integer> {
    int own;
    int largest;
    Set<Integer> known = new HashSet<>();
    List<Boolean> coins = new ArrayList<>();
    long[] heard = new long[2];

    @Override
    protected void init(Integer input) {
        own = input;
        known.add(input);
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new Greet());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Spread());
    }

    final class Greet extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(own);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            largest = in.isEmpty() ? own : in.maxByLong(value -> value);
            heard[0] = in.senders().stream().count();
            coins.add(in.commonCoin());
        }
    }

    final class Spread extends Round<Set<Integer>> {
        @Override
        public void send(Outbox<Set<Integer>> out) {
            out.broadcast(known);
        }

        @Override
        public void update(Mailbox<Set<Integer>> in) {
            heard[1] = in.stream().count();
            in.stream().forEach(known::addAll);
            if (known.size() == n()) {
                decide(known.stream().mapToInt(value -> value).sum());
            }
        }
    }

    static final class Claims implements Specification<Gossip> {
        @Override
        public void specify(Spec<Gossip> spec) {
            spec.invariant("each knows its input", g -> g.forAll(p -> p.known.contains(p.own)));
        }
    }
}
