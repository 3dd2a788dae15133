package dev.earshot.protocols.agreement;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Renaming to 1 … n in the order of the old names: the new name is the rank of the old one, once all are heard.
 *
 * <p>Safe under any heard-of sets. A process is renamed in the first round in which it hears of all: it tolerates no crash.
 *
 * <p>Source: H. Attiya, A. Bar-Noy, D. Dolev, D. Peleg, R. Reischuk, "Renaming in an asynchronous environment", Journal of
 * the ACM 37(3), 1990, which names the problem and shows that n names are too few once a process may crash.
 *
 * @param <V> the old names, of which no two should be equal
 */
public final class Renaming<V extends Comparable<V>> extends DecidingProcess<V, Integer> {
    V old;

    @Override
    protected void init(V input) {
        old = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Rank());
    }

    final class Rank extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(old);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.isComplete()) {
                decide(1 + in.count(other -> other.compareTo(old) < 0));
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<Renaming<V>> {
        @Override
        public void specify(Spec<Renaming<V>> spec) {
            spec.invariant(
                    "a new name is a rank",
                    g -> g.forAll(p -> !p.decided() || p.decision() == 1 + g.count(q -> q.old.compareTo(p.old) < 0)));
            spec.property(
                    "new names are from 1 to n",
                    g -> g.forAll(p -> !p.decided() || 1 <= p.decision() && p.decision() <= g.n()));
            spec.property(
                    "no two have one new name, unless two have one old name",
                    g -> g.exists(p -> g.exists(q -> p.id() != q.id() && p.old.equals(q.old)))
                            || g.forAll(
                                    p -> g.forAll(q -> p.id() == q.id() || !p.decided() || !q.decided(p.decision()))));
            spec.property(
                    "new names are in the order of the old ones",
                    g -> g.forAll(p -> g.forAll(q -> !p.decided()
                            || !q.decided()
                            || p.old.compareTo(q.old) >= 0
                            || p.decision() < q.decision())));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("one is renamed before another", Consensus.someDecided());
            spec.termination("all are renamed once all hear of all")
                    .when(PerRound.complete())
                    .then("all have new names", Consensus.allDecided());
            spec.decidesByMajority();
        }
    }
}
