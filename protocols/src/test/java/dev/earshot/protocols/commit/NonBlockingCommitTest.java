package dev.earshot.protocols.commit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.commit.TwoPhaseCommit.Outcome;
import dev.earshot.protocols.commit.TwoPhaseCommit.Vote;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NonBlockingCommitTest {
    private static Protocol<NonBlockingCommit> protocol(int f) {
        return Protocol.of(() -> new NonBlockingCommit(f));
    }

    @ParameterizedTest
    @CsvSource({"YES, COMMIT", "NO, ABORT"})
    void without_a_crash_all_commit_if_all_vote_yes_and_else_abort(Vote last, Outcome outcome) {
        Lockstep<NonBlockingCommit> run = Lockstep.start(protocol(1), List.of(Vote.YES, Vote.YES, last));

        run.step(HeardOfSets.complete(3));
        assertThat(run.now().processes()).noneMatch(p -> p.decided());
        run.step(HeardOfSets.complete(3));

        assertThat(run.now().processes()).allMatch(p -> p.decided(outcome));
    }

    @Test
    void a_vote_that_one_missed_aborts_all_and_blocks_nobody() {
        Lockstep<NonBlockingCommit> run = Lockstep.start(protocol(1), List.of(Vote.YES, Vote.YES, Vote.YES));
        PidSet alive = PidSet.ofBits(0b110);

        run.step(HeardOfSets.of(PidSet.all(3), PidSet.all(3), alive));
        run.step(HeardOfSets.same(3, alive));

        assertThat(run.now().processes()).allMatch(p -> p.decided(Outcome.ABORT));
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "2, 1", "3, 1", "4, 2"})
    void no_claim_breaks_while_at_most_f_crash(int n, int f) {
        Checks.noClaimBreaksInFewRuns(protocol(f), n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"2, 0", "2, 1", "3, 1", "4, 2"})
    void no_claim_breaks_while_at_most_f_crash_in_many_runs(int n, int f) {
        Checks.noClaimBreaks(protocol(f), n);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 1", "4, 2"})
    void the_invariants_carry_themselves_on_and_imply_the_rest(int n, int f) {
        Checks.invariantsAreInductiveInFewWalks(protocol(f), n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 1", "4, 2"})
    void the_invariants_carry_themselves_on_and_imply_the_rest_in_many_walks(int n, int f) {
        Checks.invariantsAreInductive(protocol(f), n);
    }

    /** Tolerating no crash, that is, deciding after one round, while one does crash. */
    @Test
    void f_rounds_are_too_few() {
        Specification<NonBlockingCommit> oneCrashes = spec -> {
            spec.assume(PerRound.synchronousCrash(p -> 1));
            spec.property("agreement", Consensus.agreement());
        };

        Trace trace = Checks.refuted(Protocol.of(() -> new NonBlockingCommit(0), oneCrashes), 2, 1, 10_000);

        assertThat(Checks.claim(trace)).isEqualTo("agreement");
    }

    @ParameterizedTest
    @CsvSource({
        "COMMIT_ON_VOTES_HEARD, 2, commit validity",
        "HEAR_ALL_IN_EVERY_ROUND, 2, agreement",
        "TRUST_ITSELF, 3, agreement"
    })
    void a_flaw_breaks_agreement_or_validity(Flaw flaw, int n, String claim) {
        Trace trace = Checks.refuted(Protocol.of(() -> new Broken(flaw)), n, 2, 20_000);

        assertThat(Checks.claim(trace)).isEqualTo(claim);
    }

    enum Flaw {
        /** Votes that are not heard are not counted. */
        COMMIT_ON_VOTES_HEARD,
        /** Who misses somebody in a later round is not ready any more, either. */
        HEAR_ALL_IN_EVERY_ROUND,
        /** Who does not hear of itself goes by what it knew before. */
        TRUST_ITSELF
    }

    /** Commitment in two rounds, of which one crash may spoil one, with one flaw. */
    static final class Broken extends DecidingProcess<Vote, Outcome> {
        final Flaw flaw;

        Vote vote;
        boolean ready;

        Broken(Flaw flaw) {
            this.flaw = flaw;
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
                boolean counted = switch (flaw) {
                    case COMMIT_ON_VOTES_HEARD -> true;
                    case HEAR_ALL_IN_EVERY_ROUND -> in.isComplete();
                    case TRUST_ITSELF -> ready && (round() > 0 || in.isComplete());
                };
                ready = counted && in.forAll(each -> each);
                if (round() == 1) {
                    decide(ready ? Outcome.COMMIT : Outcome.ABORT);
                }
            }
        }

        static final class Claims implements Specification<Broken> {
            @Override
            public void specify(Spec<Broken> spec) {
                spec.assume(PerRound.synchronousCrash(p -> 1));
                spec.property("agreement", Consensus.agreement());
                spec.property(
                        "commit validity",
                        g -> g.none(p -> p.decided(Outcome.COMMIT)) || g.forAll(q -> q.vote == Vote.YES));
            }
        }
    }
}
