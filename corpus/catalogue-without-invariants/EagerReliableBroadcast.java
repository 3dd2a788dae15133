package safety;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Reliable broadcast among processes that may crash: who holds the message tells it to all before it delivers it.
 *
 * <p>Safe under any heard-of sets: what is delivered by a process that all heard of, all hold. A process that has crashed
 * may have delivered what nobody else gets to know. All deliver once one that holds the message is heard by all.
 *
 * <p>Source: C. Cachin, R. Guerraoui, L. Rodrigues, "Introduction to reliable and secure distributed programming", 2011,
 * algorithm 3.3; C. Dragoi, T. Henzinger, D. Zufferey, "PSync: a partially synchronous language for fault-tolerant
 * distributed algorithms", POPL 2016, EagerReliableBroadcast. The book's processes deliver first and tell then.
 *
 * @param <V> the messages; only that of the sender counts
 */
public final class EagerReliableBroadcast<V> extends DecidingProcess<V, V> {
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
        return List.of(new Relay());
    }

    final class Relay extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (holds()) {
                out.broadcast(message);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (holds()) {
                decide(message);
            } else if (!in.isEmpty()) {
                message = in.any();
                informed = true;
            }
        }

        @Override
        public boolean enough(Mailbox<V> in) {
            return holds() || !in.isEmpty();
        }
    }

    static final class Claims<V> implements Specification<EagerReliableBroadcast<V>> {
        @Override
        public void specify(Spec<EagerReliableBroadcast<V>> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.property(
                    "integrity",
                    (init, now) -> now.forAll(p -> !p.decided() || p.decided(init.at(p.sender()).message)));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "one delivers what another does not hold",
                    g -> g.exists(p -> p.decided()) && g.exists(p -> !p.holds()));
        }
    }
}
