package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Viewstamped Replication for a log of one entry, with a view change in each phase. Source:
 * Liskov and Cowling, "Viewstamped Replication Revisited", 2012.
 */
public final class OneSlotViews extends CoordinatedProcess<Integer, Integer> {
    enum Status {
        VIEW_CHANGE, NORMAL
    }

    record Log(Integer op, int lastNormal) {}

    Integer op;
    int view = 1;
    int lastNormal;
    Status status = Status.VIEW_CHANGE;
    PidSet oks = PidSet.empty();

    @Override
    protected void init(Integer input) {
        op = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new DoViewChange(), new StartView(), new PrepareOk(), new Commit());
    }

    final class DoViewChange extends ToCoordinator<Log> {
        @Override
        public void send(Outbox<Log> out) {
            out.send(coord(), new Log(op, lastNormal));
        }

        @Override
        public void update(Mailbox<Log> in) {
            if (in.isMajority()) {
                op = in.maxBy(Log::lastNormal).op();
                lastNormal = view;
                status = Status.NORMAL;
            }
        }
    }

    final class StartView extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (status == Status.NORMAL) {
                out.broadcast(op);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                op = in.from(coord());
                lastNormal = view;
                status = Status.NORMAL;
            }
        }
    }

    final class PrepareOk extends ToCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (status == Status.NORMAL) {
                out.send(coord(), view);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            oks = in.senders();
        }
    }

    final class Commit extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (2 * oks.size() > n()) {
                out.broadcast(op);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            view++;
            status = Status.VIEW_CHANGE;
        }
    }

    static final class Claims implements Specification<OneSlotViews> {
        @Override
        public void specify(Spec<OneSlotViews> spec) {
            Consensus.claim(spec, p -> p.op);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
