import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class LastVotingLoops extends CoordinatedProcess<Integer, Integer> {
    record Estimate(int value, int ts) {}
    int x, vote;
    int ts = -1;
    boolean commit, ready;
    @Override protected void init(Integer input) { x = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Collect(), new Propose(), new Ack(), new Decide()); }
    class Collect extends Round<Estimate> {
        @Override public void send(Outbox<Estimate> out) { out.send(coord(), new Estimate(x, ts)); }
        @Override public void update(Mailbox<Estimate> in) {
            if (id().equals(coord()) && in.size() > n() / 2) {
                Estimate best = null;
                for (Estimate e : in) {
                    if (best == null || e.ts() > best.ts()) best = e;
                }
                vote = best.value();
                commit = true;
            }
        }
    }
    class Propose extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (commit) out.broadcast(vote); }
        @Override public void update(Mailbox<Integer> in) {
            if (in.has(coord())) { x = in.from(coord()); ts = phase(); }
        }
    }
    class Ack extends Round<String> {
        @Override public void send(Outbox<String> out) { if (ts == phase()) out.send(coord(), "ack"); }
        @Override public void update(Mailbox<String> in) { ready = commit && in.size() > n() / 2; }
    }
    class Decide extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (ready) out.broadcast(vote); }
        @Override public void update(Mailbox<Integer> in) {
            if (in.has(coord())) decide(in.from(coord()));
            commit = ready = false;
        }
    }
    static final class Claims implements Specification<LastVotingLoops> {
        @Override public void specify(Spec<LastVotingLoops> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
