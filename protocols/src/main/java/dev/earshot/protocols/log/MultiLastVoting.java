package dev.earshot.protocols.log;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * LastVoting for any number of instances, one after the other: a coordinator that voted in the phase before proposes
 * at once, and any other first collects the most recent decree of a majority.
 *
 * <p>Safe under any heard-of sets. All learn a decree in a phase whose coordinator hears of a majority in the first round and is
 * heard by all in the second, if all hear of a majority in the third: it tolerates f &lt; n/2 crashes. Each further instance then
 * takes two message delays. That holds whether the coordinator stays or changes.
 *
 * <p>A process keeps only the last decree that it has learned, and puts out the value of the last instance. One that misses an
 * instance goes on with a later one; fetching the decrees in between is not part of this algorithm. Each decree that is learned
 * equals or comes after all that were learned before, so no instance ever has two values. The input is the command that a
 * process proposes whenever it opens an instance.
 *
 * <p>Source: L. Lamport, "Paxos made simple", ACM SIGACT News 32(4), 2001, section 3, with one open instance at a time and the
 * rounds of ShortLastVoting. PSync's example of this name is one instance without the first round and without timestamps; it
 * leaves the change of the coordinator to its caller.
 *
 * @param <V> the values
 */
public final class MultiLastVoting<V> extends CoordinatedProcess<V, V> {
    /** A value for an instance, counted from 1. */
    record Decree<V>(int instance, V value) {
        boolean follows(Decree<V> earlier) {
            return instance > earlier.instance || equals(earlier);
        }
    }

    /** A decree and the timestamp of its last vote: the phase plus one, or 0. */
    record Voted<V>(Decree<V> x, int ts) {}

    @Parameter("how many instances are decided, at least 1")
    final int instances;

    V command;
    Decree<V> x;
    int ts;

    Optional<Decree<V>> learned = Optional.empty();

    /** Decides so many instances. */
    public MultiLastVoting(int instances) {
        this.instances = instances;
    }

    @Override
    protected void init(V input) {
        command = input;
        x = new Decree<>(1, input);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Learn());
    }

    /** The coordinator finds the most recent decree. It opens the next instance if it has learned that decree. */
    final class Collect extends ToCoordinator<Voted<V>> {
        @Override
        public void send(Outbox<Voted<V>> out) {
            out.send(coord(), new Voted<>(x, ts));
        }

        @Override
        public void update(Mailbox<Voted<V>> in) {
            if (id() != coord() || !enough(in)) {
                return;
            }
            if (ts < phase()) {
                x = in.maxBy(Voted::ts).x();
            }
            if (learned.equals(Optional.of(x)) && x.instance() < instances) {
                x = new Decree<>(x.instance() + 1, command);
            }
            ts = phase() + 1;
        }

        /** No vote is more recent than one of the phase before. */
        @Override
        public boolean enough(Mailbox<Voted<V>> in) {
            return ts == phase() || super.enough(in);
        }
    }

    /** The coordinator proposes its vote; who hears it adopts it, with the timestamp of this phase. */
    final class Propose extends FromCoordinator<Decree<V>> {
        @Override
        public void send(Outbox<Decree<V>> out) {
            if (ts == phase() + 1) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Decree<V>> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    /** Who adopted it says so to all; who hears a majority say so has learned it. */
    final class Learn extends Round<Decree<V>> {
        @Override
        public void send(Outbox<Decree<V>> out) {
            if (ts == phase() + 1) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Decree<V>> in) {
            if (!in.isMajority()) {
                return;
            }
            Decree<V> passed = in.any();
            learned = Optional.of(passed);
            if (passed.instance() == instances) {
                decide(passed.value());
            }
        }

        @Override
        public boolean enough(Mailbox<Decree<V>> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V> implements Specification<MultiLastVoting<V>> {
        @Override
        public void specify(Spec<MultiLastVoting<V>> spec) {
            spec.constrain("instances >= 1", p -> p.instances >= 1);

            spec.invariant(
                    "a decree that is held follows all that is learned, or a majority has voted since",
                    g -> g.forAll(p -> isLatest(g, p.x) || 2 * g.count(q -> q.ts > p.ts) > g.n()));
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(MultiLastVoting.Learn.class);
            spec.invariant(
                            "this phase's timestamp is the latest, and comes with one decree",
                            g -> g.forAll(p -> p.ts <= g.phase()
                                    || p.ts == g.phase() + 1
                                            && isLatest(g, p.x)
                                            && g.forAll(q -> q.ts != p.ts || q.x.equals(p.x))))
                    .after(MultiLastVoting.Collect.class, MultiLastVoting.Propose.class);
            spec.invariant(
                    "no instance is beyond the last",
                    g -> g.forAll(p -> allDecrees(p, d -> d.instance() <= p.instances)));
            spec.invariant(
                    "commands and decrees are inputs",
                    (init, now) -> now.forAll(p -> p.command.equals(init.at(p).command)
                            && allDecrees(p, d -> init.exists(q -> q.command.equals(d.value())))));
            spec.invariant(
                    "a decision is what was learned of the last instance",
                    g -> g.forAll(p ->
                            !p.decided() || p.learned.equals(Optional.of(new Decree<>(p.instances, p.decision())))));
            spec.invariant(
                    "agreement in each instance",
                    g -> g.forAll(p -> g.forAll(q -> p.learned.isEmpty()
                            || q.learned.isEmpty()
                            || p.learned.get().instance() != q.learned.get().instance()
                            || p.learned.equals(q.learned))));

            spec.property("agreement", Consensus.agreement());
            spec.property("validity", Consensus.validity(p -> p.command));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.step(
                    "what is learned follows all that was learned before",
                    (before, after) -> after.forAll(p -> p.learned.equals(before.at(p).learned)
                            || p.learned.isPresent() && isLatest(before, p.learned.get())));
            spec.step(
                    "no instance is opened before the one below it is learned",
                    (before, after) -> before.forAll(
                            p -> before.exists(q -> q.x.equals(after.at(p).x)) || isNext(p, after.at(p).x)));
            spec.reachable("a second instance is opened", g -> g.exists(p -> p.x.instance() > 1));

            spec.termination("all learn a decree in a good phase")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then("the coordinator has a vote", g -> g.forAll(p -> g.at(p.coord()).ts == g.phase() + 1))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have this phase's timestamp", g -> g.forAll(p -> p.ts == g.phase() + 1))
                    .when(PerRound.majority())
                    .then("all have learned it", g -> g.forAll(this::hasLearned));
            spec.termination("the next instance needs no first round")
                    .from("all have just learned a decree", g -> g.forAll(this::hasLearned))
                    .then(
                            "the coordinator votes for the next",
                            g -> g.forAll(p -> g.at(p.coord()).ts == g.phase() + 1 && isNext(p, g.at(p.coord()).x)))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have adopted the next", g -> g.forAll(p -> p.ts == g.phase() + 1 && isNext(p, p.x)))
                    .when(PerRound.majority())
                    .then("all have learned the next", g -> g.forAll(this::hasLearned));
            spec.decidesByMajority();
        }

        private boolean isLatest(Global<MultiLastVoting<V>> g, Decree<V> decree) {
            return g.forAll(q -> q.learned.isEmpty() || decree.follows(q.learned.get()));
        }

        private boolean allDecrees(MultiLastVoting<V> p, Condition<Decree<V>> condition) {
            return condition.holds(p.x) && (p.learned.isEmpty() || condition.holds(p.learned.get()));
        }

        /** The last instance is repeated for those who have missed it. */
        private boolean isNext(MultiLastVoting<V> p, Decree<V> decree) {
            return p.learned.isPresent()
                    && decree.instance() == Math.min(p.learned.get().instance() + 1L, p.instances);
        }

        private boolean hasLearned(MultiLastVoting<V> p) {
            return p.ts == p.phase()
                    && p.learned.equals(Optional.of(p.x))
                    && (p.x.instance() < p.instances || p.decided());
        }
    }
}
