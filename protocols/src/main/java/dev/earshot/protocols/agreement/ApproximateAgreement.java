package dev.earshot.protocols.agreement;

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

/**
 * Agreement up to a difference of 1 on whole numbers: each process moves to the middle between the least and the greatest value that it
 * hears. Every round halves the distance between any two.
 *
 * <p>Safe as long as any two processes hear of a common one in every round; a process that waits for a majority sees to that. All
 * decide after log2(range) rounds, rounded up, without any good one.
 *
 * <p>Source: B. Charron-Bost, M. Fuegger, T. Nowak, "Fast, robust, quantizable approximate consensus", ICALP 2016 (the midpoint
 * algorithm). Inputs are cut to the range.
 */
public final class ApproximateAgreement extends DecidingProcess<Integer, Integer> {
    @Parameter("inputs are from 0 to range, range >= 2")
    final int range;

    int x;
    /** How far apart values can still be. */
    int spread;

    /** For inputs from 0 to the range. */
    public ApproximateAgreement(int range) {
        this.range = range;
    }

    @Override
    protected void init(Integer input) {
        x = Math.max(0, Math.min(range, input));
        spread = range;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Halve());
    }

    final class Halve extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (decided()) {
                return;
            }
            x = (in.min() + in.max()) / 2;
            spread = (spread + 1) / 2;
            if (spread == 1) {
                decide(x);
            }
        }
    }

    static final class Claims implements Specification<ApproximateAgreement> {
        @Override
        public void specify(Spec<ApproximateAgreement> spec) {
            spec.constrain("range >= 2", p -> p.range >= 2);
            spec.assume(PerRound.noSplit());
            spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());
            spec.invariant(
                    "numbers are in range",
                    g -> g.forAll(p -> 0 <= p.x && p.x <= p.range && 1 <= p.spread && p.spread <= p.range));
            spec.invariant(
                    "values are within the spread",
                    g -> g.forAll(p -> g.forAll(q -> p.spread == q.spread && p.x - q.x <= p.spread)));
            spec.invariant(
                    "the last value is decided",
                    g -> g.forAll(p -> p.decided() ? p.spread == 1 && p.decision() == p.x : p.spread > 1));
            spec.invariant(
                    "validity",
                    (init, now) -> now.forAll(p -> init.exists(q -> q.x <= p.x) && init.exists(q -> q.x >= p.x)));
            spec.property(
                    "decisions differ by 1 at most",
                    g -> g.forAll(
                            p -> g.forAll(q -> !p.decided() || !q.decided() || p.decision() - q.decision() <= 1)));
            spec.step(
                    "the spread is halved",
                    (before, after) -> after.forAll(p -> 2 * p.spread <= before.at(p).spread + 1));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "values differ after a round", g -> g.exists(p -> p.spread < p.range && g.exists(q -> p.x != q.x)));
            spec.termination("all decide in the last round")
                    .from("the spread is 2", g -> g.forAll(p -> p.spread == 2))
                    .then("all have decided", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
