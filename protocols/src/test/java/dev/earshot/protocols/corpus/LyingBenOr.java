package dev.earshot.protocols.corpus;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Binary consensus with f liars and a coin. Safe if n &gt; 5f and each hears n - f. M. Ben-Or, "Another advantage of free
 * choice", 1983, protocol B.
 */
final class LyingBenOr extends DecidingProcess<Boolean, Boolean> {
    @Parameter("how many may lie")
    final int f;

    boolean x;
    Optional<Boolean> vote = Optional.empty();

    LyingBenOr(int f) {
        this.f = f;
    }

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Propose(), new Vote());
    }

    boolean votesFor(boolean value) {
        return vote.isPresent() && vote.get() == value;
    }

    final class Propose extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (2 * in.countOf(true) > n() + f) {
                vote = Optional.of(true);
            } else if (2 * in.countOf(false) > n() + f) {
                vote = Optional.of(false);
            } else {
                vote = Optional.empty();
            }
        }
    }

    final class Vote extends Round<Optional<Boolean>> {
        @Override
        public void send(Outbox<Optional<Boolean>> out) {
            out.broadcast(vote);
        }

        @Override
        public void update(Mailbox<Optional<Boolean>> in) {
            int yes = in.count(m -> m.isPresent() && m.get());
            int no = in.count(m -> m.isPresent() && !m.get());
            x = yes > f || (no <= f && coin());
            if (2 * yes > n() + f || 2 * no > n() + f) {
                decide(yes > no);
            }
        }
    }

    /** The claims without a bound on f, and without saying who lies. */
    static void claims(Spec<LyingBenOr> spec) {
        spec.assume(PerRound.allButAtMost(p -> p.f));
        spec.enforce("n - f are heard", (p, heard) -> heard >= p.n() - p.f);
        spec.invariant("votes agree", g -> g.none(p -> p.votesFor(true)) || g.none(p -> p.votesFor(false)))
                .after(Propose.class);
        spec.invariant("all hold a decision", g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.x == p.decision())));
        spec.invariant(
                        "all vote for a decision",
                        g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.votesFor(p.decision()))))
                .after(Propose.class);
        spec.property("agreement", Consensus.agreement());
    }
}
