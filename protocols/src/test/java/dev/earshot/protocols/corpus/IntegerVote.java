package dev.earshot.protocols.corpus;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/** OneThirdRule over integers, with fields for the decision, and an invariant that says "some value". */
final class IntegerVote extends RoundProcess<Integer, Integer> {
    Integer estimate;
    boolean done;
    Integer result;

    @Override
    protected void init(Integer input) {
        estimate = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    @Override
    protected Optional<Integer> output() {
        return done ? Optional.of(result) : Optional.empty();
    }

    final class Exchange extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(estimate);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (3 * in.size() <= 2 * n()) {
                return;
            }
            estimate = in.smallestMostOften();
            if (3 * in.countOf(estimate) > 2 * n()) {
                done = true;
                result = estimate;
            }
        }
    }

    /** With the forms of the claims that name the fields of the decision. */
    static void claims(Spec<IntegerVote> spec) {
        spec.invariant(
                "two thirds hold the result",
                g -> g.none(p -> p.done)
                        || g.existsValue(
                                p -> p.estimate,
                                v -> 3 * g.count(p -> p.estimate.equals(v)) > 2 * g.n()
                                        && g.forAll(p -> !p.done || p.result.equals(v))));
        spec.invariant(
                "estimates are inputs",
                (init, now) -> now.forAll(p -> init.exists(q -> q.estimate.equals(p.estimate))));
        spec.property("agreement", Consensus.agreement());
        spec.property("validity", Consensus.validity(p -> p.estimate));
        spec.step("irrevocability", Consensus.irrevocability());
        spec.termination("all decide")
                .when(PerRound.uniformMoreThan(2, 3))
                .then("one estimate", g -> g.forAll(p -> g.forAll(q -> p.estimate.equals(q.estimate))))
                .when(PerRound.moreThan(2, 3))
                .then("all are done", g -> g.forAll(p -> p.done));
    }

    /** False: a process that hears two thirds need not hear three quarters. */
    static void threeQuarters(Spec<IntegerVote> spec) {
        spec.invariant(
                "three quarters hold the result",
                g -> g.none(p -> p.done)
                        || g.existsValue(p -> p.estimate, v -> 4 * g.count(p -> p.estimate.equals(v)) > 3 * g.n()));
    }
}
