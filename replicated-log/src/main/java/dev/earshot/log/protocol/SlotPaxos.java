package dev.earshot.log.protocol;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Paxos with a linear number of messages, of which only the proposal carries the value. The first phase needs no
 * Collect, so its coordinator decides after one round trip.
 *
 * <p>The log stores less than each step, and relies on two facts for that. After its Propose round, a process that did
 * not hear itself has forgotten its {@linkplain Input#first first value}. And nothing that a process sends in a later
 * phase depends on whether it has decided.
 *
 * @param <V> the values
 */
public final class SlotPaxos<V> extends CoordinatedProcess<SlotPaxos.Input<V>, V> {
    /**
     * What a process proposes.
     *
     * @param first as the coordinator of the first phase
     * @param later as the coordinator of a later phase, if it finds nothing accepted
     * @param <V> the values
     */
    public record Input<V>(V first, V later) {}

    /** What a process has accepted, if anything, and when. */
    record Accepted<V>(Optional<V> value, int ts) {}

    Optional<V> first = Optional.empty();
    Optional<V> later = Optional.empty();
    Optional<V> proposal = Optional.empty();
    Optional<V> accepted = Optional.empty();
    int ts;
    boolean sure;

    @Override
    protected void init(Input<V> input) {
        first = Optional.of(input.first());
        later = Optional.of(input.later());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Accept(), new Commit());
    }

    /** The coordinator picks a most recent value of a majority, or its own if none has one. */
    final class Collect extends ToCoordinator<Accepted<V>> {
        @Override
        public void send(Outbox<Accepted<V>> out) {
            if (phase() > 0) {
                out.send(coord(), new Accepted<>(accepted, ts));
            }
        }

        @Override
        public void update(Mailbox<Accepted<V>> in) {
            if (id() == coord() && phase() == 0) {
                proposal = first;
            } else if (id() == coord() && in.isMajority()) {
                Optional<V> latest = in.maxBy(Accepted::ts).value();
                proposal = latest.isPresent() ? latest : later;
            }
            first = Optional.empty();
        }

        @Override
        public boolean enough(Mailbox<Accepted<V>> in) {
            return phase() == 0 || super.enough(in);
        }
    }

    /** The coordinator announces its proposal; who hears it accepts it, with the timestamp of this phase. */
    final class Propose extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (proposal.isPresent()) {
                out.broadcast(proposal.get());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                accepted = Optional.of(in.from(coord()));
                ts = phase() + 1;
            }
            proposal = Optional.empty();
        }
    }

    /** Who accepted it says so to the coordinator, which decides on a majority. */
    final class Accept extends ToCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (ts == phase() + 1) {
                out.send(coord(), true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (id() == coord() && ts == phase() + 1 && in.isMajority()) {
                sure = true;
                decide(accepted.get());
            }
        }
    }

    /** A coordinator that has decided in this phase says so; who accepted its proposal decides it. */
    final class Commit extends FromCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (sure) {
                out.broadcast(true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (in.has(coord()) && ts == phase() + 1) {
                decide(accepted.get());
            }
            sure = false;
        }
    }

    static final class Claims<V> implements Specification<SlotPaxos<V>> {
        @Override
        public void specify(Spec<SlotPaxos<V>> spec) {
            locking(spec);
            validity(spec);
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property(
                    "a majority has taken part in a decision",
                    g -> g.none(p -> p.decided()) || 2 * g.count(q -> q.ts > 0) > g.n());
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(
                            "the coordinator hears of a majority, unless the phase is the first",
                            g -> g.phase() == 0 || g.forAll(p -> 2 * g.heardCount(g.at(p.coord())) > g.n()))
                    .then(
                            "the coordinator has a proposal",
                            g -> g.forAll(p -> g.at(p.coord()).proposal.isPresent()))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have accepted it", g -> g.forAll(p -> p.ts == g.phase() + 1))
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then("the coordinator is sure", g -> g.forAll(p -> g.at(p.coord()).sure && p.ts == g.phase() + 1))
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
            // a member that lags can be told a decision before its own fields show a part in it
            spec.allowTelling(
                    "a majority has taken part in a decision",
                    "who is sure has decided what it accepted in this phase");
        }

        private void locking(Spec<SlotPaxos<V>> spec) {
            spec.invariant(
                    "a decision is locked: of a majority, whoever has as recent a timestamp accepted the same value",
                    g -> g.forAll(p -> !p.decided()
                            || 2
                                            * g.count(q -> q.ts > 0
                                                    && g.forAll(r -> r.ts < q.ts
                                                            || r.accepted.equals(Optional.of(p.decision()))))
                                    > g.n()));
            spec.invariant(
                    "after a decision only its value is proposed",
                    g -> g.forAll(p -> !p.decided()
                            || g.forAll(q ->
                                    q.proposal.isEmpty() || q.proposal.get().equals(p.decision()))));
            spec.invariant("what was proposed is over", g -> g.none(p -> p.proposal.isPresent()))
                    .after(SlotPaxos.Propose.class, SlotPaxos.Accept.class, SlotPaxos.Commit.class);
            spec.invariant(
                    "what is accepted in one phase is the same",
                    g -> g.forAll(p -> g.forAll(q -> p.ts != q.ts || p.accepted.equals(q.accepted))));
            spec.invariant(
                    "who has a timestamp has accepted", g -> g.forAll(p -> p.accepted.isPresent() == (p.ts > 0)));
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> 0 <= p.ts && p.ts <= g.phase()))
                    .after(SlotPaxos.Collect.class, SlotPaxos.Commit.class);
            spec.invariant("timestamps are of phases so far", g -> g.forAll(p -> 0 <= p.ts && p.ts <= g.phase() + 1))
                    .after(SlotPaxos.Propose.class, SlotPaxos.Accept.class);
            spec.invariant(
                            "who is sure has decided what it accepted in this phase",
                            g -> g.forAll(p -> !p.sure
                                    || (p.decided()
                                            && p.ts == g.phase() + 1
                                            && p.accepted.equals(Optional.of(p.decision())))))
                    .after(SlotPaxos.Accept.class);
            spec.invariant("nobody is sure in another round", g -> g.none(p -> p.sure))
                    .after(SlotPaxos.Collect.class, SlotPaxos.Propose.class, SlotPaxos.Commit.class);
        }

        private void validity(Spec<SlotPaxos<V>> spec) {
            spec.invariant(
                    "inputs stay until they are forgotten",
                    (init, now) -> now.forAll(p -> p.later.isPresent()
                            && p.later.equals(init.at(p).later)
                            && (now.round() == 0
                                    ? p.first.isPresent() && p.first.equals(init.at(p).first)
                                    : p.first.isEmpty())));
            spec.invariant(
                    "what is accepted is an input",
                    (init, now) -> now.forAll(p -> p.accepted.isEmpty() || init.exists(q -> q.has(p.accepted))));
            spec.invariant(
                    "proposals are inputs",
                    (init, now) -> now.forAll(p -> p.proposal.isEmpty() || init.exists(q -> q.has(p.proposal))));
            spec.invariant(
                    "validity",
                    (init, now) -> now.forAll(p -> !p.decided() || init.exists(q -> q.has(Optional.of(p.decision())))));
        }
    }

    private boolean has(Optional<V> input) {
        return first.equals(input) || later.equals(input);
    }
}
