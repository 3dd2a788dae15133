package examples;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.ArrayList;
import java.util.List;

/** A log of any length: each coordinator takes the most recent log of a majority, and fills the next slot. */
public final class SlotLog extends CoordinatedProcess<Integer, Integer> {
    record Stamped(List<Integer> log, int ts) {}

    int command; // what this process appends when it coordinates
    List<Integer> log = List.of(); // the last log that it adopted
    int ts; // the phase of that adoption plus one, or 0
    List<Integer> committed = List.of(); // the slots that it knows to be final

    @Override
    protected void init(Integer input) {
        command = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Commit());
    }

    final class Collect extends ToCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.send(coord(), new Stamped(log, ts));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            if (in.isMajority()) {
                List<Integer> longer = new ArrayList<>(in.maxBy(Stamped::ts).log());
                longer.add(command);
                log = longer;
                ts = phase() + 1;
            }
        }
    }

    final class Propose extends FromCoordinator<List<Integer>> {
        @Override
        public void send(Outbox<List<Integer>> out) {
            if (ts == phase() + 1) {
                out.broadcast(log);
            }
        }

        @Override
        public void update(Mailbox<List<Integer>> in) {
            if (in.has(coord())) {
                log = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Commit extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (ts == phase() + 1) {
                out.broadcast(true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (ts == phase() + 1 && in.isMajority()) {
                committed = log;
            }
        }
    }

    static boolean isPrefix(List<Integer> a, List<Integer> b) {
        return a.size() <= b.size() && a.equals(b.subList(0, a.size()));
    }

    static final class Claims implements Specification<SlotLog> {
        @Override
        public void specify(Spec<SlotLog> spec) {
            spec.invariant(
                    "committed slots agree",
                    g -> g.forAll(p ->
                            g.forAll(q -> isPrefix(p.committed, q.committed) || isPrefix(q.committed, p.committed))));
            spec.step(
                    "committed slots stay",
                    (before, after) -> before.forAll(p -> isPrefix(p.committed, after.at(p).committed)));
            spec.reachable("two slots are committed", g -> g.exists(p -> p.committed.size() == 2));
            spec.invariant("timestamps are of earlier phases", g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(Commit.class);
            // the lock: every coordinator hears of a more recent log than one that lacks a committed slot
            spec.invariant(
                            "a log has all committed slots, or a majority has a later one",
                            g -> g.forAll(p -> g.forAll(
                                    q -> isPrefix(q.committed, p.log) || 2 * g.count(r -> r.ts > p.ts) > g.n())))
                    .after(Commit.class);
        }
    }
}
