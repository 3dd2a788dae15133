package dev.earshot.protocols.commit;

import dev.earshot.protocols.commit.TwoPhaseCommit.Outcome;
import dev.earshot.protocols.commit.TwoPhaseCommit.Vote;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Atomic commitment among synchronous processes of which f &lt; n may crash, without a coordinator: a process is ready
 * to commit while it hears of readiness only, in the first round from all, and decides after f + 1 rounds, one of which
 * was free of crashes.
 *
 * <p>Safe only while rounds are synchronous: who has crashed, that is, was not heard of by all in some round, is never
 * heard of again, and at most f crash. All decide after f + 1 rounds, whatever happens: nobody blocks.
 *
 * <p>Source: M. Raynal, "Fault-tolerant agreement in synchronous message-passing systems", 2010 (non-blocking atomic
 * commit, by consensus on whether all votes were heard and are yes); consensus by flooding is that of {@code FloodMin}.
 */
public final class NonBlockingCommit extends DecidingProcess<Vote, Outcome> {
    @Parameter("how many processes may crash, 0 <= f < n")
    final int f;

    Vote vote;
    boolean ready;

    /** Tolerates f crashes. */
    public NonBlockingCommit(int f) {
        this.f = f;
    }

    @Override
    protected void init(Vote input) {
        vote = input;
        ready = input == Vote.YES;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Flood());
    }

    final class Flood extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(ready);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            ready = in.forAll(each -> each) && (round() > 0 || in.isComplete());
            if (round() == f) {
                decide(ready ? Outcome.COMMIT : Outcome.ABORT);
            }
        }
    }

    static final class Claims implements Specification<NonBlockingCommit> {
        @Override
        public void specify(Spec<NonBlockingCommit> spec) {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.f));
            spec.invariant("at most f have crashed", g -> g.forAll(p -> g.count(q -> !g.alive(q)) <= p.f));
            spec.invariant(
                    "a crash in every round so far, or all or none are ready",
                    g -> g.count(p -> !g.alive(p)) >= g.round() || g.forAll(p -> g.forAll(q -> p.ready == q.ready)));
            spec.invariant(
                    "all are ready for what one decided",
                    g -> g.forAll(p -> !p.decided() || g.forAll(q -> q.ready == p.decided(Outcome.COMMIT))));
            spec.invariant(
                    "all have decided after round f + 1, and nobody before",
                    g -> g.forAll(p -> p.decided() == (g.round() > p.f)));
            spec.invariant("votes stay as they were given", (init, now) -> now.forAll(p -> init.at(p).vote == p.vote));
            spec.invariant(
                    "who is ready voted yes, and so did all after the first round",
                    g -> g.forAll(p ->
                            !p.ready || p.vote == Vote.YES && (g.round() == 0 || g.forAll(q -> q.vote == Vote.YES))));
            spec.invariant(
                    "who is not ready knows of a no or a crash",
                    g -> g.forAll(p -> p.ready || g.exists(q -> q.vote == Vote.NO || !g.alive(q))));
            spec.invariant(
                    "commit validity",
                    (init, now) -> now.none(p -> p.decided(Outcome.COMMIT)) || init.forAll(q -> q.vote == Vote.YES));
            spec.invariant(
                    "abort validity",
                    (init, now) -> now.none(p -> p.decided(Outcome.ABORT))
                            || init.exists(q -> q.vote == Vote.NO)
                            || now.exists(q -> !now.alive(q)));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("all commit", g -> g.forAll(p -> p.decided(Outcome.COMMIT)));
            spec.reachable("all abort", g -> g.forAll(p -> p.decided(Outcome.ABORT)));
            spec.termination("all decide in round f + 1")
                    .from("f rounds are over", g -> g.forAll(p -> g.round() == p.f))
                    .then("all have decided", Consensus.allDecided());
            spec.allowTelling("all have decided after round f + 1, and nobody before");
        }
    }
}
