import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/** OneThirdRule that first grades its mailbox, and then acts on the grade. */
public final class GradedThirds extends DecidingProcess<Integer, Integer> {
    enum Grade { THIN, MIXED, CLEAR }

    Integer opinion;
    int slack;

    @Override
    protected void init(Integer input) {
        opinion = input;
        slack = (n() - 1) / 3;
    }

    Grade grade(Mailbox<Integer> box) {
        if (n() - box.size() > slack) return Grade.THIN;
        return n() - box.countOf(box.smallestMostOften()) > slack ? Grade.MIXED : Grade.CLEAR;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Poll());
    }

    final class Poll extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(opinion);
        }

        @Override
        public void update(Mailbox<Integer> box) {
            switch (grade(box)) {
                case THIN -> {}
                case MIXED -> opinion = box.smallestMostOften();
                case CLEAR -> {
                    opinion = box.smallestMostOften();
                    decide(opinion);
                }
            }
        }
    }

    static final class Claims implements Specification<GradedThirds> {
        @Override
        public void specify(Spec<GradedThirds> spec) {
            Consensus.claim(spec, p -> p.opinion);
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(2, 3))
                    .then()
                    .when(PerRound.moreThan(2, 3))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
