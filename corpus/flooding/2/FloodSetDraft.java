import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * FloodSet, synchronous consensus in f + 1 rounds (Lynch, "Distributed Algorithms", 1996, section 6.2), deciding the
 * minimum of the values seen.
 */
public final class FloodSetDraft extends DecidingProcess<Integer, Integer> {
    @Parameter("1")
    final int f;

    public FloodSetDraft(int f) {
        this.f = f;
    }

    Integer own;
    Set<Integer> seen;
    int completed;

    @Override
    protected void init(Integer input) {
        own = input;
        seen = Set.of(input);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Flood());
    }

    final class Flood extends Round<Set<Integer>> {
        @Override
        public void send(Outbox<Set<Integer>> out) {
            out.broadcast(seen);
        }

        @Override
        public void update(Mailbox<Set<Integer>> in) {
            if (decided()) {
                return;
            }
            Set<Integer> all = new HashSet<>(seen);
            for (Set<Integer> values : in) {
                all.addAll(values);
            }
            seen = Set.copyOf(all);
            completed++;
            if (completed == f + 1) {
                decide(Collections.min(seen));
            }
        }
    }

    static final class Claims implements Specification<FloodSetDraft> {
        @Override
        public void specify(Spec<FloodSetDraft> spec) {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.f));
            spec.property("agreement", g -> g.forAll(p -> g.forAll(q ->
                    !(g.alive(p) && g.alive(q) && p.decided() && q.decided()) || p.decision().equals(q.decision()))));
            spec.property("validity", g -> g.forAll(p -> !p.decided() || g.exists(q -> q.own.equals(p.decision()))));
            spec.step("irrevocability", Consensus.irrevocability());
        }
    }
}
