import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** LastVoting for a set point: while nothing is locked, the coordinator proposes a middle value. */
public final class MidpointVoting extends CoordinatedProcess<Integer, Integer> {
    record Reading(int level, int lock) {}

    int level;
    int lock = -1;
    int target;
    boolean hasTarget;

    @Override protected void init(Integer input) { level = input; }

    @Override protected List<Round<?>> rounds() { return List.of(new Sample(), new Suggest(), new Settle()); }

    private int choose(Mailbox<Reading> in) {
        Reading last = in.maxBy(Reading::lock);
        if (last.lock() >= 0) return last.level();
        int high = in.maxBy(Reading::level).level();
        return (high + level) / 2;
    }

    final class Sample extends ToCoordinator<Reading> {
        @Override public void send(Outbox<Reading> out) { out.send(coord(), new Reading(level, lock)); }
        @Override public void update(Mailbox<Reading> in) {
            hasTarget = in.isMajority();
            if (hasTarget) target = choose(in);
        }
    }

    final class Suggest extends FromCoordinator<Integer> {
        @Override public void send(Outbox<Integer> out) { if (hasTarget) out.broadcast(target); }
        @Override public void update(Mailbox<Integer> in) {
            if (in.has(coord())) { level = in.from(coord()); lock = phase(); }
        }
    }

    final class Settle extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) { if (lock == phase()) out.broadcast(level); }
        @Override public void update(Mailbox<Integer> in) { if (in.isMajority()) decide(in.any()); }
    }

    static final class Claims implements Specification<MidpointVoting> {
        @Override public void specify(Spec<MidpointVoting> spec) {
            spec.given("levels are percentages", g -> g.forAll(p -> 0 <= p.level && p.level <= 100));
            Consensus.claim(spec, p -> p.level);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
