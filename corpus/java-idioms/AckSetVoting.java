import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class AckSetVoting extends DecidingProcess<Integer, Integer> {
    record Vote(int ts, int value) implements Comparable<Vote> {
        public int compareTo(Vote o) { return ts != o.ts ? Integer.compare(ts, o.ts) : Integer.compare(value, o.value); }
    }
    int x, ts = Integer.MIN_VALUE;
    OptionalInt pick = OptionalInt.empty();
    protected void init(Integer v) { x = v; }
    protected List<Round<?>> rounds() { return List.of(new Gather(), new Impose(), new Confirm()); }
    class Gather extends Round<Vote> {
        public void send(Outbox<Vote> out) { out.broadcast(new Vote(ts, x)); }
        public void update(Mailbox<Vote> in) {
            boolean leader = position() == phase() % n();
            pick = leader && in.isMajority() ? OptionalInt.of(in.max().value()) : OptionalInt.empty();
        }
    }
    class Impose extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (pick.isPresent()) out.broadcast(pick.getAsInt()); }
        public void update(Mailbox<Integer> in) { if (in.size() == 1) { x = in.any(); ts = phase(); } }
    }
    class Confirm extends Round<Boolean> {
        public void send(Outbox<Boolean> out) { out.broadcast(ts == phase()); }
        public void update(Mailbox<Boolean> in) {
            Set<Pid> acks = new HashSet<>();
            for (Pid q : in.senders()) if (in.from(q)) acks.add(q);
            if (ts == phase() && acks.size() * 2 > n()) decide(x);
        }
    }
    static class Claims implements Specification<AckSetVoting> {
        public void specify(Spec<AckSetVoting> s) { Consensus.claim(s, p -> p.x); }
    }
}
