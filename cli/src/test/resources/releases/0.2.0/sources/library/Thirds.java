package library;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** A protocol for the slots of a log, with a revision, a lemma and guided proofs. */
@RoundProcess.Revision(value = 1, compatibleFrom = 0)
public final class Thirds<V extends Comparable<V>> extends DecidingProcess<V, V> {
    V x;

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote());
    }

    final class Vote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<V> in) {
            if (3 * in.size() > 2 * n()) {
                x = in.smallestMostOften();
                if (3 * in.countOf(x) > 2 * n()) {
                    decide(x);
                }
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<Thirds<V>> {
        @Override
        public void specify(Spec<Thirds<V>> spec) {
            spec.invariant(
                    "backed",
                    g -> g.forAll(p -> !p.decided() || 3 * g.count(q -> q.x.equals(p.decision())) > 2 * g.n()));
            Consensus.claim(spec, p -> p.x);
            spec.lemma("at most n", (before, after) -> before.forAll(p -> before.heardCount(p) <= before.n()));
            spec.property("shared", g -> g.forAll(p -> g.exists(q -> q.x.equals(p.x))));
            spec.proof("at most n").using();
            spec.proof("shared").witness((g, p, q) -> q.id().equals(p.id()));
        }
    }
}
