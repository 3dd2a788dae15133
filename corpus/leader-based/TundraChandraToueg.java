import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Rotating coordinator with acks and nacks (Chandra and Toueg). */
public final class TundraChandraToueg extends DecidingProcess<Integer, Integer> {
    record Report(Integer est, int ts) {}
    enum Reply { ACK, NACK }
    Integer est, proposal;
    int ts = -1;
    boolean proposing, adopted;
    private Pid boss() { return rotating(phase()); }

    @Override protected void init(Integer input) { est = input; proposal = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Gather(), new Impose(), new Answer(), new Relay()); }

    final class Gather extends Round<Report> {
        @Override public void send(Outbox<Report> out) {
            out.send(boss(), new Report(est, ts));
        }
        @Override public void update(Mailbox<Report> in) {
            proposing = id().equals(boss()) && in.isMajority();
            if (proposing) {
                int newest = in.max(Report::ts);
                proposal = in.any(m -> m.ts() == newest).est();
            }
        }
    }

    final class Impose extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (proposing) out.broadcast(proposal);
        }
        @Override public void update(Mailbox<Integer> in) {
            adopted = in.has(boss());
            if (adopted) {
                est = in.from(boss());
                ts = phase();
            }
        }
    }

    final class Answer extends Round<Reply> {
        @Override public void send(Outbox<Reply> out) {
            out.send(boss(), adopted ? Reply.ACK : Reply.NACK);
        }
        @Override public void update(Mailbox<Reply> in) {
            if (proposing && in.countOf(Reply.ACK) >= n() / 2 + 1) decide(proposal);
        }
    }

    final class Relay extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (decided()) out.broadcast(decision());
        }
        @Override public void update(Mailbox<Integer> in) {
            if (!decided() && !in.isEmpty()) decide(in.any());
        }
    }

    static final class Claims implements Specification<TundraChandraToueg> {
        @Override public void specify(Spec<TundraChandraToueg> spec) {
            Consensus.claim(spec, p -> p.est);
        }
    }
}
