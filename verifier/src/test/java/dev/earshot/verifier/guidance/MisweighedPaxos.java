package dev.earshot.verifier.guidance;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Paxos in which the first h weigh 2 in the collect quorum, and by mistake not in the decision. */
final class MisweighedPaxos<V extends Comparable<V>> extends CoordinatedProcess<V, V> {
    @Parameter("h")
    final int h;

    MisweighedPaxos(int h) {
        this.h = h;
    }

    record Promise<V>(V x, int ts, boolean heavy) {}

    V x;
    V vote;
    int ts;
    boolean commit;

    boolean heavy() {
        return position() < h;
    }

    boolean quorum(int all, int heavy) {
        return 2 * (all + heavy) > n() + h;
    }

    @Override
    protected void init(V input) {
        x = input;
        vote = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Accept(), new Learn());
    }

    final class Collect extends Round<Promise<V>> {
        @Override
        public void send(Outbox<Promise<V>> out) {
            out.send(coord(), new Promise<>(x, ts, heavy()));
        }

        @Override
        public void update(Mailbox<Promise<V>> in) {
            if (id().equals(coord()) && quorum(in.size(), in.count(m -> m.heavy()))) {
                vote = in.maxBy(m -> m.ts()).x();
                commit = true;
            }
        }
    }

    final class Accept extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id().equals(coord()) && commit) out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Learn extends Round<Promise<V>> {
        @Override
        public void send(Outbox<Promise<V>> out) {
            if (ts == phase() + 1) out.broadcast(new Promise<>(x, ts, heavy()));
        }

        @Override
        public void update(Mailbox<Promise<V>> in) {
            if (in.isMajority()) decide(in.any().x());
            commit = false;
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<MisweighedPaxos<V>> {
        boolean locks(Global<MisweighedPaxos<V>> g, MisweighedPaxos<V> p, MisweighedPaxos<V> q) {
            return g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()));
        }

        @Override
        public void specify(Spec<MisweighedPaxos<V>> spec) {
            spec.constrain("0 <= h <= n", p -> 0 <= p.h && p.h <= p.n());
            spec.invariant(
                    "a decision is locked by a quorum",
                    g -> g.forAll(p -> !p.decided()
                            || p.quorum(g.count(q -> locks(g, p, q)), g.count(q -> q.heavy() && locks(g, p, q)))));
            spec.invariant(
                    "later votes are the decision",
                    g -> g.forAll(p -> !p.decided() || g.forAll(q -> !q.commit || q.vote.equals(p.decision()))));
            spec.invariant("a phase starts uncommitted", g -> g.none(p -> p.commit))
                    .after(MisweighedPaxos.Learn.class);
            spec.invariant("timestamps are old", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(MisweighedPaxos.Collect.class, MisweighedPaxos.Learn.class);
            spec.invariant(
                            "a new timestamp has the vote",
                            g -> g.forAll(p -> p.ts <= g.phase()
                                    || (p.ts == g.phase() + 1
                                            && g.at(p.coord()).commit
                                            && g.at(p.coord()).vote.equals(p.x))))
                    .after(MisweighedPaxos.Accept.class);
            spec.invariant("votes are inputs", (init, now) -> now.forAll(p -> init.exists(q -> q.x.equals(p.vote))));

            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
