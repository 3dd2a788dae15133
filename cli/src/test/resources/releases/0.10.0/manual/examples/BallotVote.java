package examples;

import dev.earshot.specs.Ballots;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** LastVoting in three rounds, with all the invariants that its proof needs. */
public final class BallotVote extends CoordinatedProcess<Integer, Integer> {
    record Stamped(int x, int ts) {}

    // region state
    int x; // the value of the last vote, or the input
    int ts; // the ballot of that vote: its phase plus one, or 0
    boolean proposes; // whether this process, as coordinator, has chosen a value
    int proposal; // that value
    // endregion

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Confirm());
    }

    final class Collect extends ToCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.send(coord(), new Stamped(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            if (in.isMajority()) {
                proposal = in.maxBy(Stamped::ts).x();
                proposes = true;
            }
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposes) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    // region confirm
    final class Confirm extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ts == phase() + 1) {
                out.broadcast(x);
            }
        }

        @Override
        public boolean enough(Mailbox<Integer> in) {
            return in.isMajority();
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
            proposes = false;
        }
    }
    // endregion

    static final class Claims implements Specification<BallotVote> {
        @Override
        public void specify(Spec<BallotVote> spec) {
            // region ballots
            Ballots.claim(spec, p -> p.x, p -> p.ts, p -> p.proposes, p -> p.proposal, (p, k) -> 2 * k > p.n());
            // endregion
            // region clock
            spec.invariant("nobody has voted in this phase yet", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(Confirm.class, Collect.class);
            // endregion
            // region origin
            spec.invariant(
                    "proposals are inputs",
                    (init, now) -> now.forAll(p -> !p.proposes || init.exists(q -> q.x == p.proposal)));
            // endregion
            // region lock
            spec.property(
                    "a majority locks each decision",
                    g -> g.forAll(p -> !p.decided()
                            || 2 * g.count(q -> q.ts > 0 && g.forAll(r -> r.ts < q.ts || p.decided(r.x))) > g.n()));
            // endregion
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.allowTelling("a majority locks each decision");
            spec.decidesByMajority();
        }
    }
}
