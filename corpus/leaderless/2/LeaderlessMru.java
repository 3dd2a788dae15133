package unseen;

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
 * The "new algorithm" of "Consensus Refined" (Maric, Sprenger, Basin 2015): majorities, no leader, and no waiting for
 * safety. A vote is agreed on by simple voting among candidates, which come from the most recently used vote.
 * Nothing is left out.
 */
public final class LeaderlessMru<V extends Comparable<V>> extends DecidingProcess<V, V> {
    record Mru<V>(int phase, V value) {}

    record Report<V>(Mru<V> mruVote, V prop) {}

    V prop;
    Mru<V> mruVote;
    V cand;
    V agreedVote;

    @Override
    protected void init(V input) {
        prop = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new FindCandidate(), new AgreeOnVote(), new Voting());
    }

    private V fromMajority(Mailbox<V> in) {
        for (V v : in) {
            if (in.countOf(v) > n() / 2) {
                return v;
            }
        }
        return null;
    }

    final class FindCandidate extends Round<Report<V>> {
        @Override
        public void send(Outbox<Report<V>> out) {
            out.broadcast(new Report<>(mruVote, prop));
        }

        @Override
        public void update(Mailbox<Report<V>> in) {
            if (!in.isEmpty()) {
                prop = in.min(Report::prop);
            }
            if (in.size() > n() / 2) {
                Mailbox<Report<V>> voters = in.where(r -> r.mruVote() != null);
                cand = voters.isEmpty() ? prop : voters.maxBy(r -> r.mruVote().phase()).mruVote().value();
            } else {
                cand = null;
            }
        }
    }

    final class AgreeOnVote extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (cand != null) {
                out.broadcast(cand);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            agreedVote = fromMajority(in);
            if (agreedVote != null) {
                mruVote = new Mru<>(phase(), agreedVote);
            }
        }
    }

    final class Voting extends Round<V> {
        @Override
        public void send(Outbox<V> out) {
            if (agreedVote != null) {
                out.broadcast(agreedVote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            V v = fromMajority(in);
            if (v != null) {
                decide(v);
            }
        }
    }

    static final class Claims<V extends Comparable<V>> implements Specification<LeaderlessMru<V>> {
        @Override
        public void specify(Spec<LeaderlessMru<V>> spec) {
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
