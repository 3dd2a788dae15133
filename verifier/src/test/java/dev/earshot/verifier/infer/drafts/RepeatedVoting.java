package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One instance of consensus after the other. The fields have the vote of the present instance, and a map the decisions. */
public class RepeatedVoting extends CoordinatedProcess<Integer, Integer> {
    record Estimate(int instance, int ts, int value) {}

    record Proposal(int instance, int value) {}

    int command;
    int instance;
    int ts;
    int estimate;
    final Map<Integer, Integer> decisions = new HashMap<>();
    Proposal proposal;

    @Override
    protected void init(Integer input) {
        command = input;
        estimate = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Decide());
    }

    boolean counts(Estimate report) {
        return report.instance() == instance;
    }

    final class Collect extends ToCoordinator<Estimate> {
        @Override
        public void send(Outbox<Estimate> out) {
            out.send(coord(), new Estimate(instance, ts, estimate));
        }

        @Override
        public void update(Mailbox<Estimate> in) {
            Mailbox<Estimate> reports = in.where(m -> counts(m));
            proposal = reports.isMajority()
                    ? new Proposal(instance, reports.maxBy(Estimate::ts).value())
                    : null;
        }
    }

    final class Propose extends FromCoordinator<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            if (proposal != null) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            if (in.has(coord()) && in.from(coord()).instance() == instance) {
                ts = phase() + 1;
                estimate = in.from(coord()).value();
            }
        }
    }

    final class Decide extends Round<Proposal> {
        @Override
        public void send(Outbox<Proposal> out) {
            if (ts == phase() + 1) {
                out.broadcast(new Proposal(instance, estimate));
            }
        }

        @Override
        public void update(Mailbox<Proposal> in) {
            if (ts == phase() + 1 && in.isMajority()) {
                decisions.put(instance, estimate);
                instance++;
                ts = 0;
                estimate = command;
            }
        }
    }

    static <P extends RepeatedVoting> void claim(Spec<P> spec) {
        spec.property(
                "agreement",
                g -> g.forAll(p -> g.forAll(q -> p.decisions.keySet().stream()
                        .allMatch(k -> !q.decisions.containsKey(k)
                                || p.decisions.get(k).equals(q.decisions.get(k))))));
    }

    static final class Claims implements Specification<RepeatedVoting> {
        @Override
        public void specify(Spec<RepeatedVoting> spec) {
            claim(spec);
        }
    }

    /** A leader also counts those who have gone on to a later instance, and have forgotten their votes. */
    public static final class AnyInstance extends RepeatedVoting {
        @Override
        boolean counts(Estimate report) {
            return report.instance() >= instance;
        }

        static final class Claims implements Specification<AnyInstance> {
            @Override
            public void specify(Spec<AnyInstance> spec) {
                spec.leaveOut(RepeatedVoting.Claims.class);
                claim(spec);
            }
        }
    }
}
