package hinted;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * CBCAST: causal broadcast with vector timestamps.
 *
 * <p>Source: K. Birman, A. Schiper, P. Stephenson, "Lightweight causal and atomic group multicast", ACM TOCS 9(3), 1991.
 *
 * <p>Left out: payloads, several groups, view changes and ABCAST. In place of the delay queue, a sender repeats its
 * message until all have delivered it, and only then sends the next.
 */
public final class Cbcast extends RoundProcess<Integer, Integer> {
    /** How many messages of each sender this process has delivered. */
    int[] vt;

    /** The timestamp of this process's latest message: what it had delivered when it sent it. */
    int[] stamp;

    PidSet acked = PidSet.empty();

    @Override
    protected void init(Integer input) {
        vt = new int[n()];
        multicast();
    }

    private void multicast() {
        vt[id().index()]++;
        stamp = vt.clone();
        acked = PidSet.empty();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Cast(), new Acknowledge());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Cast extends Round<int[]> {
        @Override
        public void send(Outbox<int[]> out) {
            out.broadcast(stamp.clone());
        }

        @Override
        public void update(Mailbox<int[]> in) {
            int[] next = vt.clone();
            for (Pid q : in.senders()) {
                if (deliverable(in.from(q), q.index())) {
                    next[q.index()] = vt[q.index()] + 1;
                }
            }
            vt = next;
        }

        private boolean deliverable(int[] m, int sender) {
            return m[sender] == vt[sender] + 1 && IntStream.range(0, n()).allMatch(k -> k == sender || m[k] <= vt[k]);
        }
    }

    final class Acknowledge extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.sendEach(q -> vt[q.index()]);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            acked = acked.or(in.where(k -> k == vt[id().index()]).senders());
            if (acked.size() == n() && coin()) {
                multicast();
            }
        }
    }

    static final class Claims implements Specification<Cbcast> {
        @Override
        public void specify(Spec<Cbcast> spec) {
            spec.property("causal delivery", g -> g.forAll(p -> g.forAll(q ->
                    p.vt[q.id().index()] < q.stamp[q.id().index()]
                            || g.forAll(r -> p.vt[r.id().index()] >= q.stamp[r.id().index()]))));
            spec.property("only what was sent is delivered", g ->
                    g.forAll(p -> g.forAll(q -> p.vt[q.id().index()] <= q.stamp[q.id().index()])));
            spec.step("delivery is in order and without gaps", (before, after) -> before.forAll(p -> before.forAll(q ->
                    after.at(p).vt[q.id().index()] == p.vt[q.id().index()]
                            || after.at(p).vt[q.id().index()] == p.vt[q.id().index()] + 1)));
            spec.reachable("a second message", g -> g.exists(p -> p.stamp[p.id().index()] > 1));

            // the key lemmas of the proof
            spec.invariant("a sender's own entry is the largest, and stamps its latest message", g -> g.forAll(q ->
                    q.stamp[q.id().index()] == q.vt[q.id().index()]
                            && g.forAll(p -> p.vt[q.id().index()] <= q.vt[q.id().index()])));
            spec.invariant("a vector time dominates the timestamps of delivered messages", g -> g.forAll(p -> g.forAll(q ->
                    p.vt[q.id().index()] < q.stamp[q.id().index()]
                            || g.forAll(r -> p.vt[r.id().index()] >= q.stamp[r.id().index()]))));
        }
    }
}
