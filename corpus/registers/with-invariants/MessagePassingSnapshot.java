package hinted;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot object built directly on messages, without registers in between.
 *
 * <p>Source: C. Delporte-Gallet, H. Fauconnier, S. Rajsbaum, M. Raynal, "Implementing snapshot objects on top of
 * crash-prone asynchronous message-passing systems", IEEE TPDS 29(9), 2018; the non-blocking algorithm.
 *
 * <p>Left out: the helping that makes every snapshot terminate, and the values (the k-th write of a process writes k).
 * Rounds replace the sequence numbers of requests. A coin chooses the next operation.
 */
public final class MessagePassingSnapshot extends RoundProcess<Integer, Integer> {
    int[] reg;
    int[] prev;
    int[] view;
    int written;
    boolean writing;
    boolean returned;
    PidSet askers = PidSet.empty();

    @Override
    protected void init(Integer input) {
        reg = new int[n()];
        prev = new int[n()];
        view = new int[n()];
    }

    private void merge(Mailbox<int[]> in) {
        if (in.isEmpty()) {
            return;
        }
        for (int k = 0; k < n(); k++) {
            int entry = k;
            reg[k] = Math.max(reg[k], in.max(m -> m[entry]));
        }
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Request(), new Reply());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Request extends Round<int[]> {
        @Override
        public void send(Outbox<int[]> out) {
            out.broadcast(reg.clone());
        }

        @Override
        public void update(Mailbox<int[]> in) {
            returned = false;
            prev = reg.clone();
            askers = in.senders();
            merge(in);
        }
    }

    final class Reply extends Round<int[]> {
        @Override
        public void send(Outbox<int[]> out) {
            for (Pid q : askers) {
                out.send(q, reg.clone());
            }
        }

        @Override
        public void update(Mailbox<int[]> in) {
            if (!in.isMajority()) {
                return;
            }
            merge(in);
            if (writing) {
                written = reg[id().index()];
            } else if (Arrays.equals(prev, reg)) {
                view = reg.clone();
                returned = true;
            } else {
                return;
            }
            writing = coin();
            if (writing) {
                reg[id().index()]++;
            }
        }
    }

    static final class Claims implements Specification<MessagePassingSnapshot> {
        @Override
        public void specify(Spec<MessagePassingSnapshot> spec) {
            spec.property("snapshots are comparable", g -> g.forAll(p -> g.forAll(q ->
                    g.forAll(r -> p.view[r.id().index()] <= q.view[r.id().index()])
                            || g.forAll(r -> q.view[r.id().index()] <= p.view[r.id().index()]))));
            spec.property("a snapshot shows only writes that have begun", g ->
                    g.forAll(p -> g.forAll(q -> p.view[q.id().index()] <= q.reg[q.id().index()])));
            spec.step("a snapshot shows all earlier operations", (before, after) -> after.forAll(p -> !p.returned
                            || before.forAll(q -> p.view[q.id().index()] >= q.written
                                    && before.forAll(r -> p.view[r.id().index()] >= q.view[r.id().index()]))))
                    .in(Reply.class);
            spec.reachable("a snapshot shows a write", g -> g.exists(p -> g.exists(q -> p.view[q.id().index()] > 0)));

            // the key lemmas of the proof
            spec.invariant("a majority stores each returned snapshot", g -> g.forAll(p ->
                    2 * g.count(q -> g.forAll(r -> q.reg[r.id().index()] >= p.view[r.id().index()])) > g.n()));
            spec.invariant("a majority stores each completed write", g -> g.forAll(p ->
                    2 * g.count(q -> q.reg[p.id().index()] >= p.written) > g.n()));
        }
    }
}
