package dev.earshot.verifier.infer.drafts;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** LastVoting in which the first f of 3f + 1 processes have two votes, and the others one. */
public class WeightedVotes extends CoordinatedProcess<Integer, Integer> {
    record Stamped(boolean heavy, int ts, int x) {}

    @Parameter("processes with two votes")
    final int f;

    int x;
    int ts;
    Integer proposal;

    /** Two quorums of 2f votes need not meet. */
    public static final class OneVoteShort extends WeightedVotes {
        public OneVoteShort(int f) {
            super(f);
        }

        @Override
        int quorum() {
            return 2 * f;
        }

        static final class Claims implements Specification<OneVoteShort> {
            @Override
            public void specify(Spec<OneVoteShort> spec) {
                spec.leaveOut(WeightedVotes.Claims.class);
                claims(spec);
            }
        }
    }

    static final class Claims implements Specification<WeightedVotes> {
        @Override
        public void specify(Spec<WeightedVotes> spec) {
            claims(spec);
        }
    }

    public WeightedVotes(int f) {
        this.f = f;
    }

    private static <P extends WeightedVotes> void claims(Spec<P> spec) {
        spec.constrain("n = 3f + 1", p -> p.f >= 1 && p.n() == 3 * p.f + 1);
        spec.property("agreement", Consensus.agreement());
    }

    int quorum() {
        return 2 * f + 1;
    }

    boolean isQuorum(Mailbox<Stamped> in) {
        return in.size() + in.count(Stamped::heavy) >= quorum();
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Learn());
    }

    final class Collect extends ToCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.send(coord(), new Stamped(position() < f, ts, x));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            proposal = null;
            if (isQuorum(in)) {
                proposal = in.maxBy(Stamped::ts).x();
            }
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (proposal != null) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Learn extends Round<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            if (ts == phase() + 1) {
                out.broadcast(new Stamped(position() < f, ts, x));
            }
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            if (isQuorum(in)) {
                decide(in.any().x());
            }
        }
    }
}
