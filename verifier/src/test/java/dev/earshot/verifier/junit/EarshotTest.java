package dev.earshot.verifier.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.itf.ItfFile;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.report.Replays;
import dev.earshot.verifier.report.Samples;
import dev.earshot.verifier.report.diagram.RunTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

class EarshotTest {
    private static final ProtocolVerifier RIGHT = protocol -> Samples.holding();
    private static final ProtocolVerifier BROKEN = protocol -> Samples.failing();

    @TempDir
    Path folder;

    /** What became of each test: its name, and whether it passed. */
    private static List<String> outcomes(Stream<DynamicTest> tests) {
        List<String> outcomes = new ArrayList<>();
        tests.forEach(test -> {
            try {
                test.getExecutable().execute();
                outcomes.add("passed  " + test.getDisplayName());
            } catch (TestAbortedException e) {
                outcomes.add("skipped  " + test.getDisplayName());
            } catch (Throwable e) {
                assertThat(e).isInstanceOf(AssertionError.class);
                outcomes.add("failed  " + test.getDisplayName());
            }
        });
        return outcomes;
    }

    // region factory
    @TestFactory
    Stream<DynamicTest> a_protocol_that_holds_gives_tests_that_pass() {
        return Earshot.obligations(Decree.class);
    }

    @TestFactory
    Stream<DynamicTest> a_negative_test_names_what_must_fail() {
        return Earshot.obligations(
                () -> new Decree(true),
                Expectation.refuted("decisions are as decreed"),
                Expectation.refuted("agreement"));
    }
    // endregion

    @Test
    void a_test_prints_the_notes_on_what_its_verdicts_rest_on() {
        Report report = Samples.report("Decree", List.of(), Samples.holding().claims(), List.of("n = 1 is excluded"));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream usual = System.err;

        System.setErr(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            Earshot.verify(protocol -> report, Decree.class);
        } finally {
            System.setErr(usual);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8).lines()).contains("note: Decree: n = 1 is excluded");
    }

    @Tag("medium")
    @Test
    void a_protocol_is_proved_and_a_broken_copy_refuted_without_more_words() {
        // region assertion
        Earshot.verify(Decree.class).assertProved();
        // endregion
        Earshot.verify(() -> new Decree(true)).assertRefuted("agreement");
    }

    @TestFactory
    Stream<DynamicTest> every_kind_of_failure_can_be_expected() {
        return Earshot.obligations(
                BROKEN,
                () -> new ToyOneThirdRule<Integer>(3, 3),
                Expectation.notInductive("a decision has two thirds behind it"),
                Expectation.refuted("agreement"),
                Expectation.unknown("validity"),
                Expectation.vacuous("all decide"));
    }

    @Test
    void there_is_a_test_for_every_claim_and_every_obligation() {
        assertThat(outcomes(Earshot.obligations(BROKEN, ToyOneThirdRule.class, Expectation.refuted("agreement"))))
                .containsExactly(
                        "failed  HalfRule.all decide",
                        "failed  HalfRule.a decision has two thirds behind it",
                        "failed  HalfRule.validity",
                        "passed  HalfRule.agreement: REFUTED by an execution",
                        "passed  HalfRule.a decision has two thirds behind it: holds initially",
                        "skipped  HalfRule.a decision has two thirds behind it: Vote keeps it",
                        "skipped  HalfRule.validity: Vote keeps it",
                        "passed  HalfRule.irrevocability",
                        "passed  HalfRule.irrevocability: Vote keeps decisions");
    }

    @Test
    void a_mutant_that_is_proved_fails() {
        assertThat(outcomes(Earshot.obligations(RIGHT, ToyOneThirdRule.class, Expectation.refuted("agreement"))))
                .contains(
                        "failed  ToyOneThirdRule.agreement: REFUTED by an execution",
                        "passed  ToyOneThirdRule.irrevocability");
    }

    @Test
    void code_that_cannot_be_read_and_nothing_claimed_fail() {
        assertThat(outcomes(Verification.of(Samples.refused()).tests()))
                .containsExactly("failed  RootRule can be verified");
        assertThat(outcomes(Verification.of(Samples.claimless()).tests()))
                .containsExactly("failed  Silent can be verified");
    }

    @Test
    void the_test_of_an_obligation_that_runs_alone_says_why_that_one_is_not_met_and_nothing_of_others() {
        Report report = Samples.failing();
        int looked = 0;
        for (int i = 0; i < Verification.of(report).tests().count(); i++) {
            DynamicTest test = Verification.of(report).tests().toList().get(i);
            Throwable failure = catchThrowable(test.getExecutable()::execute);
            if (failure != null && test.getDisplayName().contains(": ")) {
                assertThat(failure)
                        .isInstanceOf(AssertionError.class)
                        .hasMessageContaining("  " + test.getDisplayName() + "   ");
                looked++;
            }
        }
        assertThat(looked).isEqualTo(3);
    }

    /** Surefire leaves out the names of tests whose source is a class. */
    @Test
    void each_test_leads_to_its_line_in_a_file() {
        List<URI> sources = Stream.of(
                        Earshot.obligations(RIGHT, ToyOneThirdRule.class),
                        Verification.of(Samples.refused()).tests(),
                        Verification.of(Samples.claimless()).tests())
                .flatMap(tests -> tests)
                .map(test -> test.getTestSourceUri().orElseThrow())
                .toList();

        assertThat(sources)
                .contains(URI.create("classpath:/dev/earshot/specs/toy/ToyOneThirdRule.java?line=76"))
                .allSatisfy(source -> assertThat(source.getScheme()).isNotIn("class", "method"));
    }

    @Test
    void a_line_of_the_projects_own_sources_is_one_that_ides_open() {
        Path source = Path.of("src/test/java/dev/earshot/verifier/junit/Decree.java");

        assertThat(SourceLine.of(new Place(Decree.class.getName(), "Decree.java", 12)))
                .isEqualTo(URI.create("file:" + source.toAbsolutePath() + "?line=12"));
    }

    @Tag("medium")
    @Test
    void a_failed_test_names_the_file_of_the_run_that_it_shows() throws IOException {
        Protocol<Decree> protocol = Protocol.of(() -> new Decree(true));
        Report report = new Verifier().verify(protocol);
        Replays files = TraceFiles.ofMaker(protocol).in(folder);

        String shown = catchThrowable(() -> Verification.of(report, files).assertProved("agreement"))
                .getMessage();

        Path file = only(folder);
        assertThat(shown)
                .endsWith("  replay:  Trace.execute(protocol, ItfFile.read(Path.of(\"" + file
                        + "\")).decode(protocol).schedule())\n");
        Trace again =
                Trace.execute(protocol, ItfFile.read(file).decode(protocol).schedule());
        assertThat(shown).contains(RunTable.of(again));
    }

    @Test
    void a_protocol_that_its_class_makes_is_replayed_by_the_command_line() throws Exception {
        Protocol<?> protocol = Protocol.of(Decree.class, Map.of());

        String command = TraceFiles.ofClass(protocol)
                .in(folder)
                .command(Samples.disagreement())
                .orElseThrow();

        assertThat(command)
                .isEqualTo(Path.of("").toAbsolutePath().resolveSibling("earshot") + " replay " + only(folder)
                        + " --classpath "
                        + Path.of(Decree.class
                                .getProtectionDomain()
                                .getCodeSource()
                                .getLocation()
                                .toURI()));
    }

    @Test
    void a_run_that_cannot_be_written_is_shown_all_the_same() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");

        assertThat(TraceFiles.ofClass(Protocol.of(Decree.class, Map.of()))
                        .in(file)
                        .command(Samples.disagreement())
                        .orElseThrow())
                .startsWith("not possible, since the run cannot be written to " + file);
    }

    private static Path only(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.reduce((a, b) -> {
                        throw new AssertionError("two files: " + a + ", " + b);
                    })
                    .orElseThrow();
        }
    }

    @Test
    void expectations_name_claims_once() {
        assertThatThrownBy(() -> Earshot.obligations(RIGHT, ToyOneThirdRule.class, Expectation.refuted("unity")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("ToyOneThirdRule has no claim \"unity\"; its claims are ");
        assertThatThrownBy(() -> Earshot.obligations(
                        RIGHT,
                        ToyOneThirdRule.class,
                        Expectation.refuted("agreement"),
                        Expectation.unknown("agreement")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("two outcomes are expected of \"agreement\": REFUTED by an execution, and UNKNOWN");
    }

    @Test
    void the_verifier_is_given_the_loaded_protocol() {
        List<String> verified = new ArrayList<>();
        ProtocolVerifier watching = protocol -> {
            verified.add(protocol.name());
            return Samples.holding();
        };

        Earshot.verify(watching, ToyOneThirdRule.class).assertProved();

        assertThat(verified).containsExactly("ToyOneThirdRule");
        assertThatThrownBy(() -> Earshot.verify(watching, String.class)).isInstanceOf(ProtocolException.class);
    }
}
