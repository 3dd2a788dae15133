package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.VerificationBackend;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.inference.drafts.QueuedValues;
import dev.earshot.verifier.report.Replays;
import dev.earshot.verifier.report.ReportStyle;
import dev.earshot.verifier.report.TerminalReport;
import dev.earshot.verifier.session.VerificationScheduler;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("medium")
class FirstAnswerTest {
    private static final Protocol<?> OPEN = Protocol.of(QueuedValues.class, Map.of());

    /** A verification whose meter starts so far from the first answer. */
    private static final class Verification implements Progress {
        final List<String> events = new CopyOnWriteArrayList<>();
        final List<Report> firstReports = new CopyOnWriteArrayList<>();
        final List<Supplier<Optional<Report>>> offered = new CopyOnWriteArrayList<>();
        final List<Report> afterInference = new CopyOnWriteArrayList<>();
        final Report last;
        final long effort;

        /** The effort until inference begins, and until it fails. */
        volatile long untilInference;

        volatile long untilFailure;

        private final VerificationScheduler scheduler = new VerificationScheduler(1, (done, total, task) -> {});
        private final long before;

        Verification(Protocol<?> protocol, long left) {
            before = FirstAnswer.EFFORT - left;
            VerificationBackend.Setup setup = new VerificationBackend.Setup(
                    ToyBudget.options(),
                    this,
                    Reader.create(),
                    ProofStore.none(),
                    Optional.empty(),
                    VerificationBackend.InferenceMode.PROVE,
                    Optional.empty());
            try (scheduler) {
                scheduler.meter().spend(before);
                last = new PipelineBackend().verify(protocol, Set.of(), setup, scheduler);
                effort = spent();
            }
        }

        private long spent() {
            return scheduler.meter().spent() - before;
        }

        @Override
        public void at(int done, int total, String task) {}

        @Override
        public void inferring() {
            untilInference = spent();
            events.add("inference");
        }

        @Override
        public void searched() {
            offered.forEach(report -> afterInference.add(report.get().orElseThrow()));
        }

        @Override
        public void stillOpen(String goal, Optional<Trace> step, String advice) {
            events.add("open: " + goal + (step.isPresent() ? ", with a step; " : "; ") + advice);
        }

        @Override
        public void gaveUp(String goal, Optional<Trace> step, String advice) {
            untilFailure = spent();
            events.add("failed");
        }

        @Override
        public void reportedFirst(Supplier<Optional<Report>> report) {
            events.add("first report");
            firstReports.add(report.get().orElseThrow());
            offered.add(report);
        }

        @Override
        public void reportedSoFar(Report report) {
            events.add("checked report");
        }
    }

    private static Stream<Verdict> verdicts(Report report) {
        return report.claims().stream()
                .flatMap(claim -> Stream.concat(
                        Stream.of(claim.verdict()),
                        claim.obligations().stream().map(Report.ObligationReport::verdict)));
    }

    private static List<String> outcome(Report report) {
        return Stream.concat(verdicts(report).map(Verdict::strength), report.notes().stream())
                .toList();
    }

    @Test
    void an_inference_that_fails_within_the_effort_is_followed_by_a_report_that_proves_nothing_before_its_checks() {
        Verification told = new Verification(OPEN, FirstAnswer.EFFORT);

        assertThat(told.events).containsExactly("inference", "failed", "first report", "checked report");
        assertThat(verdicts(told.last)).anyMatch(Verdict.Proved.class::isInstance);
        assertThat(verdicts(told.firstReports.get(0)))
                .anyMatch(Verdict.NotInductive.class::isInstance)
                .anyMatch(it -> it instanceof Verdict.Unknown open && open.why().contains("not cross-checked yet"))
                .allMatch(it -> it instanceof Verdict.NotInductive || it instanceof Verdict.Unknown);
    }

    @Test
    void the_answer_comes_in_whichever_stage_spends_the_effort_and_changes_no_result() {
        Verification patient = new Verification(OPEN, FirstAnswer.EFFORT);

        Verification atOnce = new Verification(OPEN, 0);
        Verification inInference = new Verification(OPEN, (patient.untilInference + patient.untilFailure) / 2);

        assertThat(atOnce.events.get(0)).startsWith("open: ");
        assertThat(atOnce.events.subList(1, 3)).containsExactly("first report", "inference");
        assertThat(inInference.events)
                .containsExactly(
                        "inference",
                        "open: Serve keeps: validity, with a step; inference has found no invariants for the open goal"
                                + " so far, and it has no lemmas about the contents of pending; if the proof depends on"
                                + " that state, all invariants about it must be stated",
                        "first report",
                        "failed",
                        "first report",
                        "checked report");
        for (Verification early : List.of(atOnce, inInference)) {
            assertThat(verdicts(early.firstReports.get(0))).noneMatch(Verdict::isGood);
            assertThat(outcome(early.last)).isEqualTo(outcome(patient.last));
        }
    }

    @Test
    void a_goal_that_is_open_at_first_is_still_proved() {
        Verification told = new Verification(Protocol.of(Fuse::new), 0);

        assertThat(told.firstReports).singleElement().matches(it -> it.exitCode() != 0);
        assertThat(told.last.exitCode()).isZero();
    }

    private static String printed(Report report) {
        return new TerminalReport(ReportStyle.SHORT, Replays.none()).of(report, Optional.empty());
    }

    @Test
    void a_first_report_says_how_the_obligations_stand_when_it_is_asked_for() {
        Verification told = new Verification(Protocol.of(Fuse::new), 0);

        assertThat(printed(told.firstReports.get(0)))
                .contains("never fired", "see docs/invariants.md")
                .doesNotContain("wait");
        assertThat(verdicts(told.afterInference.get(0)))
                .isNotEmpty()
                .allMatch(it -> it instanceof Verdict.Unknown open && open.why().contains("not cross-checked yet"));
    }

    @Test
    void a_first_report_calls_no_obligation_open_that_has_a_proof() {
        Report report = new Verification(Protocol.of(Fuse::new), 0).afterInference.get(0);
        Report.ClaimReport claim = report.claims().get(0);
        Report ofOneClaim = new Report(
                report.protocol(),
                report.className(),
                report.rounds(),
                report.relations(),
                report.refusals(),
                List.of(claim),
                report.notes(),
                report.validation(),
                report.explored(),
                report.stoppedByClock(),
                report.environment(),
                report.secondOpinion(),
                report.time());

        assertThat(printed(ofOneClaim)).contains("not cross-checked yet").doesNotContain("open: ");
    }

    @Test
    void a_proof_within_the_effort_has_no_first_answer() {
        Verification told = new Verification(Protocol.of(Fuse::new), FirstAnswer.EFFORT);

        assertThat(told.effort).isBetween(1L, FirstAnswer.EFFORT / 10);
        assertThat(told.events).containsExactly("inference");
    }

    @Test
    void a_run_against_a_claim_is_the_answer() {
        Verification told = new Verification(
                Protocol.of(Fuse::new, spec -> spec.property("young", g -> g.forAll(p -> p.age < 1))), 0);

        assertThat(verdicts(told.last)).anyMatch(Verdict.Refuted.class::isInstance);
        assertThat(told.events).isEmpty();
    }
}
