package unseen;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * "CASPaxos: Replicated State Machines without logs" (Rystsov 2018), with the paper's versioned compare-and-set as the
 * change function. Ballots are pairs of a counter and a node; a coin says who has a client request. The paper's theorem,
 * that acknowledged changes form a chain, is stated on versions. Left out: one-round-trip mode, membership, deletion.
 */
public final class CasPaxosRegister extends DecidingProcess<Integer, Integer> {
    record Ballot(int counter, int node) {
        boolean above(Ballot other) {
            return counter > other.counter || counter == other.counter && node > other.node;
        }
    }

    record Versioned(int version, int value) {}

    record Confirmation(Ballot promise, Ballot accepted, Versioned state) {}

    record Change(Ballot ballot, Versioned state) {}

    // acceptor
    Ballot promise = new Ballot(0, 0);
    Ballot accepted = new Ballot(0, 0);
    Versioned state = new Versioned(0, 0);

    // proposer
    int wanted;
    int counter;
    Ballot ballot;
    Versioned pending;
    Versioned acknowledged = new Versioned(0, 0);

    @Override
    protected void init(Integer input) {
        wanted = input;
        nextRequest();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Confirm(), new Accept(), new Accepted());
    }

    private void nextRequest() {
        pending = null;
        ballot = null;
        if (coin()) {
            counter++;
            ballot = new Ballot(counter, position());
        }
    }

    private Versioned compareAndSet(Versioned current) {
        return current.version() == acknowledged.version() ? new Versioned(current.version() + 1, wanted) : current;
    }

    final class Prepare extends Round<Ballot> {
        @Override
        public void send(Outbox<Ballot> out) {
            if (ballot != null) {
                out.broadcast(ballot);
            }
        }

        @Override
        public void update(Mailbox<Ballot> in) {
            for (Ballot b : in) {
                if (b.above(promise)) {
                    promise = b;
                }
            }
        }
    }

    final class Confirm extends Round<Confirmation> {
        @Override
        public void send(Outbox<Confirmation> out) {
            out.broadcast(new Confirmation(promise, accepted, state));
        }

        @Override
        public void update(Mailbox<Confirmation> in) {
            if (ballot == null || in.isEmpty()) {
                return;
            }
            counter = Math.max(counter, in.maxBy(m -> m.promise().counter()).promise().counter());
            Mailbox<Confirmation> mine = in.where(m -> m.promise().equals(ballot));
            if (mine.isMajority()) {
                Confirmation latest = mine.any(m -> !mine.exists(o -> o.accepted().above(m.accepted())));
                pending = compareAndSet(latest.state());
            }
        }
    }

    final class Accept extends Round<Change> {
        @Override
        public void send(Outbox<Change> out) {
            if (pending != null) {
                out.broadcast(new Change(ballot, pending));
            }
        }

        @Override
        public void update(Mailbox<Change> in) {
            for (Change c : in) {
                if (!promise.above(c.ballot())) {
                    promise = c.ballot();
                    accepted = c.ballot();
                    state = c.state();
                }
            }
        }
    }

    final class Accepted extends Round<Ballot> {
        @Override
        public void send(Outbox<Ballot> out) {
            out.broadcast(accepted);
        }

        @Override
        public void update(Mailbox<Ballot> in) {
            if (pending != null && 2 * in.countOf(ballot) > n()) {
                acknowledged = pending;
            }
            nextRequest();
        }
    }

    static final class Claims implements Specification<CasPaxosRegister> {
        @Override
        public void specify(Spec<CasPaxosRegister> spec) {
            spec.property("one value for each version", g -> g.forAll(p -> g.forAll(q ->
                    p.acknowledged.version() != q.acknowledged.version() || p.acknowledged.equals(q.acknowledged))));
            spec.property("values were written", g -> g.forAll(
                    p -> p.acknowledged.version() == 0 || g.exists(q -> q.wanted == p.acknowledged.value())));
            spec.step("versions never go back", (before, after) ->
                    before.forAll(p -> after.at(p).acknowledged.version() >= p.acknowledged.version()));
            spec.reachable("a change is acknowledged", g -> g.exists(p -> p.acknowledged.version() > 0));
        }
    }
}
