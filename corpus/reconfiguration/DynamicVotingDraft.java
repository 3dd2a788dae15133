import dev.earshot.specs.*;
import java.util.List;
import java.util.Optional;

/**
 * Dynamic voting (Jajodia and Mutchler, SIGMOD 1987). A partition may update the file if it has a majority of the
 * copies that took part in the last update. As in the paper, an update is atomic within its partition: the network
 * splits into components, whose members all hear each other.
 */
public final class DynamicVotingDraft extends RoundProcess<Integer, Integer> {
    record Copy(int version, int cardinality) {}

    int version;
    int cardinality;
    boolean distinguished;
    PidSet partition = PidSet.empty();

    @Override
    protected void init(Integer input) {
        cardinality = n();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Update());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Update extends Round<Copy> {
        @Override
        public void send(Outbox<Copy> out) {
            out.broadcast(new Copy(version, cardinality));
        }

        @Override
        public void update(Mailbox<Copy> in) {
            partition = in.senders();
            distinguished = false;
            if (in.isEmpty()) {
                return;
            }
            Copy newest = in.maxBy(Copy::version);
            int current = in.count(c -> c.version() == newest.version());
            if (2 * current > newest.cardinality()) {
                distinguished = true;
                version = newest.version() + 1;
                cardinality = in.size();
            }
        }
    }

    static final class Claims implements Specification<DynamicVotingDraft> {
        @Override
        public void specify(Spec<DynamicVotingDraft> spec) {
            spec.assume("partitions", g -> g.forAll(p -> g.heard(p, p)
                    && g.forAll(q -> !g.heard(p, q) || g.heardOf(p).equals(g.heardOf(q)))));
            spec.property("one distinguished partition", g -> g.forAll(p -> g.forAll(q ->
                    !(p.distinguished && q.distinguished) || p.partition.equals(q.partition))));
            spec.property("it has the latest version", g -> g.forAll(p ->
                    !p.distinguished || g.forAll(q -> q.version <= p.version)));
        }
    }
}
