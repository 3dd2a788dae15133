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
 * MQB, from "Generic Construction of Consensus Algorithms for Benign and Byzantine Faults" (Rutti, Milosevic, Schiper
 * 2010): votes with timestamps and no history, for n > 4b. All processes are validators.
 * Left out: the implementation of the consistent round, which is a good round here.
 */
public final class MaskingQuorumConsensus extends DecidingProcess<Integer, Integer> {
    record Stamped(int vote, int ts) {}

    @Parameter("Byzantine processes")
    private final int b;

    private int vote;
    private int ts;
    private Integer select;

    public MaskingQuorumConsensus(int b) {
        this.b = b;
    }

    @Override
    protected void init(Integer input) {
        vote = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Selection(), new Validation(), new Decision());
    }

    private int td() {
        return (n() + 2 * b + 2) / 2;
    }

    /** The paper's function "find the locked value"; null if the messages are too few to tell. */
    private Integer flv(Mailbox<Stamped> mu) {
        Mailbox<Stamped> possible =
                mu.where(m -> mu.count(o -> o.vote() == m.vote() || o.ts() < m.ts()) > n() - td() + b);
        Mailbox<Stamped> correct = possible.where(m -> possible.count(o -> o.vote() == m.vote()) > b);
        if (!correct.isEmpty()) {
            int v = correct.min(Stamped::vote);
            if (correct.forAll(m -> m.vote() == v)) {
                return v;
            }
        }
        if (mu.size() > n() - td() + 2 * b) {
            return mu.min(Stamped::vote);
        }
        return null;
    }

    final class Selection extends Round<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.broadcast(new Stamped(vote, ts));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            select = flv(in);
        }
    }

    final class Validation extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (select != null) {
                out.broadcast(select);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isEmpty()) {
                return;
            }
            Integer v = in.smallestMostOften();
            if (2 * in.countOf(v) > n() + b) {
                vote = v;
                ts = phase() + 1;
            }
        }
    }

    final class Decision extends Round<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.broadcast(new Stamped(vote, ts));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            for (Stamped m : in) {
                if (m.ts() == phase() + 1 && in.countOf(m) >= td()) {
                    decide(m.vote());
                    return;
                }
            }
        }
    }

    static final class Claims implements Specification<MaskingQuorumConsensus> {
        @Override
        public void specify(Spec<MaskingQuorumConsensus> spec) {
            spec.constrain("n > 4b", p -> p.b >= 0 && p.n() > 4 * p.b);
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
                    .then()
                    .when(ValueFaults.safeKernelOfAllBut(p -> p.b))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
