import dev.earshot.specs.*;
import java.util.List;

/**
 * Renaming by stable vectors (Attiya, Bar-Noy, Dolev, Peleg and Reischuk, "Renaming in an Asynchronous Environment",
 * 1990), the simple version: a new name is the size of a stable set and one's own rank in it.
 */
public final class StableVectorRenamingDraft extends DecidingProcess<Integer, StableVectorRenamingDraft.Name> {
    public record Name(int size, int rank) {}

    PidSet known;

    @Override
    protected void init(Integer input) {
        known = PidSet.of(id());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Gossip());
    }

    final class Gossip extends Round<PidSet> {
        @Override
        public void send(Outbox<PidSet> out) {
            out.broadcast(known);
        }

        @Override
        public void update(Mailbox<PidSet> in) {
            if (!decided() && 2 * in.countOf(known) > n()) {
                int rank = 0;
                for (Pid q : known) {
                    if (q.index() <= position()) {
                        rank++;
                    }
                }
                decide(new Name(known.size(), rank));
            }
            known = known.or(in.union(s -> s));
        }
    }

    static final class Claims implements Specification<StableVectorRenamingDraft> {
        @Override
        public void specify(Spec<StableVectorRenamingDraft> spec) {
            spec.forbidTelling();
            spec.property("uniqueness", g -> g.forAll(p -> g.forAll(q ->
                    p.id().equals(q.id()) || !p.decided() || !q.decided() || !p.decision().equals(q.decision()))));
            spec.property("bounded name space", g -> g.forAll(p -> !p.decided()
                    || 1 <= p.decision().rank() && p.decision().rank() <= p.decision().size() && p.decision().size() <= g.n()));
        }
    }
}
