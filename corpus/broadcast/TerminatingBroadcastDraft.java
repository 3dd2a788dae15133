import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.List;

/**
 * Terminating reliable broadcast in f + 1 synchronous rounds with crashes (Hadzilacos and Toueg, "Fault-Tolerant
 * Broadcasts and Related Problems", 1993). All deliver the message of p0, or all deliver "sender faulty".
 */
public final class TerminatingBroadcastDraft extends DecidingProcess<Integer, TerminatingBroadcastDraft.Delivery> {
    public record Delivery(boolean senderFaulty, int value) {}

    @Parameter("f")
    final int f;

    public TerminatingBroadcastDraft(int f) {
        this.f = f;
    }

    int input;
    boolean known;
    boolean relayed;
    int value;

    @Override
    protected void init(Integer in) {
        input = in;
        if (position() == 0) {
            known = true;
            value = in;
        }
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Relay());
    }

    final class Relay extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (known && !relayed) {
                out.broadcast(value);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (decided()) {
                return;
            }
            if (known) {
                relayed = true;
            } else if (!in.isEmpty()) {
                known = true;
                value = in.any();
            }
            elapsed++;
            if (elapsed == f + 1) {
                decide(known ? new Delivery(false, value) : new Delivery(true, 0));
            }
        }
    }

    int elapsed;

    static final class Claims implements Specification<TerminatingBroadcastDraft> {
        @Override
        public void specify(Spec<TerminatingBroadcastDraft> spec) {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.f));
            spec.property("agreement", g -> g.forAll(p -> g.forAll(q ->
                    !(g.alive(p) && g.alive(q) && p.decided() && q.decided()) || p.decision().equals(q.decision()))));
            spec.property("integrity", g -> g.forAll(p ->
                    !p.decided() || p.decision().senderFaulty() || p.decision().value() == g.at(Pid.of(0)).input));
            spec.property("a correct sender is not blamed", g -> !g.alive(g.at(Pid.of(0)))
                    || g.none(p -> g.alive(p) && p.decided() && p.decision().senderFaulty()));
        }
    }
}
