package dev.earshot.cli.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an interruption prints, at the last moment before the report. */
@Tag("slow")
class DecidedTest {
    @TempDir
    Path caches;

    private String interrupted(Specification<OneThirdRule<Integer>> claims) {
        return interrupted(claims, UnaryOperator.identity());
    }

    private String interrupted(Specification<OneThirdRule<Integer>> claims, UnaryOperator<Verifier> setup) {
        return interrupted(claims, setup, decided -> {});
    }

    private String interrupted(
            Specification<OneThirdRule<Integer>> claims, UnaryOperator<Verifier> setup, Consumer<Decided> meanwhile) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(bytes, true, UTF_8);
        Console console = new Console(Path.of(""), caches, err, err, false, false, false, () -> 0, new Folders());
        Protocol<OneThirdRule<Integer>> protocol = Protocol.of(OneThirdRule::new, claims);
        try (Decided decided = new Decided(console, null)) {
            try (VerifyProgress progress = new VerifyProgress(console, protocol, decided)) {
                setup.apply(new Verifier(Options.usual().validating(10), progress, Reader.create()))
                        .verify(protocol);
            }
            meanwhile.accept(decided);
            bytes.reset();
            decided.tell();
        }
        return bytes.toString(UTF_8);
    }

    @Test
    void the_refuting_run_is_printed() {
        assertThat(interrupted(spec -> spec.property("claimed", g -> g.none(p -> p.decided()))))
                .contains("REFUTED  OneThirdRule.claimed\n", "1 Vote", "decides");
    }

    private static void twoFalseClaims(Spec<OneThirdRule<Integer>> spec) {
        spec.invariant("assumed", g -> g.none(p -> p.decided()));
        spec.property("claimed", g -> g.none(p -> p.decided()));
    }

    @Test
    void every_refuted_claim_is_named() {
        assertThat(interrupted(DecidedTest::twoFalseClaims))
                .contains("REFUTED  OneThirdRule.assumed\n", "REFUTED  OneThirdRule.claimed\n")
                .containsOnlyOnce("1 Vote");
    }

    @Test
    void a_run_on_stdout_does_not_hide_that_against_another_claim() {
        assertThat(interrupted(DecidedTest::twoFalseClaims, UnaryOperator.identity(), it -> it.printed("assumed")))
                .contains("REFUTED  OneThirdRule.claimed\n", "1 Vote")
                .startsWith("interrupted: OneThirdRule has no verdict besides the refutation of \"assumed\"; ")
                .doesNotContain("REFUTED  OneThirdRule.assumed");
    }

    @Test
    void the_run_of_an_earlier_seed_stays() {
        Protocol<?> again = Protocol.of(OneThirdRule<Integer>::new);

        assertThat(interrupted(DecidedTest::twoFalseClaims, UnaryOperator.identity(), it -> it.begin(again)))
                .contains("REFUTED  OneThirdRule.claimed\n", "1 Vote");
    }

    @Test
    void earlier_failures_and_later_protocols_are_named() {
        Protocol<?> other = Protocol.of(OneThirdRule<Integer>::new);

        assertThat(interrupted(DecidedTest::twoFalseClaims, UnaryOperator.identity(), it -> {
                    it.nextProtocol("FAILED  Earlier.agreement\n", List.of(other));
                    it.begin(other);
                }))
                .endsWith("FAILED  Earlier.agreement\ninterrupted: OneThirdRule was not verified\n")
                .doesNotContain("REFUTED");
    }

    @Test
    void inference_leaves_its_closed_claims_their_lemmas_and_a_next_step() {
        assertThat(interrupted(
                        spec -> spec.property("claimed", g -> g.round() > 0 || g.none(p -> p.decided())),
                        verifier -> verifier.inferring(true)))
                .contains(
                        "closed, but not cross-checked   OneThirdRule.claimed\n",
                        "inferred so far:\n    spec.invariant(",
                        "verify with --lemmas ",
                        "  next: state the algorithm's main invariant")
                .doesNotContain("NOT INDUCTIVE");
        assertThat(caches.resolve("lemmas")).isNotEmptyDirectory();
    }

    /** What is on stderr when the process is told to end, after a verification without inference and these events. */
    private String interruptedAfter(Consumer<VerifyProgress> events) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(bytes, true, UTF_8);
        Console console = new Console(Path.of(""), caches, err, err, false, false, false, () -> 0, new Folders());
        Protocol<OneThirdRule<Integer>> protocol = Protocol.of(
                OneThirdRule::new, spec -> spec.property("claimed", g -> g.round() > 0 || g.none(p -> p.decided())));
        try (Decided decided = new Decided(console, null);
                VerifyProgress progress = new VerifyProgress(console, protocol, decided)) {
            new Verifier(Options.usual().validating(10), progress, Reader.create()).verify(protocol);
            progress.inferring();
            events.accept(progress);
            bytes.reset();
            decided.tell();
        }
        return bytes.toString(UTF_8);
    }

    @Test
    void inference_without_a_lemma_leaves_a_counterexample_to_induction() {
        assertThat(interruptedAfter(progress -> {}))
                .contains("without inference NOT INDUCTIVE n=1   claimed", "an unreachable state");
    }

    @Test
    void an_inference_that_has_given_up_a_goal_leaves_that_goal() {
        assertThat(interruptedAfter(progress ->
                        progress.gaveUp("\"claimed\" after round Vote", Optional.empty(), Set.of(), "state one")))
                .endsWith("""
                        so far   OneThirdRule: inference has no proof yet; the open goal is "claimed" after round Vote
                          state one
                        """);
    }

    @Test
    void the_step_of_an_open_goal_is_left_to_the_report_or_to_an_interruption() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(bytes, true, UTF_8);
        Console console = new Console(Path.of(""), caches, err, err, false, true, false, () -> 0, new Folders());
        Protocol<OneThirdRule<Integer>> protocol = Protocol.of(OneThirdRule::new, DecidedTest::twoFalseClaims);
        Schedule schedule = new Schedule(
                OneThirdRule.class.getName(),
                Map.of(),
                List.of(7),
                List.of(),
                List.of(),
                List.of(HeardOfSets.complete(1)));

        try (Decided decided = new Decided(console, null);
                VerifyProgress progress =
                        new VerifyProgress(console, protocol, decided, Optional.empty(), Optional.empty(), false)) {
            progress.stillOpen(
                    "\"claimed\" after round Vote",
                    Optional.of(Trace.execute(protocol, schedule, "")),
                    Set.of(),
                    "state one");
            assertThat(bytes.toString(UTF_8))
                    .contains("still looking for a proof of \"claimed\" after round Vote; Ctrl-C shows what is open")
                    .doesNotContain("1 Vote", "state one");

            decided.tell();
        }

        assertThat(bytes.toString(UTF_8)).containsOnlyOnce("1 Vote").endsWith("  state one\n");
    }

    /** What stderr has after these events, and after Ctrl-C. */
    private String said(BiConsumer<VerifyProgress, Trace> events) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(bytes, true, UTF_8);
        Console console = new Console(Path.of(""), caches, err, err, false, true, false, () -> 0, new Folders());
        Protocol<OneThirdRule<Integer>> protocol = Protocol.of(OneThirdRule::new, DecidedTest::twoFalseClaims);
        Schedule schedule = new Schedule(
                OneThirdRule.class.getName(),
                Map.of(),
                List.of(7),
                List.of(),
                List.of(),
                List.of(HeardOfSets.complete(1)));
        try (Decided decided = new Decided(console, null);
                VerifyProgress progress =
                        new VerifyProgress(console, protocol, decided, Optional.empty(), Optional.empty(), false)) {
            events.accept(progress, Trace.execute(protocol, schedule, ""));
            err.println("^C");
            decided.tell();
        }
        return bytes.toString(UTF_8);
    }

    @Test
    void a_step_that_earlier_rounds_may_exclude_is_not_said_to_break_the_goal() {
        assertThat(said((progress, step) ->
                        progress.openInLastRound("\"claimed\" after round Vote", step, Set.of(), "state one")))
                .containsSubsequence(
                        "Ctrl-C shows what is open",
                        "^C",
                        "this step starts in the middle of a phase, and may be impossible",
                        "1 Vote")
                .doesNotContain("breaks it");
    }

    @Test
    void inference_has_failed_only_once_its_second_pass_has() {
        assertThat(said((progress, step) -> {
                    progress.gaveUp("\"claimed\" after round Vote", Optional.of(step), Set.of(), "state one");
                    progress.inferringByRounds();
                    progress.searchingLongRuns();
                }))
                .containsSubsequence("still looking for a proof", "round by round", "inference has failed; searching")
                .containsOnlyOnce("has failed");
    }

    @Test
    void a_second_pass_that_proves_everything_leaves_no_open_goal() {
        String said = said((progress, step) -> {
            progress.gaveUp("\"claimed\" after round Vote", Optional.of(step), Set.of(), "state one");
            progress.inferringByRounds();
            progress.allDecided(List.of());
        });

        assertThat(said).containsOnlyOnce("\"claimed\" after round Vote").doesNotContain("has failed");
    }

    @Test
    void an_open_goal_is_named_once() {
        assertThat(said((progress, step) -> {
                    progress.stillOpen("\"claimed\" after round Vote", Optional.of(step), Set.of(), "state one");
                    progress.gaveUp("\"claimed\" after round Vote", Optional.of(step), Set.of(), "state one");
                }))
                .containsOnlyOnce("still looking for a proof");
    }

    @Test
    void a_further_refutation_gets_a_line_if_the_report_keeps_the_author_waiting() {
        String said = said((progress, step) -> {
            List<String> claims =
                    Protocol.of(OneThirdRule<Integer>::new, DecidedTest::twoFalseClaims).spec().claims().stream()
                            .map(it -> it.name())
                            .toList();
            claims.forEach(claim -> progress.refuted(claim, step));
            for (int beat = 0; beat < 10; beat++) {
                progress.still();
            }
        });

        assertThat(said.lines().takeWhile(line -> !line.equals("^C")))
                .hasSize(2)
                .allMatch(line -> line.startsWith("REFUTED  "));
    }

    @Test
    void the_verdicts_get_a_line_only_if_the_report_keeps_the_author_waiting() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(bytes, true, UTF_8);
        Console console = new Console(Path.of(""), caches, err, err, false, true, false, () -> 0, new Folders());
        Protocol<OneThirdRule<Integer>> protocol =
                Protocol.of(OneThirdRule::new, spec -> spec.property("claimed", g -> g.n() > 0));

        try (Decided decided = new Decided(console, null);
                VerifyProgress progress = new VerifyProgress(console, protocol, decided)) {
            new Verifier(Options.usual().validating(10), progress, Reader.create()).verify(protocol);
            progress.still();
            assertThat(bytes.toString(UTF_8)).doesNotContain("checked");
            for (int beat = 0; beat < 10; beat++) {
                progress.still();
            }
        }

        assertThat(bytes.toString(UTF_8)).containsOnlyOnce("checked  OneThirdRule: all claims hold");
    }

    @Test
    void the_open_goal_fits_the_terminal() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(bytes, true, UTF_8);
        Console console = new Console(Path.of(""), caches, err, err, true, true, false, 50, () -> 0, new Folders());
        Protocol<OneThirdRule<Integer>> protocol = Protocol.of(OneThirdRule::new, DecidedTest::twoFalseClaims);
        Schedule schedule = new Schedule(
                OneThirdRule.class.getName(),
                Map.of(),
                List.of(7, 7, 7, 7),
                List.of(),
                List.of(),
                List.of(HeardOfSets.complete(4)));

        try (Decided decided = new Decided(console, null);
                VerifyProgress progress = new VerifyProgress(console, protocol, decided)) {
            progress.stillOpen(
                    "\"claimed\" after round Vote",
                    Optional.of(Trace.execute(protocol, schedule, "claimed")),
                    Set.of(),
                    "state one");
        }

        assertThat(bytes.toString(UTF_8)).contains("1 Vote");
        assertThat(bytes.toString(UTF_8).lines()).allMatch(line -> line.length() <= 50);
    }

    @Test
    void progress_and_an_interruption_name_the_goal_that_resists_and_the_budget_that_is_left() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(bytes, true, UTF_8);
        AtomicLong nanos = new AtomicLong();
        Console console = new Console(Path.of(""), caches, err, err, true, true, true, nanos::get, new Folders());
        try (Decided decided = new Decided(console, null);
                VerifyProgress progress =
                        new VerifyProgress(console, Protocol.of(OneThirdRule<Integer>::new), decided)) {
            progress.inferring();
            progress.resisting("\"locked\" after round Vote", () -> 40);
            nanos.set(6_000_000_000L);
            progress.still();
            progress.attempting(Optional.of("ts <= phase"));
            nanos.set(12_000_000_000L);
            progress.still();
            progress.attempting(Optional.empty());
            decided.tell();
        }

        assertThat(bytes.toString(UTF_8))
                .contains("6 s, 40 % of the budget left for \"locked\" after round Vote")
                .contains("12 s, a long attempt to prove \"ts <= phase\"")
                .contains("inference stopped with 40 % of the budget left for \"locked\" after round Vote\n");
    }

    @Test
    void the_advice_is_printed() {
        assertThat(interrupted(spec -> spec.property("claimed", g -> g.round() > 0 || g.none(p -> p.decided()))))
                .contains("so far NOT INDUCTIVE n=1   OneThirdRule.claimed")
                .contains("  next: state \"claimed\" with spec.invariant instead of spec.property");
    }
}
