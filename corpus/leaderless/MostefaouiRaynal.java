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
 * The quorum-based consensus of Mostefaoui and Raynal (DISC 1999), with majorities.
 *
 * <p>There are no timestamps: safety rests on waiting for a majority, which is an assumption on every round here.
 * Left out: the DECIDE messages. Processes go on after deciding.
 */
public final class MostefaouiRaynal extends DecidingProcess<Integer, Integer> {
    /** The value is null for the paper's bottom. */
    record Est(Integer value) {}

    Integer est;
    Integer estFromC;

    @Override
    protected void init(Integer input) {
        est = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1(), new Phase2());
    }

    Pid c() {
        return rotating(phase());
    }

    final class Phase1 extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(c())) {
                out.broadcast(est);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            estFromC = in.has(c()) ? in.from(c()) : null;
        }
    }

    final class Phase2 extends Round<Est> {
        @Override
        public void send(Outbox<Est> out) {
            out.broadcast(new Est(estFromC));
        }

        @Override
        public void update(Mailbox<Est> in) {
            if (in.exists(m -> m.value() != null)) {
                est = in.any(m -> m.value() != null).value();
                if (in.forAll(m -> m.value() != null)) {
                    decide(est);
                }
            }
        }
    }

    static final class Claims implements Specification<MostefaouiRaynal> {
        @Override
        public void specify(Spec<MostefaouiRaynal> spec) {
            spec.assume(PerRound.majority());
            Consensus.claim(spec, p -> p.est);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHeardByAll(p -> p.c()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
