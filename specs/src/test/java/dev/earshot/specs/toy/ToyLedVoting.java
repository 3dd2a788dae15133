package dev.earshot.specs.toy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/** A waiting algorithm in which most processes have nothing to send: a coordinator proposes, and who heard it votes for that. */
public final class ToyLedVoting extends RoundProcess<Integer, Integer> {
    public int x;
    public boolean votes;
    public boolean decided;
    public int decision;

    Pid coord() {
        return rotating(phase());
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Lead(), new Vote());
    }

    @Override
    protected Optional<Integer> output() {
        return decided ? Optional.of(decision) : Optional.empty();
    }

    public final class Lead extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id() == coord()) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                votes = true;
            }
        }

        @Override
        public boolean enough(Mailbox<Integer> in) {
            return in.has(coord());
        }
    }

    public final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (votes) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() > 0) {
                x = in.min();
            }
            if (2 * in.size() > n()) {
                decided = true;
                decision = x;
            }
            votes = false;
        }
    }

    static final class Claims implements Specification<ToyLedVoting> {
        @Override
        public void specify(Spec<ToyLedVoting> spec) {
            spec.assume(PerRound.majority());
            spec.enforce("a majority is heard of", (p, heard) -> 2 * heard > p.n());
            spec.invariant(
                    "once one has decided, all hold its decision",
                    g -> g.forAll(p -> !p.decided || g.forAll(q -> q.x == p.decision)));
            spec.invariant("no votes at the start", g -> g.none(p -> p.votes)).after(ToyLedVoting.Vote.class);
            spec.invariant(
                            "all voters hold one value",
                            g -> g.forAll(p -> !p.votes || g.forAll(q -> !q.votes || p.x == q.x)))
                    .after(ToyLedVoting.Lead.class);
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("some process decides", g -> g.exists(p -> p.decided));
            spec.termination("all decide")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all vote", g -> g.forAll(p -> p.votes))
                    .when(PerRound.majority())
                    .then("all have decided", g -> g.forAll(p -> p.decided));
            spec.allowTelling();
        }
    }
}
