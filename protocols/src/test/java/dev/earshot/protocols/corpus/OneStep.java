package dev.earshot.protocols.corpus;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** Decides on n - f equal values and adopts on n - 2f, where f may be silent. Safe if n &gt; 3f. */
final class OneStep extends DecidingProcess<Integer, Integer> {
    @Parameter("how many may be silent")
    final int f;

    Integer x;

    OneStep(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isEmpty()) {
                return;
            }
            Integer most = in.smallestMostOften();
            if (in.countOf(most) >= n() - 2 * f) {
                x = most;
            }
            if (in.countOf(most) >= n() - f) {
                decide(most);
            }
        }
    }

    /** The claims without a bound on f. */
    static void claims(Spec<OneStep> spec) {
        spec.assume(PerRound.allButAtMost(p -> p.f));
        spec.invariant(
                "all but f hold the decision",
                g -> g.none(p -> p.decided())
                        || g.existsValue(
                                p -> p.x,
                                v -> g.forAll(p -> g.count(q -> q.x.equals(v)) + p.f >= g.n()
                                        && (!p.decided() || p.decision().equals(v)))));
        spec.property("agreement", Consensus.agreement());
    }

    /** True or assumed, and needed by no other claim. */
    static void besides(Spec<OneStep> spec) {
        spec.assume(PerRound.majority());
        spec.assume(PerRound.nonEmptyKernel());
        spec.assume("each hears itself", g -> g.forAll(p -> g.heard(p, p)));
        spec.invariant("each holds its own value", g -> g.forAll(p -> g.count(q -> q.x.equals(p.x)) >= 1));
        spec.invariant("values are inputs", (init, now) -> now.forAll(p -> init.exists(q -> q.x.equals(p.x))));
        spec.invariant(
                "a value has a majority or not",
                g -> g.forAll(
                        p -> 2 * g.count(q -> q.x.equals(p.x)) > g.n() || 2 * g.count(q -> !q.x.equals(p.x)) >= g.n()));
    }
}
