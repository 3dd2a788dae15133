package dev.earshot.protocols.sequence;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.sequence.Sequence;
import java.util.List;

/**
 * Atomic commitment from consensus: all exchange their votes, and {@link LastVoting} decides between the outcomes that
 * they have seen. A process proposes to commit only if it has heard a yes from everybody.
 *
 * <p>Safe under any heard-of sets. Live when LastVoting is, so no single crash blocks it. It commits if all vote yes and
 * no vote is missed.
 *
 * <p>Source: R. Guerraoui, "Revisiting the relationship between non-blocking atomic commitment and consensus", WDAG 1995.
 */
public final class ConsensusCommit extends Sequence<Boolean, Boolean, ConsensusCommit.Votes, LastVoting<Boolean>> {
    /** One exchange of votes, then consensus. */
    public ConsensusCommit() {
        super(new Votes(), 1, new LastVoting<>());
    }

    /** Puts out whether it has heard a yes from everybody. */
    public static final class Votes extends DecidingProcess<Boolean, Boolean> {
        boolean yes;
        boolean missed;

        Votes() {}

        @Override
        protected void init(Boolean vote) {
            yes = vote;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Exchange());
        }

        final class Exchange extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(yes);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                missed = !in.isComplete();
                decide(!missed && in.forAll(vote -> vote));
            }
        }

        static final class Claims implements Specification<Votes> {
            @Override
            public void specify(Spec<Votes> spec) {
                spec.invariant("votes stay", (init, now) -> now.forAll(p -> p.yes == init.at(p).yes));
                spec.invariant(
                        "the outcome is yes if all votes are, and none is missed",
                        g -> g.forAll(p -> !p.decided() || p.decision() == (!p.missed && g.forAll(q -> q.yes))));
            }
        }
    }

    static final class Claims implements Specification<ConsensusCommit> {
        @Override
        public void specify(Spec<ConsensusCommit> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property(
                    "a commit needs a yes from all",
                    (init, now) -> now.none(p -> p.output().orElse(false)) || init.forAll(p -> p.first().yes));
            spec.property(
                    "an abort needs a no or a missed vote",
                    g -> g.forAll(p -> p.output().orElse(true)) || g.exists(p -> !p.first().yes || p.first().missed));
            spec.reachable("one decides before another", Consensus.someDecided());
            Sequence.termination(spec, "all decide in a good phase", Consensus.allDecided());
            spec.allowTelling("an abort needs a no or a missed vote");
            spec.decidesByMajority();
        }
    }
}
