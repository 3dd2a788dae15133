package dev.earshot.verifier.pipeline.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.termination.TerminationFindings;
import dev.earshot.verifier.explore.termination.Trial;
import dev.earshot.verifier.report.Format;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a verification says after it has refuted a termination. */
@Tag("medium")
class TerminationDiagnosesTest {
    /** Decides 1 in its second round with messages. In a large group it may need a third. */
    static class Cautious extends DecidingProcess<Integer, Integer> {
        boolean once;
        boolean twice;

        @Override
        protected void init(Integer input) {}

        boolean needsThird() {
            return false;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        final class Listen extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!in.isEmpty()) {
                    if (needsThird() ? twice : once) {
                        decide(1);
                    }
                    twice = once;
                    once = true;
                }
            }
        }
    }

    static final class SlowerIfLarge extends Cautious {
        @Override
        boolean needsThird() {
            return n() > 5;
        }
    }

    static final class SlowerIfPatient extends Cautious {
        @Parameter("any")
        final int patience;

        SlowerIfPatient(int patience) {
            this.patience = patience;
        }

        @Override
        boolean needsThird() {
            return patience > 9;
        }
    }

    /** Counts its first four rounds. */
    static final class Counter extends DecidingProcess<Integer, Integer> {
        int t;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count());
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (t < 4) {
                    t++;
                }
            }
        }
    }

    private static Protocol<Counter> counting(StateClaim<Counter> early, StateClaim<Counter> goal, int times) {
        return Protocol.of(
                Counter::new,
                spec -> spec.termination("ends")
                        .from("fresh", g -> g.forAll(p -> p.t == 0))
                        .then("early", early)
                        .then("done", goal)
                        .times(times));
    }

    private static TerminationDiagnosis answer(Protocol<?> protocol) {
        return verified(protocol).details().terminations().diagnoses().get(0);
    }

    private static <P extends Cautious> Protocol<P> claiming(Supplier<P> maker, int times) {
        return Protocol.of(maker, spec -> {
            spec.property("agreement", Consensus.agreement());
            spec.termination("ends")
                    .when(PerRound.nonEmpty())
                    .then("done", Consensus.allDecided())
                    .times(times);
        });
    }

    private static Report verified(Protocol<?> protocol) {
        return ToyBudget.verifier().inferring(true).diagnosing().verify(protocol);
    }

    private static Verdict verdict(Report report, String claim) {
        return report.claims().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Test
    void safety_is_proved_and_so_is_the_number_that_the_claim_lacks() {
        Report report = verified(claiming(Cautious::new, 1));

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(verdict(report, "ends")).isInstanceOf(Verdict.Refuted.class);
        assertThat(verdict(report, "agreement")).isInstanceOf(Verdict.Proved.class);
        assertThat(Reports.of(List.of(report)).render(Format.TEXT)).contains("""
                        TERMINATION  Cautious.ends: the good rounds suffice if they come 2 times
                          once is too few for n=1
                          it is proved that 2 times suffice for all n
                        """);
        assertThat(Reports.of(List.of(report)).render(Format.JSON))
                .containsPattern("(?s)\"answer\" ?: \"too_few\".*\"times\" ?: 2,\\s+\"proved\" ?: true");
        assertThat(Reports.of(List.of(report)).render(Format.HTML))
                .contains("ends: the good rounds suffice if they come 2 times");
    }

    @Test
    void with_that_number_the_claim_is_proved_and_needs_no_answer() {
        Report report = verified(claiming(Cautious::new, 2));

        assertThat(report.exitCode()).isZero();
        assertThat(report.details().terminations().diagnoses()).isEmpty();
    }

    @Test
    void a_number_that_suffices_only_in_small_groups_is_not_called_proved() {
        TerminationDiagnosis answer = verified(claiming(SlowerIfLarge::new, 1))
                .details()
                .terminations()
                .diagnoses()
                .get(0);

        assertThat(answer.isProved()).isFalse();
        assertThat(String.join("\n", answer.evidence()))
                .containsAnyOf(
                        "2 times do not suffice for n=6",
                        "for n=1 to 5 with 2 input values; that is not proved for all n");
        assertThat(answer.headline()).doesNotStartWith("the good rounds suffice");
    }

    @Test
    void a_number_that_only_a_search_backs_is_said_to_be_for_small_parameters() {
        Protocol<SlowerIfPatient> protocol = Protocol.of(() -> new SlowerIfPatient(10), spec -> {
            spec.reachable("never, so that no number is proved", g -> g.exists(p -> p.twice && !p.once));
            spec.termination("ends").when(PerRound.nonEmpty()).then("done", Consensus.allDecided());
        });

        assertThat(answer(protocol).headline())
                .endsWith("with 2 input values and small parameters, the good rounds suffice if they come 2 times");
    }

    @Test
    void a_claim_on_the_way_that_only_a_trial_breaks_is_dropped_and_the_trial_goes_on() {
        Protocol<Counter> protocol =
                counting(g -> g.n() == 1 || g.forAll(p -> p.t < 2), g -> g.forAll(p -> p.t == 4), 1);
        GoodPhases<Counter> phases = protocol.spec().terminations().get(0);
        TerminationFindings findings = new TerminationFindings(phases);
        findings.search(protocol, ExplorationOptions.of(1));

        Trial trial = TerminationDiagnoses.trial(protocol, phases, findings, TerminationDiagnosesTest::amongTwo);

        assertThat(findings.diagnosis(trial).evidence())
                .containsExactly(
                        "once is too few for n=1",
                        "it is proved that 2 times suffice for all n",
                        "\"early\" can be false on the way");
    }

    /** Stands in for a verification, which seldom finds a run that the search of small groups has missed. */
    private static Optional<Verdict> amongTwo(Protocol<Counter> protocol, String claim) {
        return Optional.of(
                Explorer.explore(protocol, ExplorationOptions.of(2).withClaims(claim))
                                instanceof Exploration.Refuted refuted
                        ? new Verdict.Refuted(refuted.counterexamples().get(0).trace())
                        : new Verdict.Proved(List.of()));
    }

    @Test
    void a_claim_on_the_way_that_holds_with_the_advised_number_is_kept() {
        TerminationDiagnosis answer = answer(counting(g -> g.forAll(p -> p.t == 3), g -> g.forAll(p -> p.t == 4), 1));

        assertThat(answer.evidence())
                .containsExactly("once is too few for n=1", "it is proved that 2 times suffice for all n");
    }

    @Test
    void a_false_claim_after_a_numbered_round_is_dropped_whatever_the_advised_number() {
        Protocol<Counter> protocol = Protocol.of(Counter::new, spec -> {
            spec.termination("ends")
                    .from("fresh", g -> g.forAll(p -> p.t == 0))
                    .then()
                    .then("done", g -> g.forAll(p -> p.t == 4));
            spec.afterGoodRound("ends", 1, "early", g -> g.forAll(p -> p.t == 3));
        });

        assertThat(answer(protocol).evidence())
                .containsExactly(
                        "once is too few for n=1",
                        "it is proved that 2 times suffice for all n",
                        "\"early\" can be false on the way");
    }

    @Test
    void the_stated_number_is_the_one_that_is_proved_although_a_smaller_one_suffices() {
        TerminationDiagnosis answer = answer(counting(g -> g.forAll(p -> p.t == 0), g -> g.forAll(p -> p.t >= 2), 2));

        assertThat(answer.headline()).isEqualTo("the good rounds reach their goal as they are");
        assertThat(answer.evidence()).contains("it is proved that 2 times suffice for all n");
        assertThat(answer.times()).hasValue(2);
    }

    @Test
    void nothing_is_proved_if_a_large_group_has_lost_the_goal_after_the_stated_number() {
        TerminationDiagnosis answer = answer(counting(
                g -> g.forAll(p -> p.t == 0), g -> g.forAll(p -> p.t == 2 || (g.n() < 6 && p.t > 2)), 2));

        assertThat(answer.isProved()).isFalse();
        assertThat(answer.headline()).doesNotStartWith("the good rounds reach");
    }
}
