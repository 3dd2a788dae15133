import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class ChandraTouegNack extends DecidingProcess<Integer, Integer> {
    static final String ACK = "ACK", NACK = "NACK";
    static final class Msg {
        final int estimate, ts;
        Msg(int estimate, int ts) { this.estimate = estimate; this.ts = ts; }
    }
    int estimate, ts, r = 1;
    String reply = NACK;
    boolean proposing, success;
    @Override protected void init(Integer v) { estimate = v; }
    int quorum() { return (int) Math.ceil((n() + 1) / 2.0); }
    Pid c() { return Pid.of(r % n()); }
    @Override protected List<Round<?>> rounds() { return List.of(new One(), new Two(), new Three(), new Four()); }
    class One extends Round<Msg> {
        @Override public void send(Outbox<Msg> out) { out.send(c(), new Msg(estimate, ts)); }
        @Override public void update(Mailbox<Msg> in) {
            List<Msg> msgs = new ArrayList<>();
            in.forEach(msgs::add);
            proposing = msgs.size() >= quorum();
            if (proposing) {
                msgs.sort((a, b) -> Integer.compare(b.ts, a.ts));
                estimate = msgs.get(0).estimate;
            }
        }
    }
    class Two extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (proposing) out.broadcast(estimate); }
        @Override public void update(Mailbox<Integer> in) {
            reply = NACK;
            if (in.has(c())) { estimate = in.from(c()); ts = r; reply = ACK; }
        }
    }
    class Three extends Round<String> {
        @Override public void send(Outbox<String> out) { out.send(c(), reply); }
        @Override public void update(Mailbox<String> in) {
            int acks = 0;
            for (String s : in) if (ACK.equals(s)) acks++;
            success = acks >= quorum();
        }
    }
    class Four extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (decided()) out.broadcast(decision());
            else if (success) out.broadcast(estimate);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (!in.isEmpty() && !decided()) decide(in.iterator().next());
            r++;
        }
    }
    static final class Claims implements Specification<ChandraTouegNack> {
        @Override public void specify(Spec<ChandraTouegNack> spec) {
            Consensus.claim(spec, p -> p.estimate);
        }
    }
}
