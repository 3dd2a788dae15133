package tutorial;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** Binary consensus after UniformVoting, in which every round waits for a quorum. It states every kind of claim. */
public final class QuorumVote extends DecidingProcess<Integer, Integer> {
    // region parameter
    @Parameter("how many processes every round waits for")
    final int quorum;

    public QuorumVote(int quorum) {
        this.quorum = quorum;
    }
    // endregion

    // region algorithm
    record Ballot(int x, boolean voted) {}

    int x;
    boolean voted;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote(), new Decide());
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            x = in.exists(v -> v == 0) ? 0 : 1;
            voted = in.forAll(v -> v == x);
        }
    }

    final class Decide extends Round<Ballot> {
        @Override
        public void send(Outbox<Ballot> out) {
            out.broadcast(new Ballot(x, voted));
        }

        @Override
        public void update(Mailbox<Ballot> in) {
            if (in.exists(Ballot::voted)) {
                x = in.any(Ballot::voted).x();
            }
            if (in.forAll(Ballot::voted)) {
                decide(x);
            }
            voted = false;
        }
    }
    // endregion

    static final class Claims implements Specification<QuorumVote> {
        @Override
        public void specify(Spec<QuorumVote> spec) {
            // region constrain
            spec.constrain("quorum <= n", p -> p.quorum <= p.n());
            spec.constrain("2 quorum > n", p -> 2 * p.quorum > p.n());
            // endregion
            // region given
            spec.given("inputs are 0 or 1", g -> g.forAll(p -> p.x == 0 || p.x == 1));
            // endregion
            // region assume
            spec.assume("each hears of a quorum", g -> g.forAll(p -> g.heardCount(p) >= p.quorum));
            // endregion
            // region enforce
            spec.enforce("a quorum is heard", (p, heard) -> heard >= p.quorum);
            // endregion
            // region invariant
            spec.invariant("values are 0 or 1", g -> g.forAll(p -> p.x == 0 || p.x == 1));
            spec.invariant("votes agree", g -> g.forAll(p -> g.forAll(q -> !p.voted || !q.voted || p.x == q.x)));
            spec.invariant("all hold a decision", g -> g.forAll(p -> !p.decided() || g.forAll(q -> p.decided(q.x))));
            // endregion
            // region after
            spec.invariant("a phase starts without votes", g -> g.none(p -> p.voted))
                    .after(Decide.class);
            // endregion
            // region initial
            spec.invariant("values are inputs", (init, now) -> now.forAll(p -> init.exists(q -> q.x == p.x)));
            // endregion
            // region property
            spec.property("agreement", g -> g.distinct(p -> p.output()) <= 1);
            spec.property("validity", Consensus.validity(p -> p.x));
            // endregion
            // region step
            spec.step("irrevocability", Consensus.irrevocability());
            spec.step(
                            "nobody decides in Vote",
                            (before, after) -> before.forAll(p -> p.decided() || !after.at(p).decided()))
                    .in(Vote.class);
            // endregion
            // region reachable
            spec.reachable("one decides before another", g -> g.exists(p -> p.decided()) && g.exists(p -> !p.decided()));
            // endregion
            // region termination
            spec.termination("all decide after a uniform round")
                    .when(PerRound.uniform())
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)))
                    .then("all still hold it", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)))
                    .then("all vote", g -> g.forAll(p -> p.voted))
                    .then("all have decided", Consensus.allDecided());
            // endregion
            // region from
            spec.termination("unanimous processes decide in one phase")
                    .from("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)))
                    .then("all vote", g -> g.forAll(p -> p.voted))
                    .then("all have decided", Consensus.allDecided());
            // endregion
        }
    }
}
