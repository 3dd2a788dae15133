package third;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Consensus with an eventually strong failure detector (Chandra and Toueg, 1996, figure 6).
 *
 * <p>Changed: a process suspects the coordinator if its message is missing. The reliable broadcast of the decision is a
 * fourth round, in which all that know the decision relay it. Processes go on after deciding.
 */
public final class ChandraToueg extends DecidingProcess<Integer, Integer> {
    record Estimate(Integer estimate, int ts) {}

    enum Reply {
        ACK,
        NACK
    }

    Integer estimate;
    int ts = 0;
    Integer selected;
    boolean acknowledged;

    @Override
    protected void init(Integer input) {
        estimate = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Gather(), new Propose(), new Acknowledge(), new Decide());
    }

    int r() {
        return phase() + 1;
    }

    Pid c() {
        return rotating(r());
    }

    final class Gather extends Round<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            out.send(c(), new Estimate(estimate, ts));
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            selected = null;
            if (id().equals(c()) && in.isMajority()) {
                selected = in.maxBy(Estimate::ts).estimate();
            }
        }
    }

    final class Propose extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (selected != null) {
                out.broadcast(selected);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(c())) {
                estimate = in.from(c());
                ts = r();
            }
        }
    }

    final class Acknowledge extends Round<Reply> {
        @Override
        public void send(Outbox<Reply> out) {
            out.send(c(), ts == r() ? Reply.ACK : Reply.NACK);
        }

        @Override
        public void update(Mailbox<Reply> in) {
            acknowledged = id().equals(c()) && in.countOf(Reply.ACK) > n() / 2;
        }
    }

    final class Decide extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (decided()) {
                out.broadcast(decision());
            } else if (acknowledged) {
                out.broadcast(selected);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!decided() && !in.isEmpty()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<ChandraToueg> {
        @Override
        public void specify(Spec<ChandraToueg> spec) {
            Consensus.claim(spec, p -> p.estimate);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.c()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.c()))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.c()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.c()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
