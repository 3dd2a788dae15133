package third;

import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/**
 * CASPaxos (Rystsov, "Replicated State Machines without logs", 2018), with the paper's versioned register.
 *
 * <p>A proposer's change function writes its input if the version is the one it last saw, and else only reads. The
 * paper's theorem, that of two acknowledged changes one descends from the other, is stated through the versions.
 * Changed: a ballot is counter * n + index, in one int. Left out: conflict replies, the one-round-trip optimisation,
 * and changes of membership.
 */
public final class CasPaxos extends RoundProcess<Integer, Integer> {
    record Register(int version, int value) {}

    record Accepted(int ballot, Register state) {}

    static final Register EMPTY = new Register(0, 0);

    int value;
    int ballot;
    boolean active = true;
    Register newState;
    Register acknowledged = EMPTY;
    int promise = -1;
    Accepted accepted = new Accepted(-1, EMPTY);
    Pid confirmTo;

    @Override
    protected void init(Integer input) {
        value = input;
        ballot = id().index();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Promise(), new Accept(), new Confirm());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    Register change(Register current) {
        if (current.version() == acknowledged.version() && current.version() < Integer.MAX_VALUE) {
            return new Register(current.version() + 1, value);
        }
        return current;
    }

    final class Prepare extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (active) {
                out.broadcast(ballot);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            confirmTo = null;
            for (Pid q : in.senders()) {
                if (in.from(q) > promise) {
                    promise = in.from(q);
                    confirmTo = q;
                }
            }
        }
    }

    final class Promise extends Round<Accepted> {
        @Override
        public void send(Outbox<Accepted> out) {
            if (confirmTo != null) {
                out.send(confirmTo, accepted);
            }
        }

        @Override
        public void update(Mailbox<Accepted> in) {
            newState = in.isMajority() ? change(in.maxBy(Accepted::ballot).state()) : null;
        }
    }

    final class Accept extends Round<Accepted> {
        @Override
        public void send(Outbox<Accepted> out) {
            if (newState != null) {
                out.broadcast(new Accepted(ballot, newState));
            }
        }

        @Override
        public void update(Mailbox<Accepted> in) {
            confirmTo = null;
            for (Pid q : in.senders()) {
                if (in.from(q).ballot() >= promise) {
                    accepted = in.from(q);
                    promise = accepted.ballot();
                    confirmTo = q;
                }
            }
        }
    }

    final class Confirm extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (confirmTo != null) {
                out.send(confirmTo, accepted.ballot());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (newState != null && in.countOf(ballot) > n() / 2) {
                acknowledged = newState;
            }
            active = ballot <= Integer.MAX_VALUE - n() && coin();
            if (active) {
                ballot += n();
            }
        }
    }

    static boolean follows(Register a, Register b) { return a.version() > b.version() || a.equals(b); }

    static final class Claims implements Specification<CasPaxos> {
        @Override
        public void specify(Spec<CasPaxos> spec) {
            spec.property(
                    "a version has one value",
                    g -> g.forAll(p -> g.forAll(q -> p.acknowledged.version() != q.acknowledged.version()
                            || p.acknowledged.value() == q.acknowledged.value())));
            spec.step(
                    "a change follows those acknowledged before",
                    (before, after) -> before.forAll(p -> after.at(p).acknowledged.equals(p.acknowledged)
                            || before.forAll(q -> q.acknowledged.version() <= after.at(p).acknowledged.version())));
            spec.reachable("a second version", g -> g.exists(p -> p.acknowledged.version() >= 2));
            spec.invariant("promised", g -> g.forAll(p -> 2 * g.count(q -> q.promise >= p.accepted.ballot()) > g.n()));
            spec.invariant("lock", g -> g.forAll(p -> 2 * g.count(q -> g.forAll(r -> r.accepted.ballot() < q.accepted.ballot() || follows(r.accepted.state(), p.acknowledged))) > g.n()));
            spec.invariant("acks", g -> g.forAll(p -> g.forAll(q -> p.acknowledged.version() != q.acknowledged.version() || p.acknowledged.value() == q.acknowledged.value())));
            spec.invariant("promise to", g -> g.forAll(q -> q.confirmTo == null || q.promise == g.at(q.confirmTo).ballot)).after(Prepare.class);
            spec.invariant("old promised", g -> g.forAll(p -> 2 * g.count(q -> q.confirmTo == null || q.promise > p.accepted.ballot()) > g.n())).after(Prepare.class);
            spec.invariant("one proposer", g -> g.forAll(p -> g.forAll(q -> p.newState == null || q.newState == null || p.id().equals(q.id())))).after(Promise.class, Accept.class);
            spec.invariant("fresh", g -> g.forAll(p -> p.newState == null || g.forAll(q -> q.accepted.ballot() < p.ballot))).after(Promise.class);
            spec.invariant("new promised", g -> g.forAll(p -> p.newState == null || 2 * g.count(q -> q.promise >= p.ballot) > g.n())).after(Promise.class);
            spec.invariant("new follows", g -> g.forAll(p -> p.newState == null || g.forAll(q -> follows(p.newState, q.acknowledged)))).after(Promise.class, Accept.class);
            spec.invariant("top", g -> g.forAll(p -> p.newState == null || g.forAll(q -> q.accepted.ballot() < p.ballot || q.accepted.state().equals(p.newState)))).after(Accept.class);
        }
    }
}
