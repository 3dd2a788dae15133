package dev.earshot.runtime.monitor;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;

/** A vote among four with one fault. Each shows only rarely, and so after many instances that were sound. */
final class Planted extends DecidingProcess<Integer, Integer> {
    /** A system property, which no check can see. While it is set, the faults of hidden state act. */
    static final String HIDDEN = "earshot.test.planted";

    enum Fault {
        NONE,
        HIDDEN_STATE_CHANGES_A_FIELD,
        HIDDEN_STATE_CHANGES_A_MESSAGE,
        SEND_CHANGES_A_FIELD,
        UPDATE_THROWS,
        A_CLAIM_CHANGES_A_FIELD,
        AN_INVARIANT_IS_FALSE,
        A_COIN_MAKES_AN_INVARIANT_FALSE,
        A_CLAIM_ON_WHO_IS_ALIVE_IS_FALSE,
        A_STEP_CLAIM_IS_FALSE,
        A_STEP_CLAIM_ON_HEARD_OF_SETS_IS_FALSE,
        A_CONDITION_THROWS,
        A_CONDITION_CHANGES_A_FIELD,
        A_GOOD_ROUND_MISSES_ITS_GOAL,
        AN_ASSUMPTION_BREAKS
    }

    final Fault fault;
    Integer x;
    boolean odd;
    int scratch;

    Planted(Fault fault) {
        this.fault = fault;
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    /** True once after the property was set. */
    private static boolean hiddenStateActs() {
        return System.clearProperty(HIDDEN) != null;
    }

    final class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            scratch += fault == Fault.SEND_CHANGES_A_FIELD && odd ? 1 : 0;
            out.broadcast(fault == Fault.HIDDEN_STATE_CHANGES_A_MESSAGE && hiddenStateActs() ? -1 : x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            boolean isRare = round() == 1 && position() == 0 && in.senders().equals(PidSet.all(3));
            if (isRare && fault == Fault.UPDATE_THROWS) {
                throw new IllegalStateException("planted");
            }
            odd |= isRare && (fault != Fault.A_COIN_MAKES_AN_INVARIANT_FALSE || coin());
            scratch += fault == Fault.HIDDEN_STATE_CHANGES_A_FIELD && hiddenStateActs() ? 1 : 0;
            if (3 * in.size() > 2 * n()) {
                x = in.smallestMostOften();
                if (3 * in.countOf(x) > 2 * n()) {
                    decide(x);
                }
            }
        }
    }

    /** Whether p0 hears exactly the first three in the second round. */
    private static boolean isRare(Global<Planted> g) {
        return g.round() == 1 && g.exists(p -> p.position() == 0 && g.forAll(q -> g.heard(p, q) == (q.position() < 3)));
    }

    static Protocol<Planted> with(Fault fault) {
        return Protocol.of(() -> new Planted(fault), (Spec<Planted> spec) -> {
            spec.property("agreement", Consensus.agreement());
            switch (fault) {
                case A_CLAIM_CHANGES_A_FIELD -> spec.invariant("it", g -> g.forAll(p -> !p.odd || p.scratch++ >= 0));
                case AN_INVARIANT_IS_FALSE, A_COIN_MAKES_AN_INVARIANT_FALSE ->
                    spec.invariant("it", g -> g.none(p -> p.odd));
                case A_CLAIM_ON_WHO_IS_ALIVE_IS_FALSE -> spec.invariant("it", g -> g.none(p -> p.odd && g.alive(p)));
                case A_STEP_CLAIM_IS_FALSE ->
                    spec.step("it", (before, after) -> after.forAll(p -> p.odd == before.at(p).odd));
                case A_STEP_CLAIM_ON_HEARD_OF_SETS_IS_FALSE -> spec.step("it", (before, after) -> !isRare(before));
                case AN_ASSUMPTION_BREAKS -> spec.assume("it", g -> !isRare(g));
                case A_CONDITION_THROWS ->
                    spec.termination("it")
                            .when("rare", g -> isRare(g) && g.forAll(p -> 1 / p.scratch > 0))
                            .then("anything", g -> true);
                case A_CONDITION_CHANGES_A_FIELD ->
                    spec.termination("it")
                            .when("rare", g -> isRare(g) && g.forAll(p -> p.scratch++ < 0))
                            .then("anything", g -> true);
                case A_GOOD_ROUND_MISSES_ITS_GOAL ->
                    spec.termination("it").when("rare", Planted::isRare).then("never", g -> false);
                default -> spec.termination("it").when("rare", Planted::isRare).then("anything", g -> true);
            }
        });
    }
}
