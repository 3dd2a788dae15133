import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Synod (Lamport): the input is kept apart from the accepted value. */
public final class MeadowSynod extends DecidingProcess<Integer, Integer> {
    record LastVote(int bal, int val) {}
    enum Status { IDLE, POLLING, CHOSEN }
    int wish, maxVal, decree;
    int maxBal = -1;
    Status status = Status.IDLE;

    @Override protected void init(Integer input) { wish = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new OneB(), new TwoA(), new TwoB(), new Success()); }

    final class OneB extends Round<LastVote> {
        @Override public void send(Outbox<LastVote> out) {
            out.send(rotating(phase()), new LastVote(maxBal, maxVal));
        }
        @Override public void update(Mailbox<LastVote> in) {
            if (2 * in.size() <= n()) return;
            int highest = -1;
            int value = wish;
            for (LastVote m : in) {
                if (m.bal() > highest) {
                    highest = m.bal();
                    value = m.val();
                }
            }
            decree = value;
            status = Status.POLLING;
        }
    }

    final class TwoA extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (status == Status.POLLING) out.broadcast(decree);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                maxVal = in.any();
                maxBal = phase();
            }
        }
    }

    final class TwoB extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) {
            if (maxBal >= 0) out.send(rotating(phase()), true);
        }
        @Override public void update(Mailbox<Boolean> in) {
            if (status == Status.POLLING && in.isMajority()) status = Status.CHOSEN;
        }
    }

    final class Success extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (status == Status.CHOSEN) out.broadcast(decree);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (!in.isEmpty() && !decided()) decide(in.any());
            status = Status.IDLE;
        }
    }

    static final class Claims implements Specification<MeadowSynod> {
        @Override public void specify(Spec<MeadowSynod> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("validity", Consensus.validity(p -> p.wish));
        }
    }
}
