package dev.earshot.protocols.consensus;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Consensus in three rounds per phase without a leader: as {@link ShortLastVoting}, but each process picks a value for
 * itself, and votes for what a majority has picked.
 *
 * <p>Safe under any heard-of sets. Live in a phase in which all hear of the same majority in the first round, and of
 * any majority in the other two. It tolerates f &lt; n/2 crashes.
 *
 * <p>Source: O. Maric, C. Sprenger, D. Basin, "Consensus refined", DSN 2015, the New Algorithm.
 * Phases count from 0 here, so a timestamp is the phase plus one. The paper keeps the initial value beside the last
 * vote; here x is either, and 0 is the timestamp of an initial value.
 *
 * <p>A majority heard is no reason to close the first round: what makes all decide is that all hear of the same
 * processes in it, so it stays open until all are heard or its time is over. The others close when a majority agrees.
 *
 * @param <V> the values; of several initial ones the smallest is picked
 */
public final class NewAlgorithm<V extends Comparable<V>> extends DecidingProcess<V, V> {
    /** A value and the timestamp of its last vote. */
    record Stamped<V>(V x, int ts) {}

    V x;
    int ts;
    Optional<V> candidate = Optional.empty();

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Pick(), new Vote(), new Decide());
    }

    /** Of a majority, each picks the value last voted for, or the smallest if there was no vote. */
    final class Pick extends Round<Stamped<V>> {
        @Override
        public void send(Outbox<Stamped<V>> out) {
            out.broadcast(new Stamped<>(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped<V>> in) {
            if (in.isMajority()) {
                candidate = Optional.of(
                        in.exists(m -> m.ts() > 0) ? in.maxBy(Stamped::ts).x() : in.min(Stamped::x));
            }
        }
    }

    /** Who hears that a majority has picked one value votes for it, with the timestamp of this phase. */
    final class Vote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (candidate.isPresent()) {
                out.broadcast(candidate.get());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.exists(v -> 2 * in.countOf(v) > n())) {
                x = in.any(v -> 2 * in.countOf(v) > n());
                ts = phase() + 1;
            }
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isComplete() || in.exists(v -> 2 * in.countOf(v) > n());
        }
    }

    /** Who voted says so to all; who hears a majority say so decides. The phase ends for everybody. */
    final class Decide extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (ts == phase() + 1) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
            candidate = Optional.empty();
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<NewAlgorithm<V>> {
        @Override
        public void specify(Spec<NewAlgorithm<V>> spec) {
            spec.invariant(
                    "a decision is locked: of a majority, whoever has as recent a timestamp holds the same value",
                    g -> g.forAll(p -> !p.decided()
                            || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()));
            spec.invariant(
                    "after a decision only its value is picked",
                    g -> g.forAll(p -> !p.decided()
                            || g.forAll(q ->
                                    q.candidate.isEmpty() || q.candidate.get().equals(p.decision()))));
            spec.invariant(
                    "votes of one phase agree",
                    g -> g.forAll(p -> g.forAll(q -> p.ts == 0 || p.ts != q.ts || p.x.equals(q.x))));
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> 0 <= p.ts && p.ts <= g.phase()))
                    .after(NewAlgorithm.Pick.class, NewAlgorithm.Decide.class);
            spec.invariant("timestamps are of phases so far", g -> g.forAll(p -> 0 <= p.ts && p.ts <= g.phase() + 1))
                    .after(NewAlgorithm.Vote.class);
            spec.invariant(
                    "candidates are inputs",
                    (init, now) ->
                            now.forAll(p -> p.candidate.isEmpty() || init.exists(q -> q.x.equals(p.candidate.get()))));
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(PerRound.uniformMoreThan(1, 2))
                    .then(
                            "all have picked one value",
                            g -> g.forAll(
                                    p -> p.candidate.isPresent() && g.forAll(q -> p.candidate.equals(q.candidate))))
                    .when(PerRound.majority())
                    .then("all vote for it", g -> g.forAll(p -> p.ts == g.phase() + 1))
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
