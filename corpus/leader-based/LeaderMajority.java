package fresh;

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
 * Consensus for the model "eventual leader-majority", with one kind of round.
 *
 * <p>Source: I. Keidar, A. Shraer, "Timeliness, failure-detectors, and consensus performance", PODC 2006, algorithm 2.
 *
 * <p>Left out: the oracle, in whose place a process trusts the highest process that it hears. Termination is claimed for
 * rounds without loss only. A process that misses its own message uses its state instead.
 */
public final class LeaderMajority extends DecidingProcess<Integer, Integer> {
    enum Type { PREPARE, COMMIT, DECIDE }

    record Message(Pid sender, Type type, Integer est, int ts, Pid leader, int lastApproval) {}

    Integer est;
    int ts;
    int lastApproval;
    Type type = Type.PREPARE;
    Pid leader;

    @Override
    protected void init(Integer input) {
        est = input;
        leader = Pid.of(n() - 1);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Compute());
    }

    final class Compute extends Round<Message> {
        @Override
        public void send(Outbox<Message> out) {
            out.broadcast(new Message(id(), type, est, ts, leader, lastApproval));
        }

        @Override
        public void update(Mailbox<Message> in) {
            if (type == Type.DECIDE) {
                return;
            }
            int k = phase() + 1;
            Pid previous = leader;
            if (!in.isEmpty()) {
                leader = in.maxBy(m -> m.sender().index()).sender();
            }
            if (in.isMajority()) {
                lastApproval = k;
            }
            if (in.exists(m -> m.type() == Type.DECIDE)) {
                est = in.any(m -> m.type() == Type.DECIDE).est();
                type = Type.DECIDE;
                decide(est);
            } else if (type == Type.COMMIT
                    && 2 * in.count(m -> m.type() == Type.COMMIT) > n()
                    && in.has(previous)
                    && in.from(previous).type() == Type.COMMIT) {
                type = Type.DECIDE;
                decide(est);
            } else if (2 * in.count(m -> m.leader().equals(previous)) > n()
                    && in.has(previous)
                    && in.from(previous).lastApproval() == k - 1
                    && in.from(previous).leader().equals(previous)
                    && leader.equals(previous)) {
                est = in.from(previous).est();
                ts = k;
                type = Type.COMMIT;
            } else {
                if (in.exists(m -> m.ts() >= ts)) {
                    Message latest = in.maxBy(Message::ts);
                    est = latest.est();
                    ts = latest.ts();
                }
                type = Type.PREPARE;
            }
        }
    }

    static final class Claims implements Specification<LeaderMajority> {
        @Override
        public void specify(Spec<LeaderMajority> spec) {
            Consensus.claim(spec, p -> p.est);
            spec.termination("all decide in three good rounds")
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.complete())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
