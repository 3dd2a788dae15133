import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** One-shot adopt-commit (Gafni). */
public final class NettleAdoptCommit extends DecidingProcess<Integer, Integer> {
    record Bid(int value, boolean clean) {}
    int value;
    boolean clean, committed;

    @Override protected void init(Integer input) { value = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Announce(), new Grade()); }

    final class Announce extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            out.broadcast(value);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (!decided()) clean = in.forAll(v -> v == value);
        }
    }

    final class Grade extends Round<Bid> {
        @Override public void send(Outbox<Bid> out) {
            out.broadcast(new Bid(value, clean));
        }
        @Override public void update(Mailbox<Bid> in) {
            if (decided()) return;
            committed = in.exists(Bid::clean);
            decide(in.exists(Bid::clean) ? in.any(Bid::clean).value() : value);
        }
    }

    static final class Claims implements Specification<NettleAdoptCommit> {
        @Override public void specify(Spec<NettleAdoptCommit> spec) {
            spec.assume(PerRound.majority());
            spec.property("coherence", g -> g.forAll(p -> g.forAll(q ->
                !(p.committed && p.decided() && q.decided()) || q.decided(p.decision()))));
            spec.property("validity", Consensus.validity(p -> p.value));
        }
    }
}
