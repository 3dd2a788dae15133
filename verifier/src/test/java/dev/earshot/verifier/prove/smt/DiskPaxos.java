package dev.earshot.verifier.prove.smt;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Disk Paxos: Gafni, Lamport, 2003. Every process is a disk; positions 0 and 1 are also competing processors. */
final class DiskPaxos<V extends Comparable<V>> extends DecidingProcess<V, V> {
    record Block<V>(int mbal, int bal, V inp) {}

    record Write<V>(boolean first, Block<V> block) {}

    record Read<V>(boolean fresh, Block<V> other) {}

    V x;
    Block<V> mine;
    Block<V> d0;
    Block<V> d1;
    boolean second;
    boolean fresh0;
    boolean fresh1;

    boolean processor() {
        return position() < 2;
    }

    Block<V> blockOf(int i) {
        return i == 0 ? d0 : d1;
    }

    boolean fresh(int i) {
        return i == 0 ? fresh0 : fresh1;
    }

    @Override
    protected void init(V input) {
        x = input;
        mine = new Block<>(processor() ? position() + 1 : 0, 0, input);
        d0 = new Block<>(0, 0, input);
        d1 = d0;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Store(), new Load());
    }

    final class Store extends Round<Write<V>> {
        @Override
        public void send(Outbox<Write<V>> out) {
            if (processor() && !decided()) {
                out.broadcast(new Write<>(position() == 0, mine));
            }
        }

        @Override
        public void update(Mailbox<Write<V>> in) {
            fresh0 = in.exists(m -> m.first());
            fresh1 = in.exists(m -> !m.first());
            if (fresh0) {
                d0 = in.any(m -> m.first()).block();
            }
            if (fresh1) {
                d1 = in.any(m -> !m.first()).block();
            }
        }
    }

    final class Load extends Round<Read<V>> {
        @Override
        public void send(Outbox<Read<V>> out) {
            out.sendEach(q -> q.equals(inTurn(0)) ? new Read<>(fresh0, d1) : new Read<>(fresh1, d0));
        }

        @Override
        public void update(Mailbox<Read<V>> in) {
            fresh0 = false;
            fresh1 = false;
            if (!processor() || decided()) {
                return;
            }
            Mailbox<Read<V>> ok = in.where(m -> m.fresh());
            if (ok.exists(m -> m.other().mbal() > mine.mbal())) {
                mine = new Block<>(2 * phase() + 3 + position(), mine.bal(), mine.inp());
                second = false;
            } else if (ok.isMajority()) {
                if (second) {
                    decide(mine.inp());
                    return;
                }
                Block<V> best = ok.maxBy(m -> m.other().bal()).other();
                mine = new Block<>(mine.mbal(), mine.mbal(), best.bal() > mine.bal() ? best.inp() : mine.inp());
                second = true;
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<DiskPaxos<V>> {
        static <V> boolean lags(Block<V> d, Block<V> m) {
            return d.mbal() <= m.mbal()
                    && 0 <= d.bal()
                    && d.bal() <= m.bal()
                    && (d.bal() == 0 || d.bal() < m.bal() || d.inp().equals(m.inp()));
        }

        @Override
        public void specify(Spec<DiskPaxos<V>> spec) {
            spec.constrain("n >= 2", p -> p.n() >= 2);
            spec.invariant(
                    "HInv2 ballots",
                    g -> g.forAll(p -> !p.processor()
                            ? !p.decided()
                            : (p.mine.mbal() > 0
                                    && p.mine.mbal() <= 2 * g.phase() + 2
                                    && p.mine.mbal() % 2 != p.position()
                                    && p.mine.bal() >= 0
                                    && (p.mine.bal() == 0 || p.mine.bal() % 2 != p.position())
                                    && (p.second ? p.mine.bal() == p.mine.mbal() : p.mine.bal() < p.mine.mbal()))));
            spec.invariant(
                    "HInv2 disks lag",
                    g -> g.forAll(p -> !p.processor() || g.forAll(d -> lags(d.blockOf(p.position()), p.mine))));
            spec.invariant(
                    "HInv2 written",
                    g -> g.forAll(p -> !p.processor()
                            || g.forAll(d -> !d.fresh(p.position())
                                    || d.blockOf(p.position()).equals(p.mine))));
            spec.invariant(
                    "HInv4",
                    g -> g.forAll(p -> !p.processor()
                            || p.mine.bal() == 0
                            || 2 * g.count(d -> d.blockOf(p.position()).mbal() >= p.mine.bal()) > g.n()));
            spec.invariant(
                    "HInv6 on disk",
                    g -> g.forAll(p -> !p.decided()
                            || (p.second
                                    && p.decided(p.mine.inp())
                                    && 2 * g.count(d -> d.blockOf(p.position()).equals(p.mine)) > g.n())));
            spec.invariant(
                    "HInv6 later ballots",
                    g -> g.forAll(p -> !p.decided()
                            || g.forAll(
                                    q -> !q.processor() || q.mine.bal() < p.mine.bal() || p.decided(q.mine.inp()))));
            spec.invariant(
                    "blocks hold inputs",
                    (init, now) -> now.forAll(p -> init.exists(q -> q.x.equals(p.mine.inp()))
                            && init.exists(q -> q.x.equals(p.d0.inp()))
                            && init.exists(q -> q.x.equals(p.d1.inp()))));
            spec.property("validity", Consensus.validity(p -> p.x));

            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("somebody decides", g -> g.exists(p -> p.decided()));
        }
    }
}
