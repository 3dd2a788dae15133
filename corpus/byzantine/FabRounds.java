package unseen;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * FaB Paxos ("Fast Byzantine Consensus", Martin, Alvisi 2006) in the two rounds that "Generic Construction of Consensus
 * Algorithms for Benign and Byzantine Faults" (Rutti, Milosevic, Schiper 2010) gives it, for n > 5b.
 * Left out: the leader and its signed certificates, whose work the uniform good round does.
 */
public final class FabRounds extends DecidingProcess<Integer, Integer> {
    @Parameter("Byzantine processes")
    final int b;

    Integer vote;

    public FabRounds(int b) {
        this.b = b;
    }

    @Override
    protected void init(Integer input) {
        vote = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Selection(), new Decision());
    }

    /** The ceiling of (n + 3b + 1) / 2. */
    int decisionThreshold() {
        return (n() + 3 * b + 2) / 2;
    }

    final class Selection extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            int dissent = n() - decisionThreshold() + b;
            Mailbox<Integer> correctVotes = in.where(v -> in.countOf(v) > dissent);
            if (!correctVotes.isEmpty() && correctVotes.min().equals(correctVotes.max())) {
                vote = correctVotes.min();
            } else if (in.size() > 2 * dissent) {
                vote = in.min();
            }
        }
    }

    final class Decision extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            in.stream().filter(v -> in.countOf(v) >= decisionThreshold()).findAny().ifPresent(v -> decide(v));
        }
    }

    static final class Claims implements Specification<FabRounds> {
        @Override
        public void specify(Spec<FabRounds> spec) {
            spec.constrain("n > 5b", p -> p.b >= 0 && p.n() > 5 * p.b);
            spec.assume(ValueFaults.onlyFirstLie(p -> p.b));
            spec.property("agreement", Consensus.agreement());
            spec.property("unanimity", Consensus.unanimity(p -> p.vote));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.termination("all decide")
                    .when(PerRound.uniform())
                    .when(PerRound.allButAtMost(p -> p.b))
                    .when(ValueFaults.noneAltered())
                    .then()
                    .when(ValueFaults.safeKernelOfAllBut(p -> p.b))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
