package dev.earshot.protocols.agreement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Checks;
import dev.earshot.protocols.agreement.EarlyStopping.Estimate;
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
import org.junit.jupiter.params.provider.EnumSource;

class EarlyStoppingTest {
    private static Protocol<EarlyStopping<Integer>> protocol(int f) {
        return Protocol.of(() -> new EarlyStopping<Integer>(f));
    }

    @Test
    void without_a_crash_all_decide_after_two_rounds_however_many_may_crash() {
        Lockstep<EarlyStopping<Integer>> run = Lockstep.start(protocol(3), List.of(3, 1, 2, 3));

        run.step(HeardOfSets.complete(4));
        assertThat(run.now().processes()).noneMatch(p -> p.decided());
        run.step(HeardOfSets.complete(4));

        assertThat(run.now().processes()).allMatch(p -> p.decided(1));
    }

    @Test
    void a_crash_that_all_notice_takes_one_round_more() {
        Lockstep<EarlyStopping<Integer>> run = Lockstep.start(protocol(3), List.of(0, 1, 2, 3));
        PidSet alive = PidSet.ofBits(0b1110);

        run.step(HeardOfSets.same(4, alive));
        run.step(HeardOfSets.same(4, alive));
        assertThat(run.now().processes()).noneMatch(p -> p.decided());
        run.step(HeardOfSets.same(4, alive));

        assertThat(run.now().processes()).allMatch(p -> p.decided(1));
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({"3, 2", "4, 2", "5, 4"})
    void no_claim_breaks_while_at_most_f_crash(int n, int f) {
        Checks.noClaimBreaksInFewRuns(protocol(f), n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"3, 2", "4, 2", "5, 4"})
    void no_claim_breaks_while_at_most_f_crash_in_many_runs(int n, int f) {
        Checks.noClaimBreaks(protocol(f), n);
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "3, 2", "4, 2"})
    void the_invariants_carry_themselves_on_and_imply_the_rest(int n, int f) {
        Checks.invariantsAreInductiveInFewWalks(protocol(f), n);
    }

    @Tag("heavy")
    @ParameterizedTest
    @CsvSource({"2, 1", "3, 1", "3, 2", "4, 2"})
    void the_invariants_carry_themselves_on_and_imply_the_rest_in_many_walks(int n, int f) {
        Checks.invariantsAreInductive(protocol(f), n);
    }

    @Test
    void a_bound_of_one_round_less_is_refuted() {
        Protocol<EarlyStopping<Integer>> sooner = protocol(2).withClaims(spec -> {
            spec.assume(PerRound.synchronousCrash(p -> p.f));
            spec.property("c + 1", g -> g.forAll(p -> p.decided() || g.round() <= g.count(q -> !g.alive(q))));
        });

        assertThat(Checks.claim(Checks.refuted(sooner, 3, 3, 1_000))).isEqualTo("c + 1");
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource
    void a_flaw_lets_one_decide_what_others_do_not_hold(Flaw flaw) {
        Trace trace = Checks.refuted(Protocol.of(() -> new Broken(flaw)), 4, 3, 50_000);

        assertThat(Checks.claim(trace)).isEqualTo("all alive hold what one of them decided");
    }

    enum Flaw {
        /** Decides as soon as it knows the smallest value, before it has told anybody. */
        DECIDE_UNTOLD,
        /** Takes it for the smallest if it missed one process more than in the round before. */
        OVERLOOK_ONE,
        /** Decides after f rounds at the latest. */
        STOP_A_ROUND_EARLY
    }

    /** Early stopping while two may crash, with one flaw. */
    static final class Broken extends DecidingProcess<Integer, Integer> {
        final Flaw flaw;

        int x;
        int heard;
        boolean last;

        Broken(Flaw flaw) {
            this.flaw = flaw;
        }

        @Override
        protected void init(Integer input) {
            x = input;
            heard = n();
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Flood());
        }

        final class Flood extends Round<Estimate<Integer>> {
            @Override
            public void send(Outbox<Estimate<Integer>> out) {
                out.broadcast(new Estimate<>(x, last));
            }

            @Override
            public void update(Mailbox<Estimate<Integer>> in) {
                if (decided()) {
                    return;
                }
                boolean told = last;
                if (!told) {
                    x = in.min(Estimate::x);
                    last = in.size() >= heard - (flaw == Flaw.OVERLOOK_ONE ? 1 : 0) || in.exists(Estimate::last);
                    heard = in.size();
                }
                if (told
                        || flaw == Flaw.DECIDE_UNTOLD && last
                        || round() == (flaw == Flaw.STOP_A_ROUND_EARLY ? 1 : 2)) {
                    decide(x);
                }
            }
        }

        static final class Claims implements Specification<Broken> {
            @Override
            public void specify(Spec<Broken> spec) {
                spec.assume(PerRound.synchronousCrash(p -> 2));
                spec.property(
                        "all alive hold what one of them decided",
                        g -> g.forAll(
                                p -> !p.decided() || !g.alive(p) || g.forAll(q -> !g.alive(q) || p.decided(q.x))));
            }
        }
    }
}
