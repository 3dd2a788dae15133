import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class PaxosSealed extends CoordinatedProcess<Long, Long> {
    sealed interface Message permits Promise, Accept, Accepted {}
    record Promise(int ts, long value) implements Message {}
    record Accept(long value) implements Message {}
    record Accepted(long value) implements Message {}
    enum Role { FOLLOWER, LEADER }
    Role role = Role.FOLLOWER;
    long value, proposal;
    int ts = -1;
    @Override protected void init(Long v) { value = v; }
    @Override protected List<Round<?>> rounds() { return List.of(new Step()); }
    @Override public Pid coord() { return rotating(round() / 3); }
    class Step extends Round<Message> {
        @Override public void send(Outbox<Message> out) {
            switch (round() % 3) {
                case 0 -> out.send(coord(), new Promise(ts, value));
                case 1 -> { if (role == Role.LEADER) out.broadcast(new Accept(proposal)); }
                default -> { if (ts == round() / 3) out.broadcast(new Accepted(value)); }
            }
        }
        @Override public void update(Mailbox<Message> in) {
            int best = Integer.MIN_VALUE, promises = 0;
            Set<Pid> acks = new HashSet<>();
            for (Pid q : in.senders()) {
                Message m = in.from(q);
                if (m instanceof Promise p) {
                    promises++;
                    if (p.ts() > best) { best = p.ts(); proposal = p.value(); }
                } else if (m instanceof Accept a) {
                    value = a.value();
                    ts = round() / 3;
                } else if (m instanceof Accepted a) {
                    acks.add(q);
                    if (acks.size() * 2 > n()) decide(a.value());
                }
            }
            role = promises * 2 > n() ? Role.LEADER : Role.FOLLOWER;
        }
    }
    static final class Claims implements Specification<PaxosSealed> {
        @Override public void specify(Spec<PaxosSealed> spec) {
            Consensus.claim(spec, p -> p.value);
        }
    }
}
