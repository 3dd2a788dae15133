import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** After Chandra and Toueg: everybody answers the coordinator, with yes or no. */
public final class AckNack extends CoordinatedProcess<Integer, Integer> {
    enum Reply { ACK, NACK }

    record Estimate(Integer v, int stamp) {}

    final int f;
    Integer v;
    int stamp = -1;
    Integer offer;
    Reply reply = Reply.NACK;
    boolean locked;

    public AckNack(int f) { this.f = f; }

    int survivors() { return n() - f; }

    @Override protected void init(Integer input) { v = input; }

    @Override protected List<Round<?>> rounds() { return List.of(new One(), new Two(), new Three(), new Four()); }

    final class One extends Round<Estimate> {
        @Override public void send(Outbox<Estimate> out) { out.send(coord(), new Estimate(v, stamp)); }
        @Override public void update(Mailbox<Estimate> in) {
            offer = in.size() < survivors() ? null : in.maxBy(Estimate::stamp).v();
        }
    }

    final class Two extends FromCoordinator<Integer> {
        @Override public void send(Outbox<Integer> out) { if (offer != null) out.broadcast(offer); }
        @Override public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                v = in.from(coord());
                stamp = phase();
                reply = Reply.ACK;
            } else {
                reply = Reply.NACK;
            }
        }
    }

    final class Three extends Round<Reply> {
        @Override public void send(Outbox<Reply> out) { out.send(coord(), reply); }
        @Override public void update(Mailbox<Reply> in) { locked = in.countOf(Reply.ACK) > f; }
    }

    final class Four extends FromCoordinator<Integer> {
        @Override public void send(Outbox<Integer> out) { if (locked) out.broadcast(offer); }
        @Override public void update(Mailbox<Integer> in) { if (in.has(coord())) decide(in.from(coord())); }
    }

    static final class Claims implements Specification<AckNack> {
        @Override public void specify(Spec<AckNack> spec) {
            spec.constrain("0 <= 2f < n", p -> p.f >= 0 && 2 * p.f < p.n());
            Consensus.claim(spec, p -> p.v);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
