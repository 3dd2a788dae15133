package dev.earshot.protocols.broadcast;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Uniform reliable broadcast: a process delivers the message when a majority tells it.
 *
 * <p>Safe under any heard-of sets: what anybody has delivered, even one that has crashed since, a majority holds. Once that
 * is so, all deliver after two rounds in which all hear of majorities: it tolerates f &lt; n/2 crashes.
 *
 * <p>Source: C. Cachin, R. Guerraoui, L. Rodrigues, "Introduction to reliable and secure distributed programming", 2011,
 * algorithm 3.5 (Majority-Ack). Who has told the message tells it again in each round here.
 *
 * @param <V> the messages; only that of the sender counts
 */
public final class UniformReliableBroadcast<V> extends DecidingProcess<V, V> {
    V message;
    /** Whether the message is the sender's. */
    boolean informed;

    /** Who broadcasts. */
    Pid sender() {
        return rotating(0);
    }

    boolean holds() {
        return informed || id() == sender();
    }

    @Override
    protected void init(V input) {
        message = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Acknowledge());
    }

    final class Acknowledge extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (holds()) {
                out.broadcast(message);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (!in.isEmpty()) {
                message = in.any();
                informed = true;
            }
            if (in.isMajority()) {
                decide(message);
            }
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return in.isMajority();
        }
    }

    static final class Claims<V> implements Specification<UniformReliableBroadcast<V>> {
        @Override
        public void specify(Spec<UniformReliableBroadcast<V>> spec) {
            spec.invariant(
                    "what is held is what the sender said",
                    (init, now) -> now.forAll(p -> !p.holds() || p.message.equals(init.at(p.sender()).message)));
            spec.invariant(
                    "integrity",
                    (init, now) -> now.forAll(p -> !p.decided() || p.decided(init.at(p.sender()).message)));
            spec.invariant(
                    "a majority holds what one has delivered",
                    g -> g.none(p -> p.decided()) || 2 * g.count(p -> p.holds()) > g.n());
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("one delivers before another", Consensus.someDecided());
            spec.termination("all deliver what one has delivered")
                    .from("one has delivered", g -> g.exists(p -> p.decided()))
                    .when(PerRound.majority())
                    .then("all hold it", g -> g.forAll(p -> p.holds()))
                    .when(PerRound.majority())
                    .then("all have delivered it", Consensus.allDecided());
            spec.termination("all deliver what a sender that is heard by all says")
                    .when(PerRound.coordinatorHeardByAll(p -> p.sender()))
                    .then("all hold its message", g -> g.forAll(p -> p.holds()))
                    .when(PerRound.majority())
                    .then("all have delivered its message", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
