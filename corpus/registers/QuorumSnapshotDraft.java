import dev.earshot.specs.*;
import java.util.List;
import java.util.Optional;

/**
 * The non-blocking snapshot of Delporte-Gallet, Fauconnier, Rajsbaum and Raynal ("Implementing Snapshot Objects on
 * Top of Crash-Prone Asynchronous Message-Passing Systems", 2018). Each entry is written once, so that a view is the
 * set of the entries that are filled.
 */
public final class QuorumSnapshotDraft extends RoundProcess<Integer, PidSet> {
    PidSet reg = PidSet.empty();
    boolean writeStarted;
    boolean writeDone;
    PidSet snapshot = PidSet.empty();
    int snapshots;

    @Override
    protected void init(Integer input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    @Override
    protected Optional<PidSet> output() {
        return Optional.empty();
    }

    final class Exchange extends Round<PidSet> {
        @Override
        public void send(Outbox<PidSet> out) {
            out.broadcast(reg);
        }

        @Override
        public void update(Mailbox<PidSet> in) {
            PidSet prev = reg;
            Mailbox<PidSet> acks = in.where(view -> prev.isSubsetOf(view));
            reg = reg.or(in.union(view -> view));
            if (acks.isMajority()) {
                if (writeStarted && !writeDone) {
                    writeDone = true;
                } else if (reg.equals(prev)) {
                    snapshot = reg;
                    snapshots++;
                }
            }
            if (!writeStarted && coin()) {
                writeStarted = true;
                reg = reg.with(id());
            }
        }
    }

    static final class Claims implements Specification<QuorumSnapshotDraft> {
        @Override
        public void specify(Spec<QuorumSnapshotDraft> spec) {
            spec.property("snapshots are ordered by containment", g -> g.forAll(p -> g.forAll(q ->
                    p.snapshot.isSubsetOf(q.snapshot) || q.snapshot.isSubsetOf(p.snapshot))));
            spec.property("only written entries", g -> g.forAll(p -> g.forAll(q ->
                    !p.snapshot.contains(q.id()) || q.writeStarted)));
            spec.step("a snapshot has all completed writes", (old, g) -> g.forAll(p ->
                    p.snapshots == old.at(p).snapshots || old.forAll(q -> !q.writeDone || p.snapshot.contains(q.id()))));
        }
    }
}
