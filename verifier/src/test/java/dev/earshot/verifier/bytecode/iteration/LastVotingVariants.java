package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.Comparator;
import java.util.List;

/** LastVoting with its usual invariants, and several ways to write the choice of the vote. */
public abstract class LastVotingVariants<V> extends CoordinatedProcess<V, V> {

    record Stamped<V>(V x, int ts) {}

    record Ack() {}

    V x;
    int ts;
    V vote;
    boolean commit;
    boolean ready;

    LastVotingVariants() {}

    /** The value with the latest timestamp. */
    abstract V latest(Mailbox<Stamped<V>> in);

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge(), new Decide());
    }

    final class Collect extends ToCoordinator<Stamped<V>> {
        @Override
        public void send(Outbox<Stamped<V>> out) {
            out.send(coord(), new Stamped<>(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped<V>> in) {
            if (id().equals(coord()) && in.isMajority()) {
                vote = latest(in);
                commit = true;
            }
        }
    }

    final class Propose extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id().equals(coord()) && commit) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Acknowledge extends ToCoordinator<Ack> {
        @Override
        public void send(Outbox<Ack> out) {
            if (ts == phase() + 1) {
                out.send(coord(), new Ack());
            }
        }

        @Override
        public void update(Mailbox<Ack> in) {
            if (id().equals(coord()) && in.isMajority()) {
                ready = true;
            }
        }
    }

    final class Decide extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (id().equals(coord()) && ready) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            commit = false;
            ready = false;
        }
    }

    static final class Claims<V> implements Specification<LastVotingVariants<V>> {
        @Override
        public void specify(Spec<LastVotingVariants<V>> spec) {
            spec.invariant(
                    "a decision is locked: of a majority, whoever has as recent a timestamp holds the same value",
                    g -> g.forAll(p -> !p.decided()
                            || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()));
            spec.invariant(
                    "after a decision only its value is voted for",
                    g -> g.forAll(p -> !p.decided() || g.forAll(q -> !q.commit || q.vote.equals(p.decision()))));
            spec.invariant("only a committed process is ready", g -> g.forAll(p -> !p.ready || p.commit));
            spec.invariant("a phase starts with nobody committed", g -> g.none(p -> p.commit))
                    .after(LastVotingVariants.Decide.class);
            spec.invariant("nobody is ready before the vote is acknowledged", g -> g.none(p -> p.ready))
                    .after(LastVotingVariants.Collect.class, LastVotingVariants.Propose.class);
            spec.invariant(
                            "a majority has acknowledged before the coordinator is ready",
                            g -> g.none(p -> p.ready) || 2 * g.count(p -> p.ts == g.phase() + 1) > g.n())
                    .after(LastVotingVariants.Acknowledge.class);
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(LastVotingVariants.Collect.class, LastVotingVariants.Decide.class);
            spec.invariant("timestamps are of phases so far", g -> g.forAll(p -> p.ts <= g.phase() + 1))
                    .after(LastVotingVariants.Propose.class, LastVotingVariants.Acknowledge.class);
            spec.invariant(
                            "this phase's timestamp comes with the coordinator's vote",
                            g -> g.forAll(p -> p.ts <= g.phase()
                                    || (g.at(p.coord()).commit
                                            && g.at(p.coord()).vote.equals(p.x))))
                    .after(LastVotingVariants.Propose.class, LastVotingVariants.Acknowledge.class);
            spec.invariant(
                    "votes are inputs",
                    (init, now) -> now.forAll(p -> !p.commit || init.exists(q -> q.x.equals(p.vote))));
            Consensus.claim(spec, p -> p.x);
        }
    }

    public static final class BestMessage<V> extends LastVotingVariants<V> {
        @Override
        V latest(Mailbox<Stamped<V>> in) {
            Stamped<V> best = null;
            for (Stamped<V> m : in) {
                if (best == null || m.ts() > best.ts()) {
                    best = m;
                }
            }
            return best.x();
        }
    }

    public static final class Sentinel<V> extends LastVotingVariants<V> {
        @Override
        V latest(Mailbox<Stamped<V>> in) {
            V best = null;
            int latest = -1;
            for (Stamped<V> m : in) {
                if (m.ts() > latest) {
                    best = m.x();
                    latest = m.ts();
                }
            }
            return best;
        }
    }

    public static final class Streamed<V> extends LastVotingVariants<V> {
        @Override
        V latest(Mailbox<Stamped<V>> in) {
            return in.stream()
                    .max(Comparator.comparingInt(Stamped::ts))
                    .orElseThrow()
                    .x();
        }
    }
}
