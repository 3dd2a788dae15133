package dev.earshot.protocols.corpus;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * One-step Byzantine consensus, repeated: decide on more than (n + 3f)/2 equal values, adopt on more than (n - f)/2.
 * After Y. J. Song and R. van Renesse, "Bosco: one-step Byzantine asynchronous consensus", 2008. The first f lie.
 */
final class Bosco extends DecidingProcess<Integer, Integer> {
    @Parameter("how many may lie")
    final int f;

    Integer x;

    Bosco(int f) {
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

    boolean lies() {
        return position() < f;
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() < n() - f || in.isEmpty()) {
                return;
            }
            x = in.smallestMostOften();
            if (2 * in.countOf(x) > n() + 3 * f) {
                decide(x);
            }
        }
    }

    private static void model(Spec<Bosco> spec) {
        spec.constrain("0 <= 3f < n", p -> 0 <= p.f && 3 * p.f < p.n());
        spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
        spec.property("agreement", Consensus.agreement());
    }

    /** The liars count for every value. */
    static void countingLiars(Spec<Bosco> spec) {
        model(spec);
        spec.invariant(
                "a quorum holds a decision or lies",
                g -> g.forAll(p ->
                        !p.decided() || 2 * g.count(q -> q.lies() || q.x.equals(p.decision())) > g.n() + 3 * p.f));
    }

    /** The liars count for none. */
    static void countingDissent(Spec<Bosco> spec) {
        model(spec);
        spec.invariant(
                "few of the honest differ from a decision",
                g -> g.forAll(p ->
                        !p.decided() || 2 * g.count(q -> !q.lies() && !q.x.equals(p.decision())) + 3 * p.f < g.n()));
    }

    /** False: the liars may have made up the quorum. */
    static void forgettingLiars(Spec<Bosco> spec) {
        model(spec);
        spec.invariant(
                "a quorum holds a decision",
                g -> g.forAll(p -> !p.decided() || 2 * g.count(q -> q.x.equals(p.decision())) > g.n() + 3 * p.f));
    }
}
