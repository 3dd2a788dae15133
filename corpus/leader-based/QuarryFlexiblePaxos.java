import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Flexible Paxos (Howard et al.): read over 2n/3, write at least n/3. */
public final class QuarryFlexiblePaxos extends DecidingProcess<Integer, Integer> {
    record Stamped(Integer value, int stamp) {}
    Stamped accepted;
    Integer pick;
    boolean leading;

    @Override protected void init(Integer input) { accepted = new Stamped(input, -1); pick = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Read(), new Write(), new Learn()); }

    final class Read extends Round<Stamped> {
        @Override public void send(Outbox<Stamped> out) {
            out.send(rotating(phase()), accepted);
        }
        @Override public void update(Mailbox<Stamped> in) {
            leading = 3 * in.size() > 2 * n();
            if (leading) pick = in.maxBy(m -> m.stamp()).value();
        }
    }

    final class Write extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (leading) out.broadcast(pick);
        }
        @Override public void update(Mailbox<Integer> in) {
            Pid leader = rotating(phase());
            if (in.has(leader)) accepted = new Stamped(in.from(leader), phase());
        }
    }

    final class Learn extends Round<Stamped> {
        @Override public void send(Outbox<Stamped> out) {
            out.broadcast(accepted);
        }
        @Override public void update(Mailbox<Stamped> in) {
            var fresh = in.where(m -> m.stamp() == phase());
            if (3 * fresh.size() >= n()) decide(fresh.any().value());
        }
    }

    static final class Claims implements Specification<QuarryFlexiblePaxos> {
        @Override public void specify(Spec<QuarryFlexiblePaxos> spec) {
            Consensus.claim(spec, p -> p.accepted.value());
        }
    }
}
