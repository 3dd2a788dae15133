package hinted;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Chain replication: updates enter at the head and flow to the tail, and acknowledgements flow back.
 *
 * <p>Source: R. van Renesse, F. B. Schneider, "Chain replication for supporting high throughput and availability",
 * OSDI 2004.
 *
 * <p>Left out: the master and the repair of the chain, queries and clients. The chain is p0, p1, ... The reliable FIFO
 * links are made of sequence numbers and retransmission. The head makes up an update, 0 or 1, in each phase.
 */
public final class ChainReplication extends RoundProcess<Integer, Integer> {
    record Update(int sequence, int value) {}

    record Ack(int received, int stable) {}

    List<Integer> hist = new ArrayList<>();
    int forwarded;
    int stable;

    @Override
    protected void init(Integer input) {
        if (isHead()) {
            hist.add(input);
        }
    }

    boolean isHead() {
        return id().index() == 0;
    }

    boolean isTail() {
        return id().index() == n() - 1;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Forward(), new Acknowledge());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Forward extends Round<Update> {
        @Override
        public void send(Outbox<Update> out) {
            if (!isTail() && forwarded < hist.size()) {
                out.send(right(), new Update(forwarded, hist.get(forwarded)));
            }
        }

        @Override
        public void update(Mailbox<Update> in) {
            if (isHead()) {
                hist.add(coin() ? 1 : 0);
            } else if (in.has(left()) && in.from(left()).sequence() == hist.size()) {
                hist.add(in.from(left()).value());
            }
            if (isTail()) {
                stable = hist.size();
            }
        }
    }

    final class Acknowledge extends Round<Ack> {
        @Override
        public void send(Outbox<Ack> out) {
            if (!isHead()) {
                out.send(left(), new Ack(hist.size(), stable));
            }
        }

        @Override
        public void update(Mailbox<Ack> in) {
            if (!isTail() && in.has(right())) {
                forwarded = in.from(right()).received();
                stable = in.from(right()).stable();
            }
        }
    }

    static boolean isPrefix(List<Integer> a, List<Integer> b) {
        return a.size() <= b.size() && IntStream.range(0, a.size()).allMatch(i -> a.get(i).equals(b.get(i)));
    }

    static final class Claims implements Specification<ChainReplication> {
        @Override
        public void specify(Spec<ChainReplication> spec) {
            spec.property("update propagation", g -> g.forAll(p -> g.forAll(q ->
                    p.id().index() > q.id().index() || isPrefix(q.hist, p.hist))));
            spec.property("an acknowledged update is at every server", g ->
                    g.forAll(p -> g.forAll(q -> p.stable <= q.hist.size())));
            spec.step("histories only grow", (before, after) -> before.forAll(p -> isPrefix(p.hist, after.at(p).hist)));
            spec.reachable("the head has an acknowledgement", g -> g.exists(p -> p.isHead() && p.stable > 0));

            // the key lemmas of the proof
            spec.invariant("Update Propagation Invariant", g -> g.forAll(p -> g.forAll(q ->
                    p.id().index() > q.id().index() || isPrefix(q.hist, p.hist))));
            spec.invariant("Inprocess Requests Invariant: what is no longer in process is at the tail", g ->
                    g.forAll(p -> g.forAll(q -> !q.isTail() || p.stable <= q.hist.size())));
        }
    }
}
