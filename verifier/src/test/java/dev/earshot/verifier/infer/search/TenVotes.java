package dev.earshot.verifier.infer.search;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** A phase of ten copies of OneThirdRule's round, with its two thresholds as parameters. */
public final class TenVotes extends DecidingProcess<Integer, Integer> {
    @Parameter("messages to adopt")
    final int q1;

    @Parameter("messages to decide")
    final int q2;

    int x;

    public TenVotes(int q1, int q2) {
        this.q1 = q1;
        this.q2 = q2;
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(
                new Vote0(),
                new Vote1(),
                new Vote2(),
                new Vote3(),
                new Vote4(),
                new Vote5(),
                new Vote6(),
                new Vote7(),
                new Vote8(),
                new Vote9());
    }

    static final class Claims implements Specification<TenVotes> {
        @Override
        public void specify(Spec<TenVotes> spec) {
            spec.constrain("quorums meet", p -> p.q1 <= p.n() && p.q2 <= p.n() && p.q1 + 2 * p.q2 > 2 * p.n());
            spec.property("agreement", Consensus.agreement());
        }
    }

    abstract class Vote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() >= q1) {
                x = in.smallestMostOften();
                if (in.countOf(x) >= q2) {
                    decide(x);
                }
            }
        }
    }

    final class Vote0 extends Vote {}

    final class Vote1 extends Vote {}

    final class Vote2 extends Vote {}

    final class Vote3 extends Vote {}

    final class Vote4 extends Vote {}

    final class Vote5 extends Vote {}

    final class Vote6 extends Vote {}

    final class Vote7 extends Vote {}

    final class Vote8 extends Vote {}

    final class Vote9 extends Vote {}
}
