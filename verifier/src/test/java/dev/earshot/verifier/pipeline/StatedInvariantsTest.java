package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.pipeline.verdicts.ProofGate;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.report.diagram.RunTable;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The loop of an author who states invariants: the step that is shown, the proofs that an edit keeps, and one claim alone. */
@Tag("medium")
class StatedInvariantsTest {
    /** Passes a count from one field to the next. */
    static final class Chain extends DecidingProcess<Integer, Integer> {
        int first;
        int second;
        int third;
        boolean isLonely;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Take(), new Pass());
        }

        final class Take extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                second = first;
                first = in.size();
                isLonely = in.isEmpty();
            }
        }

        final class Pass extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                third = second;
            }
        }
    }

    private record ShownStep(String goal, int rounds, String table, String advice) {}

    private final List<ShownStep> steps = new CopyOnWriteArrayList<>();
    private final List<String> ofLastRound = new CopyOnWriteArrayList<>();
    private final List<String> named = new CopyOnWriteArrayList<>();
    private final List<Report.ClaimReport> admitted = new CopyOnWriteArrayList<>();

    private final Progress progress = new Progress() {
        @Override
        public void at(int done, int total, String task) {}

        @Override
        public void stillOpen(String goal, Optional<Trace> step, Set<String> unrelated, String advice) {
            named.add(goal);
            step.ifPresent(trace -> steps.add(new ShownStep(
                    goal, trace.schedule().rounds().size(), RunTable.without(unrelated, trace, 120), advice)));
        }

        @Override
        public void shortProofFailed(String goal) {
            named.add("short proof: " + goal);
        }

        @Override
        public void openInLastRound(String goal, Trace step, Set<String> unrelated, String advice) {
            ofLastRound.add(goal);
            Progress.super.openInLastRound(goal, step, unrelated, advice);
        }

        @Override
        public void admitted(List<Report.ClaimReport> claims) {
            admitted.addAll(claims);
        }
    };

    private final Verifier verifier =
            new Verifier(ToyBudget.options(), progress, Reader.create(), ProofStore.inMemory()).inferring(false);

    /** Claims that the third field is not negative, beside other claims. */
    private static Protocol<Chain> third(Specification<Chain> others) {
        return Protocol.of(Chain::new, spec -> {
            others.specify(spec);
            spec.invariant("third", g -> g.forAll(p -> p.third >= 0)).after(Chain.Pass.class);
        });
    }

    private static void first(Spec<Chain> spec, int least) {
        spec.invariant("first", g -> g.forAll(p -> p.first >= least));
    }

    private static Report.ClaimReport claim(Report report, String name) {
        return report.claims().stream()
                .filter(it -> it.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_step_has_only_the_fields_on_which_its_goal_depends() {
        verifier.verify(third(spec -> {}));

        assertThat(steps).singleElement().satisfies(step -> {
            assertThat(step.goal()).isEqualTo("\"third\" after round Pass");
            assertThat(step.rounds()).isEqualTo(2);
            assertThat(step.table())
                    .contains("first=-", "second=-", "third=-", "fields that play no part: isLonely")
                    .doesNotContain("isLonely=");
            assertThat(step.advice()).contains(".after(Chain.Pass.class)");
        });
        assertThat(ofLastRound).isEmpty();
        assertThat(named).containsExactly("\"third\" after round Pass");
    }

    @Test
    void a_state_that_breaks_a_property_has_all_its_fields() {
        verifier.verify(Protocol.of(Chain::new, spec -> spec.property("third", g -> g.forAll(p -> p.third >= 0))));

        assertThat(steps)
                .singleElement()
                .satisfies(step -> assertThat(step.table()).contains("first=").doesNotContain("play no part"));
    }

    /** Throws in every step that would break its invariant. */
    static final class Asserting extends DecidingProcess<Integer, Integer> {
        int source;
        int copy;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Copy());
        }

        final class Copy extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                copy = source;
                source = source == 0 ? 0 : in.max();
            }
        }
    }

    @Test
    void a_counterexample_on_which_the_code_throws_gives_way_to_the_step_that_throws() {
        verifier.verify(Protocol.of(Asserting::new, spec -> spec.invariant("copy", g -> g.forAll(p -> p.copy == 0))));

        assertThat(steps)
                .singleElement()
                .satisfies(step -> assertThat(step.goal()).contains("\" in round Copy (StatedInvariantsTest.java"));
    }

    @Test
    void a_phase_that_resists_shows_a_step_of_its_last_round_and_says_that_it_holds_for_three_processes() {
        Report report = verifier.verify(Protocol.of(Chain::new, spec -> {
            spec.invariant("first", g -> g.forAll(p -> p.first <= g.n() && p.first < Integer.MAX_VALUE));
            // only a group that nobody searches has a counterexample
            spec.invariant("third", g -> g.forAll(p -> p.third <= g.n()) && g.count(p -> p.third > 0) < 200)
                    .after(Chain.Pass.class);
        }));

        assertThat(steps).singleElement().satisfies(step -> {
            assertThat(step.rounds()).isEqualTo(1);
            assertThat(step.advice()).contains("no short proof", ".after(Chain.Take.class)");
        });
        assertThat(ofLastRound).containsExactly("\"third\" after round Pass");
        assertThat(Reports.of(List.of(report)).text())
                .contains("no counterexample to induction with few values up to n=3");
    }

    @Test
    void a_goal_that_resists_is_named_before_a_later_goal_has_its_step() {
        // only a group that nobody searches has a counterexample
        verifier.verify(third(spec -> spec.invariant("few", g -> g.count(p -> p.first > 0) < 200)));

        assertThat(named)
                .containsExactly(
                        "short proof: \"few\" after round Take",
                        "\"few\" after round Take",
                        "\"third\" after round Pass");
        assertThat(steps).map(ShownStep::goal).containsExactly("\"third\" after round Pass");
    }

    @Test
    void the_verdicts_are_told_before_they_have_advice() {
        Report report = verifier.verify(third(spec -> {}));

        assertThat(admitted).isNotEmpty().allMatch(claim -> claim.diagnosis().isEmpty());
        assertThat(claim(report, "third").diagnosis()).isPresent();
    }

    @Test
    void one_more_invariant_keeps_the_proofs_of_the_others() {
        verifier.verify(third(spec -> first(spec, 0)));

        Report report = verifier.verify(third(spec -> {
            first(spec, 0);
            spec.invariant("lonely", g -> g.forAll(p -> !p.isLonely || p.first == 0));
        }));

        assertThat(report.exitCode()).isZero();
        assertThat(claim(report, "third").obligations()).allMatch(Report.ObligationReport::cached);
        assertThat(claim(report, "lonely").obligations()).noneMatch(Report.ObligationReport::cached);
    }

    @Test
    void no_proof_is_kept_once_its_premise_is_weakened_or_gone_even_if_small_groups_show_nothing() {
        Specification<Chain> inSmallGroups =
                spec -> spec.invariant("first", g -> g.count(p -> p.first < 0) == 0 || g.n() > 200);
        for (Specification<Chain> weaker :
                List.<Specification<Chain>>of(inSmallGroups, spec -> first(spec, -1), spec -> {})) {
            assertThat(verifier.verify(third(spec -> first(spec, 0))).exitCode())
                    .isZero();

            assertThat(claim(verifier.verify(third(weaker)), "third").verdict())
                    .isInstanceOfAny(Verdict.Unknown.class, Verdict.NotInductive.class);
        }
    }

    @Test
    void a_claim_alone_is_proved_only_given_the_others_also_if_the_cache_has_their_proofs() {
        Protocol<Chain> protocol = third(spec -> first(spec, 0));
        for (int run = 0; run < 2; run++) {
            Report report = verifier.assumingOthers().verify(protocol, Set.of("third"));

            assertThat(report.claims())
                    .extracting(Report.ClaimReport::verdict)
                    .containsExactly(new Verdict.Given(List.of("first"), false));
            assertThat(report.exitCode()).isEqualTo(2);
            assertThat(verifier.verify(protocol).exitCode()).isZero();
        }
    }

    @Test
    void a_claim_alone_is_refuted_in_a_large_group() {
        Report report = new Verifier(Options.usual().validating(10), Progress.none(), Reader.create())
                .assumingOthers()
                .verify(third(spec -> spec.invariant("few", g -> g.forAll(p -> p.first < 9))), Set.of("few"));

        assertThat(claim(report, "few").verdict()).isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    void a_claim_alone_has_its_counterexample() {
        Report report = verifier.assumingOthers().verify(third(spec -> first(spec, -1)), Set.of("third"));

        assertThat(claim(report, "third").verdict()).isInstanceOf(Verdict.NotInductive.class);
    }

    @Test
    void a_claim_alone_is_not_proved_given_one_that_a_short_run_breaks() {
        Report report = verifier.assumingOthers().verify(third(spec -> first(spec, 1)), Set.of("third"));

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(ProofGate.saysProved(claim(report, "third").verdict())).isFalse();
    }
}
