package edits;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Copied from BenOr. Ballots carry the estimate too. Who hears no vote takes the more frequent estimate, and tosses
 * the common coin only on a tie.
 */
public final class FollowTheCrowdBenOr extends DecidingProcess<Boolean, Boolean> {
    /** An estimate and a vote, if there is one. */
    record Ballot(boolean x, Optional<Boolean> vote) {}

    boolean x;
    Optional<Boolean> vote = Optional.empty();

    @Override
    protected void init(Boolean input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Vote(), new Decide());
    }

    /** Votes for the value that more than half of all processes are heard to hold. */
    final class Vote extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(x);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (2 * in.countOf(true) > n()) {
                vote = Optional.of(true);
            }
            if (2 * in.countOf(false) > n()) {
                vote = Optional.of(false);
            }
        }

        @Override
        public boolean enough(Mailbox<Boolean> in) {
            return in.isComplete() || 2 * in.countOf(true) > n() || 2 * in.countOf(false) > n();
        }
    }

    /** Adopts a vote, or the commoner estimate if none is heard; decides what more than half of all vote for. */
    final class Decide extends Round<Ballot> {
        @Override
        public void send(Outbox<Ballot> out) {
            out.broadcast(new Ballot(x, vote));
        }

        @Override
        public void update(Mailbox<Ballot> in) {
            vote = Optional.empty();
            if (!in.exists(b -> b.vote().isPresent())) {
                int ayes = in.count(Ballot::x);
                int noes = in.size() - ayes;
                x = ayes == noes ? in.commonCoin() : ayes > noes;
                return;
            }
            x = in.any(b -> b.vote().isPresent()).vote().get();
            if (2 * in.count(b -> b.vote().equals(Optional.of(x))) > n()) {
                decide(x);
            }
        }

        @Override
        public boolean enough(Mailbox<Ballot> in) {
            return in.isComplete() || 2 * in.count(b -> b.vote().isPresent()) > n();
        }
    }

    static final class Claims implements Specification<FollowTheCrowdBenOr> {
        @Override
        public void specify(Spec<FollowTheCrowdBenOr> spec) {
            spec.assume(PerRound.majority());
            spec.enforce("a majority is heard", (p, heard) -> 2 * heard > p.n());
            spec.invariant(
                    "after a decision all hold it",
                    g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.x == p.decision())));
            spec.invariant(
                            "after a decision all vote for it",
                            g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.vote.equals(Optional.of(p.decision())))))
                    .after(Vote.class);
            spec.invariant(
                    "votes agree",
                    g -> g.forAll(p -> g.forAll(q -> p.vote.isEmpty() || q.vote.isEmpty() || p.vote.equals(q.vote))));
            spec.invariant("a phase starts without votes", g -> g.forAll(p -> p.vote.isEmpty()))
                    .after(Decide.class);
            validity(spec);
            spec.reachable("one decides", g -> g.exists(p -> p.decided()));
            spec.termination("all decide in a phase that starts with one value")
                    .from("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)))
                    .then("all vote", g -> g.forAll(p -> p.vote.isPresent()))
                    .then("all have decided", Consensus.allDecided());
        }

        /** Where all start with one value, all vote in every phase and so nobody ever tosses a coin. */
        private static void validity(Spec<FollowTheCrowdBenOr> spec) {
            spec.invariant(
                    "votes are inputs",
                    (init, now) -> now.forAll(p -> p.vote.isEmpty() || init.exists(q -> q.x == p.vote.get())));
            spec.invariant(
                    "all vote where all inputs are equal",
                    (init, now) -> now.round() == 2 * now.phase()
                            || init.exists(p -> init.exists(q -> p.x != q.x))
                            || now.forAll(p -> p.vote.isPresent()));
            Consensus.claim(spec, p -> p.x);
        }
    }
}
