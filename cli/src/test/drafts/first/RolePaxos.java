import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class RolePaxos extends DecidingProcess<Integer, Integer> {
    static final int NONE = -1;
    static class Acceptor {
        int ballot = NONE, value = NONE;
        void accept(int b, int v) { if (b >= ballot) { ballot = b; value = v; } }
    }
    record Msg(int ballot, int value) {}
    final Acceptor acceptor = new Acceptor();
    int own, chosen = NONE;
    protected void init(Integer v) { own = v; }
    protected List<Round<?>> rounds() { return List.of(new OneB(), new TwoA(), new TwoB()); }
    class OneB extends Round<Msg> {
        public void send(Outbox<Msg> out) { out.send(rotating(phase()), new Msg(acceptor.ballot, acceptor.value)); }
        public void update(Mailbox<Msg> in) {
            int highest = NONE, v = own, promises = 0;
            for (Msg m : in) {
                promises++;
                if (m.ballot() > highest) { highest = m.ballot(); v = m.value(); }
            }
            chosen = promises >= n() / 2 + 1 ? v : NONE;
        }
    }
    class TwoA extends Round<Msg> {
        public void send(Outbox<Msg> out) { if (chosen != NONE) out.broadcast(new Msg(phase(), chosen)); }
        public void update(Mailbox<Msg> in) { in.forEach(m -> acceptor.accept(m.ballot(), m.value())); }
    }
    class TwoB extends Round<Msg> {
        public void send(Outbox<Msg> out) { if (acceptor.ballot != NONE) out.broadcast(new Msg(acceptor.ballot, acceptor.value)); }
        public void update(Mailbox<Msg> in) {
            Map<Msg, Integer> votes = new HashMap<>();
            for (Msg m : in) if (votes.merge(m, 1, Integer::sum) > n() / 2) { decide(m.value()); break; }
        }
    }
    static class Claims implements Specification<RolePaxos> {
        public void specify(Spec<RolePaxos> s) {
            s.property("agreement", Consensus.agreement());
            s.property("validity", Consensus.validity(p -> p.own));
        }
    }
}
