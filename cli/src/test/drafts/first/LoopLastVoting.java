import dev.earshot.specs.*;
import java.util.*;
import java.util.stream.*;

public class LoopLastVoting extends DecidingProcess<Integer, Integer> {
    record Estimate(int value, int ts) {}
    int x, vote, ts = -1;
    boolean commit, ready;
    protected void init(Integer v) { x = v; }
    Pid coord() { return rotating(phase()); }
    protected List<Round<?>> rounds() { return List.of(new Collect(), new Propose(), new Ack(), new Decide()); }
    class Collect extends Round<Estimate> {
        public void send(Outbox<Estimate> out) { out.send(coord(), new Estimate(x, ts)); }
        public void update(Mailbox<Estimate> in) {
            if (id().equals(coord()) && in.size() > n() / 2) {
                Estimate best = null;
                for (Estimate e : in) if (best == null || e.ts > best.ts) best = e;
                vote = best.value;
                commit = true;
            }
        }
    }
    class Propose extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (commit) out.broadcast(vote); }
        public void update(Mailbox<Integer> in) { if (in.has(coord())) { x = in.from(coord()); ts = phase(); } }
    }
    class Ack extends Round<String> {
        public void send(Outbox<String> out) { if (ts == phase()) out.send(coord(), "ack"); }
        public void update(Mailbox<String> in) { ready = in.size() > n() / 2; }
    }
    class Decide extends Round<Integer> {
        public void send(Outbox<Integer> out) { if (ready) out.broadcast(vote); }
        public void update(Mailbox<Integer> in) {
            for (int v : in) decide(v);
            commit = ready = false;
        }
    }
    static class Claims implements Specification<LoopLastVoting> {
        public void specify(Spec<LoopLastVoting> s) { Consensus.claim(s, p -> p.x); }
    }
}
