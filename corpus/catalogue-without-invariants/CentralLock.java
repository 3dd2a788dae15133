package safety;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Mutual exclusion by a coordinator: it gives the lock to one that waits for it, and to the next when that one says that it
 * is done.
 *
 * <p>Safe under any heard-of sets: no two are inside in the same round, and no two enter in the same phase. Whoever the
 * coordinator chose enters when it hears of it. If the coordinator or the one inside has crashed, all wait for ever.
 *
 * <p>Source: A. Tanenbaum, M. van Steen, "Distributed systems: principles and paradigms", 2007, section 6.3.2. Messages can
 * be lost here, so requests, grants and releases are told again in each phase. Each process enters once, stays for as long as
 * a coin says, and puts out the phase in which it entered.
 */
public final class CentralLock extends CoordinatedProcess<Void, Integer> {
    enum Stage {
        WAITING,
        INSIDE,
        DONE
    }

    /** What a process tells the coordinator. */
    record Report(Pid id, Stage stage) {}

    Stage stage;
    /** At the coordinator: to whom it gave the lock last. */
    Pid holder;
    /** At the coordinator: whether that one has not given it back. */
    boolean taken;

    /** The same in every phase. */
    @Override
    public Pid coord() {
        return rotating(0);
    }

    @Override
    protected void init(Void input) {
        stage = Stage.WAITING;
        holder = id();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Tell(), new Enter());
    }

    /** All tell the coordinator how far they are; it takes the lock back and gives it to one that waits. */
    final class Tell extends ToCoordinator<Report> {
        @Override
        public void send(Outbox<Report> out) {
            out.send(coord(), new Report(id(), stage));
        }

        @Override
        public void update(Mailbox<Report> in) {
            if (id() != coord() || taken && !(in.has(holder) && in.from(holder).stage() == Stage.DONE)) {
                return;
            }
            taken = in.exists(report -> report.stage() == Stage.WAITING);
            if (taken) {
                holder = in.any(report -> report.stage() == Stage.WAITING).id();
            }
        }

        @Override
        public boolean enough(Mailbox<Report> in) {
            return id() != coord() || (taken ? in.has(holder) : in.exists(report -> report.stage() == Stage.WAITING));
        }
    }

    /** The coordinator tells the one that has the lock; this one enters, and is done after one phase or more. */
    final class Enter extends FromCoordinator<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            if (id() == coord() && taken) {
                out.send(holder, true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (stage == Stage.INSIDE) {
                stage = coin() ? Stage.DONE : Stage.INSIDE;
            } else if (stage == Stage.WAITING && !in.isEmpty()) {
                stage = Stage.INSIDE;
                decide(phase());
            }
        }
    }

    static final class Claims implements Specification<CentralLock> {
        @Override
        public void specify(Spec<CentralLock> spec) {
            spec.property(
                    "mutual exclusion",
                    g -> g.forAll(p ->
                            g.forAll(q -> p.stage != Stage.INSIDE || q.stage != Stage.INSIDE || p.id() == q.id())));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable(
                    "one is inside after another",
                    g -> g.exists(p -> p.stage == Stage.INSIDE) && g.exists(p -> p.stage == Stage.DONE));
        }
    }
}
