// A modified copy of Paxos from Earshot 0.10.0, Apache License 2.0.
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
 * Paxos, changed: a process that missed the proposal accepts it when it hears in the third round that another has.
 *
 * @param <V> the values
 */
public final class LateAcceptSynod<V> extends CoordinatedProcess<V, V> {
    /** What a process has accepted, if anything, and when. */
    record Accepted<V>(Optional<V> value, int ts) {}

    V mine;
    Optional<V> accepted = Optional.empty();
    int ts;
    Optional<V> proposal = Optional.empty();

    @Override
    protected void init(V input) {
        mine = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Accept());
    }

    /** The coordinator picks a most recent value of a majority, or its own if none has one, as in the first phase. */
    final class Collect extends ToCoordinator<Accepted<V>> {
        @Override
        public void send(Outbox<Accepted<V>> out) {
            if (phase() > 0) {
                out.send(coord(), new Accepted<>(accepted, ts));
            }
        }

        @Override
        public void update(Mailbox<Accepted<V>> in) {
            if (id() != coord()) {
                return;
            }
            if (phase() == 0) {
                proposal = Optional.of(mine);
            } else if (in.isMajority()) {
                proposal = Optional.of(in.maxBy(Accepted::ts).value().orElse(mine));
            }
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

    /** Who accepted it says so to all; who hears a majority say so decides. */
    final class Accept extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (ts == phase() + 1) {
                out.broadcast(accepted.get());
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (ts <= phase() && in.size() > 0) {
                accepted = Optional.of(in.any());
                ts = phase() + 1;
            }
            if (in.isMajority()) {
                decide(in.any());
            }
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V> implements Specification<LateAcceptSynod<V>> {
        @Override
        public void specify(Spec<LateAcceptSynod<V>> spec) {
            Consensus.claim(spec, p -> p.mine);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide in a good phase")
                    .when(
                            "the coordinator hears of a majority, unless the phase is the first",
                            g -> g.phase() == 0 || g.forAll(p -> 2 * g.heardCount(g.at(p.coord())) > g.n()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided())
                    .tolerates("fewer than n/2");
            spec.decidesByMajority();

            // Why the algorithm is safe, said of the state between two phases. If your change makes one of these
            // invariants false, adapt it or delete it: verify tries to infer what is missing.
            spec.invariant(
                            "a decision is locked",
                            g -> g.forAll(p -> !p.decided()
                                    || g.n() < 2 * g.count(q -> q.ts > 0
                                            && g.forAll(r -> r.ts < q.ts || r.accepted.equals(p.output())))))
                    .after(LateAcceptSynod.Accept.class);
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(LateAcceptSynod.Accept.class);
            spec.invariant("a phase starts without proposals", g -> g.none(p -> p.proposal.isPresent()))
                    .after(LateAcceptSynod.Accept.class);
            spec.invariant(
                            "what is accepted is an input",
                            (init, now) -> now.forAll(
                                    p -> p.accepted.isEmpty() || init.exists(q -> q.mine.equals(p.accepted.get()))))
                    .after(LateAcceptSynod.Accept.class);
        }
    }
}
