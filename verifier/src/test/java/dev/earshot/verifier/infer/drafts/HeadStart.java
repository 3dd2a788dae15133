package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** LastVoting with a shortcut: in phase 0, more than two thirds of equal inputs decide without a coordinator. */
public final class HeadStart extends CoordinatedProcess<Integer, Integer> {
    record Stamped(int x, int ts) {}

    int x;
    int ts;
    Integer pick;

    @Override
    protected void init(Integer v) {
        x = v;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Read(), new Write(), new Count());
    }

    final class Read extends Round<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.broadcast(new Stamped(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            pick = null;
            if (3 * in.size() <= 2 * n()) return;
            Stamped newest = in.maxBy(Stamped::ts);
            pick = newest.x();
            for (Stamped each : in) {
                if (phase() == 0 && 3 * in.countOf(each) > 2 * n()) decide(each.x());
                if (newest.ts() == 0 && 3 * (in.size() - in.countOf(each)) < n()) pick = each.x();
            }
        }
    }

    final class Write extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coord()) && pick != null) out.broadcast(pick);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.has(coord())) return;
            x = in.from(coord());
            ts = phase() + 1;
        }
    }

    final class Count extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ts > phase()) out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) decide(in.any());
        }
    }

    static final class Claims implements Specification<HeadStart> {
        @Override
        public void specify(Spec<HeadStart> spec) {
            Consensus.claim(spec, p -> p.x);
        }
    }
}
