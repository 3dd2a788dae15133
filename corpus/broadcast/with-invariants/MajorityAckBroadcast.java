package hinted;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Majority-Ack uniform reliable broadcast: deliver a message once a majority has relayed it.
 *
 * <p>Source: C. Cachin, R. Guerraoui, L. Rodrigues, "Introduction to reliable and secure distributed programming",
 * second edition, Springer 2011, algorithm 3.5.
 *
 * <p>Left out: several messages (p0 broadcasts its input, once). Repetition in every round stands for perfect links.
 */
public final class MajorityAckBroadcast extends DecidingProcess<Integer, Integer> {
    Integer value;
    Integer pending;
    PidSet ack = PidSet.empty();

    @Override
    protected void init(Integer input) {
        value = input;
        if (id().index() == 0) {
            pending = input;
        }
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Relay());
    }

    final class Relay extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (pending != null) {
                out.broadcast(pending);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            ack = ack.or(in.senders());
            if (pending == null && !in.isEmpty()) {
                pending = in.any();
            }
            if (!decided() && pending != null && 2 * ack.size() > n()) {
                decide(pending);
            }
        }
    }

    static final class Claims implements Specification<MajorityAckBroadcast> {
        @Override
        public void specify(Spec<MajorityAckBroadcast> spec) {
            spec.property("no creation", g ->
                    g.forAll(p -> !p.decided() || g.exists(s -> s.id().index() == 0 && p.decided(s.value))));
            spec.step("no duplication", Consensus.irrevocability());
            spec.termination("uniform agreement")
                    .from("somebody has delivered", g -> g.exists(p -> p.decided()))
                    .when(PerRound.majority())
                    .then()
                    .when(PerRound.majority())
                    .then("all have delivered", Consensus.allDecided());

            // the key lemmas of the proof
            spec.invariant("who has acknowledged has the message, and a delivery has a majority of these", g -> g.forAll(p ->
                    g.forAll(q -> !p.ack.contains(q.id()) || q.pending != null) && (!p.decided() || 2 * p.ack.size() > g.n())));
            spec.invariant("a pending message is the sender's", g -> g.forAll(p ->
                    p.pending == null || g.exists(s -> s.id().index() == 0 && p.pending.equals(s.value))));
        }
    }
}
