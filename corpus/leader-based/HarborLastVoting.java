import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** LastVoting (Charron-Bost and Schiper). */
public final class HarborLastVoting extends CoordinatedProcess<Integer, Integer> {
    record Estimate(int value, int ts) {}
    int x, vote;
    int ts = -1;
    boolean commit, ready;

    @Override protected void init(Integer input) { x = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Collect(), new Propose(), new Ack(), new Decide()); }

    final class Collect extends Round<Estimate> {
        @Override public void send(Outbox<Estimate> out) {
            out.send(coord(), new Estimate(x, ts));
        }
        @Override public void update(Mailbox<Estimate> in) {
            if (id().equals(coord()) && in.size() > n() / 2) {
                vote = in.maxBy(Estimate::ts).value();
                commit = true;
            }
        }
    }

    final class Propose extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (commit) out.broadcast(vote);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase();
            }
        }
    }

    final class Ack extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) {
            if (ts == phase()) out.send(coord(), true);
        }
        @Override public void update(Mailbox<Boolean> in) {
            if (id().equals(coord()) && in.isMajority()) ready = true;
        }
    }

    final class Decide extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (ready) out.broadcast(vote);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (in.has(coord())) decide(in.from(coord()));
            ready = false;
            commit = false;
        }
    }

    static final class Claims implements Specification<HarborLastVoting> {
        @Override public void specify(Spec<HarborLastVoting> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
