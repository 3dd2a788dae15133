package dev.earshot.protocols.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SetAgreementTest {
    private static Protocol<SetAgreement<Integer>> protocol(int k) {
        return Protocol.of(() -> new SetAgreement<Integer>(k));
    }

    @Test
    void who_misses_fewer_than_k_decides_the_smallest_value_heard() {
        Lockstep<SetAgreement<Integer>> run = Lockstep.start(protocol(2), List.of(1, 2, 3));

        run.step(HeardOfSets.of(PidSet.ofBits(0b011), PidSet.ofBits(0b110), PidSet.ofBits(0b100)));

        assertThat(run.now().processes()).extracting(p -> p.decided()).containsExactly(true, true, false);
        assertThat(run.now().processes().get(0).decision()).isEqualTo(1);
        assertThat(run.now().processes().get(1).decision()).isEqualTo(2);
    }

    @Test
    void one_value_is_consensus_and_takes_everybody() {
        Lockstep<SetAgreement<Integer>> run = Lockstep.start(protocol(1), List.of(3, 1, 2));

        run.step(HeardOfSets.same(3, PidSet.ofBits(0b110)));
        assertThat(run.now().processes()).noneMatch(p -> p.decided());
        run.step(HeardOfSets.complete(3));

        assertThat(run.now().processes()).allMatch(p -> p.decided(1));
    }

    @ParameterizedTest
    @CsvSource({"2, 2", "3, 2", "4, 2", "4, 3", "5, 3"})
    void no_claim_breaks_whatever_is_heard(int n, int k) {
        Checks.noClaimBreaksInFewRuns(protocol(k), n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"2, 2", "3, 2", "4, 2", "4, 3", "5, 3"})
    void no_claim_breaks_whatever_is_heard_in_many_runs(int n, int k) {
        Checks.noClaimBreaks(protocol(k), n);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2", "4, 2"})
    void the_invariants_carry_themselves_on_and_imply_the_rest(int n, int k) {
        Checks.invariantsAreInductiveInFewWalks(protocol(k), n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2", "4, 2"})
    void the_invariants_carry_themselves_on_and_imply_the_rest_in_many_walks(int n, int k) {
        Checks.invariantsAreInductive(protocol(k), n);
    }

    @ParameterizedTest
    @CsvSource({"MISS_K, at most k values", "DECIDE_THE_OWN_VALUE, at most k values", "DECIDE_AGAIN, irrevocability"})
    void a_flaw_breaks_a_claim(Flaw flaw, String claim) {
        Trace trace = Checks.refuted(Protocol.of(() -> new Broken(flaw)), 3, 2, 10_000);

        assertThat(Checks.claim(trace)).isEqualTo(claim);
    }

    enum Flaw {
        /** Decides although k are missing. */
        MISS_K,
        /** Decides its own value once it has heard enough. */
        DECIDE_THE_OWN_VALUE,
        /** Decides anew whenever it hears enough. */
        DECIDE_AGAIN
    }

    /** Set agreement on at most two values, with one flaw. */
    static final class Broken extends DecidingProcess<Integer, Integer> {
        final Flaw flaw;

        int x;

        Broken(Flaw flaw) {
            this.flaw = flaw;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Exchange());
        }

        final class Exchange extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                boolean again = decided() && flaw != Flaw.DECIDE_AGAIN;
                if (!again && in.size() > n() - (flaw == Flaw.MISS_K ? 3 : 2)) {
                    decide(flaw == Flaw.DECIDE_THE_OWN_VALUE ? x : in.min());
                }
            }
        }

        static final class Claims implements Specification<Broken> {
            @Override
            public void specify(Spec<Broken> spec) {
                spec.property(
                        "at most k values", g -> g.forAll(p -> !p.decided() || g.count(q -> q.x < p.decision()) < 2));
                spec.step("irrevocability", Consensus.irrevocability());
            }
        }
    }
}
