package third;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * The "New Algorithm" of Maric, Sprenger and Basin, "Consensus Refined" (DSN 2015).
 *
 * <p>It is Paxos without a leader: the value of a phase is agreed by a simple vote. Changed: a bottom is not sent.
 */
public final class LeaderlessMru extends DecidingProcess<Integer, Integer> {
    record MruVote(int phase, Integer value) {}

    record Report(MruVote mruVote, Integer prop) {}

    Integer prop;
    MruVote mruVote;
    Integer cand;
    Integer agreedVote;

    @Override
    protected void init(Integer input) {
        prop = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new FindCandidates(), new VoteAgreement(), new Voting());
    }

    final class FindCandidates extends Round<Report> {
        @Override
        public void send(Outbox<Report> out) {
            out.broadcast(new Report(mruVote, prop));
        }

        @Override
        public void update(Mailbox<Report> in) {
            if (!in.isEmpty()) {
                prop = in.min(Report::prop);
            }
            if (in.isMajority()) {
                Mailbox<Report> voted = in.where(m -> m.mruVote() != null);
                cand = voted.isEmpty() ? prop : voted.maxBy(m -> m.mruVote().phase()).mruVote().value();
            } else {
                cand = null;
            }
        }
    }

    final class VoteAgreement extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (cand != null) {
                out.broadcast(cand);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            agreedVote = null;
            if (in.exists(v -> in.countOf(v) > n() / 2)) {
                agreedVote = in.any(v -> in.countOf(v) > n() / 2);
                mruVote = new MruVote(phase(), agreedVote);
            }
        }
    }

    final class Voting extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (agreedVote != null) {
                out.broadcast(agreedVote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            for (Integer v : in) {
                if (in.countOf(v) > n() / 2) {
                    decide(v);
                }
            }
        }
    }

    static final class Claims implements Specification<LeaderlessMru> {
        @Override
        public void specify(Spec<LeaderlessMru> spec) {
            Consensus.claim(spec, p -> p.prop);
            spec.termination("all decide")
                    .when(PerRound.uniformMoreThan(1, 2))
                    .then()
                    .when(PerRound.majority())
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
