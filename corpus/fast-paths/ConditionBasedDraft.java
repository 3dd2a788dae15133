import dev.earshot.specs.*;
import java.util.List;

/**
 * Condition-based consensus with the "max" condition (Mostefaoui, Rajsbaum and Raynal, "Conditions on Input Vectors
 * for Consensus Solvability in Asynchronous Distributed Systems", 2003). It is safe for all inputs, and decides if the
 * largest one occurs more than f times.
 */
public final class ConditionBasedDraft extends DecidingProcess<Integer, Integer> {
    @Parameter("f")
    final int f;

    public ConditionBasedDraft(int f) {
        this.f = f;
    }

    Integer x;
    Integer estimate;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Values(), new Estimates());
    }

    final class Values extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (estimate == null && in.size() >= n() - f) {
                estimate = in.stream().max(Integer::compare).get();
            }
        }
    }

    final class Estimates extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (estimate != null) {
                out.broadcast(estimate);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            for (Integer w : in) {
                if (2 * in.countOf(w) > n()) {
                    decide(w);
                    return;
                }
            }
        }
    }

    static final class Claims implements Specification<ConditionBasedDraft> {
        @Override
        public void specify(Spec<ConditionBasedDraft> spec) {
            spec.constrain("f < n/2", p -> p.f >= 0 && 2 * p.f < p.n());
            Consensus.claim(spec, p -> p.x);
        }
    }
}
