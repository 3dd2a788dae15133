package dev.earshot.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.earshot.cli.Repository;
import dev.earshot.cli.corpus.CorpusSources;
import dev.earshot.cli.corpus.CorpusSources.Input;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.protocols.Catalog;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.evidence.Evidence;
import dev.earshot.verifier.evidence.RunBounds;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.setup.ProofArchive;
import dev.earshot.verifier.tla.Check;
import dev.earshot.verifier.tla.TlaExport;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares exported modules with the code, by TLC. The inputs are the scheduled ones of the corpus, which has the catalogue.
 * {@code -Dtlc.inputs=logs,BenOr,/some/Vote.java} names others, and {@code -Dtlc.states=300000} makes the searches longer.
 */
@Tag("slow")
@Tag("tlc")
@EnabledIfEnvironmentVariable(named = Tlc.VARIABLE, matches = ".+")
class TlcTest {
    /** The most states of a count. */
    static final int STATES = 1_000;

    /** The most states of a search that is not led along a run. */
    private static final int SEARCHED = Integer.getInteger("tlc.states", 3_000);

    @TempDir
    static Path folder;

    private static Tlc tlc;

    @BeforeAll
    static void load() throws IOException {
        tlc = new Tlc(folder);
    }

    static List<Input> inputs() throws IOException {
        String named = System.getProperty("tlc.inputs", "");
        if (named.isEmpty()) {
            return CorpusSources.scheduled();
        }
        List<Input> inputs = new ArrayList<>();
        for (String name : named.split(",", -1)) {
            inputs.addAll(name.endsWith(".java") ? List.of(inFile(Path.of(name))) : CorpusSources.named(name));
        }
        return inputs;
    }

    private static Input inFile(Path file) throws IOException {
        Matcher declared = Pattern.compile("(?m)^package +([\\w.]+) *;").matcher(Files.readString(file));
        String name = file.getFileName().toString().replace(".java", "");
        return new Input(
                name, (declared.find() ? declared.group(1) + "." : "") + name, List.of(file), List.of(), false);
    }

    private static Protocol<?> loaded(Input input) throws IOException, ClassNotFoundException {
        Class<?> type;
        if (input.files().isEmpty()) {
            type = Catalog.find(input.protocol()).orElseThrow().type();
        } else {
            Path classes = Files.createTempDirectory(folder, "classes");
            Stream<String> options =
                    Stream.of("-g", "-proc:none", "-nowarn", "-encoding", "UTF-8", "-d", classes.toString());
            String[] arguments = Stream.concat(
                            options, input.files().stream().distinct().map(Path::toString))
                    .toArray(String[]::new);
            assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                    .isZero();
            type = new URLClassLoader(new URL[] {classes.toUri().toURL()}, TlcTest.class.getClassLoader())
                    .loadClass(input.protocol());
        }
        return Protocols.make(type, new ParameterOption(input.parameters()).forSomeGroup(type));
    }

    private static ExportedAlgorithm exported(Input input) throws IOException, ClassNotFoundException {
        Optional<ExportedAlgorithm> algorithm = ExportedAlgorithm.of(loaded(input));
        assumeTrue(algorithm.isPresent(), input + ": the verifier cannot read it");
        TlaExport export = algorithm.get().export();
        export.omissions().forEach(it -> System.out.println(input + ": not exported: " + it));
        assumeTrue(!export.files().isEmpty(), input + " is not exported");
        return algorithm.get();
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void every_module_parses(Input input) throws Exception {
        TlaExport export = exported(input).export();

        String last = export.checks().get(export.checks().size() - 1).module();
        assertThat(tlc.errors(export.files(), last)).as(input.name()).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void the_code_and_the_module_have_as_many_states(Input input) throws Exception {
        ExportedAlgorithm algorithm = exported(input);
        // TLC lists 27^3 collections of altered heard-of sets in each state, if the assumption couples them
        Optional<ExportedAlgorithm.Count> explored =
                algorithm.explored(algorithm.listsAllLies() ? 30 : Math.min(STATES, SEARCHED));
        assumeTrue(explored.isPresent(), input + ": the explorer does not finish a round");

        boolean isProved = input.files().isEmpty();
        assertThat(algorithm.counted(tlc, explored.get().rounds(), isProved))
                .as(input.name())
                .isEqualTo(explored.get());
    }

    @ParameterizedTest
    @MethodSource("inputs")
    void random_runs_of_the_code_are_behaviours_of_the_module(Input input) throws Exception {
        ExportedAlgorithm algorithm = exported(input);
        List<Trace> runs = algorithm.randomRuns();
        assumeTrue(!runs.isEmpty(), input + ": no run can be sampled");

        assertThat(algorithm.missing(tlc, runs))
                .as(input.name())
                .map(Trace::table)
                .isEmpty();
    }

    /** A file that is named is verified whatever its verdict. */
    static Stream<Input> verified() throws IOException {
        return inputs().stream()
                .filter(it -> it.isRefuted() || it.files().isEmpty() || System.getProperty("tlc.inputs") != null);
    }

    @ParameterizedTest
    @MethodSource("verified")
    void tlc_and_cvc5_report_what_the_evidence_says(Input input) throws Exception {
        Protocol<?> protocol = loaded(input);
        ProofArchive archive = new ProofArchive();
        Report report =
                new Verifier().inferring(true).deriving().archiving(archive).verify(protocol);
        Evidence evidence = Evidence.of(protocol, Reader.create(), report, archive);

        evidence.tla().omissions().forEach(it -> System.out.println(input + ": not exported: " + it));
        for (Check check : evidence.tla().checks()) {
            if (check.bounds().n() <= 3 && !listsAllLies(protocol, evidence.tla(), check)) {
                Tlc.Output output = searched(evidence.tla(), check);
                boolean isLed = check.expectation() != Check.Expectation.NO_ERROR
                        && output.hasNoError()
                        && output.states() >= SEARCHED;
                if (isLed) {
                    RoundSystem system = archive.system(report).orElseThrow();
                    output = searched(evidence.tla(), check, along(system, runOf(protocol, report, check)));
                }
                // a claim that is neither proved nor refuted may be false
                boolean mayFail = check.expectation() != Check.Expectation.NO_ERROR || report.exitCode() != 0;
                boolean mayPass = check.expectation() == Check.Expectation.NO_ERROR;
                assertThat((mayFail && output.hasViolation()) || (mayPass && output.hasNoError()))
                        .as(check + "\n" + output.text())
                        .isTrue();
                System.out.println(input + ": " + check.configuration() + " expects " + check.expectation() + ", TLC: "
                        + (output.hasViolation() ? "a violation" : "no error in " + output.states() + " states")
                        + (isLed ? ", led along the run" : ""));
            }
        }
        if (evidence.scripts() > 0) {
            Path place = Files.createDirectory(
                            Files.createTempDirectory(folder, "evidence").resolve("smt"))
                    .getParent();
            for (String path : evidence.files().keySet().stream()
                    .filter(it -> it.startsWith("smt/"))
                    .toList()) {
                Files.writeString(place.resolve(path), evidence.files().get(path));
            }
            assertThat(ScriptCheck.run(place, "cvc5")).isEqualTo(ScriptCheck.confirming(evidence.scripts()));
        }
    }

    /** One state then takes seconds. */
    private static boolean listsAllLies(Protocol<?> protocol, TlaExport export, Check check) {
        return protocol.isAltered()
                && check.expectation() == Check.Expectation.NO_ERROR
                && export.files().get(protocol.name() + ".tla").contains("Together(");
    }

    /** The run from which the check has its bounds. */
    private static Trace runOf(Protocol<?> protocol, Report report, Check check) {
        return report.claims().stream()
                .filter(it -> check.claim().map(it.name()::equals).orElse(it.verdict() instanceof Verdict.Refuted))
                .map(it -> it.verdict() instanceof Verdict.Refuted refuted
                        ? refuted.trace()
                        : ((Verdict.Witnessed) it.verdict()).trace())
                .filter(it -> RunBounds.of(protocol, it.schedule()).equals(check.bounds()))
                .findFirst()
                .orElseThrow();
    }

    /** Allows only the states of the run. A violation that TLC finds among them, its whole search finds too, much later. */
    private static String along(RoundSystem system, Trace run) {
        return IntStream.range(0, run.states().size())
                .mapToObj(round -> "state = " + TlaValues.state(system, run, round))
                .collect(Collectors.joining("\n  \\/ "));
    }

    private static Tlc.Output searched(TlaExport export, Check check) throws IOException, ReflectiveOperationException {
        return searched(export, check, "TLCGet(\"distinct\") < " + SEARCHED);
    }

    private static Tlc.Output searched(TlaExport export, Check check, String constraint)
            throws IOException, ReflectiveOperationException {
        Map<String, String> files = new HashMap<>(export.files());
        files.put(
                "Test.tla",
                "---- MODULE Test ----\nEXTENDS " + check.module() + ", Sequences\nTestCap == " + constraint
                        + "\n====\n");
        files.put("Test.cfg", files.get(check.configuration() + ".cfg") + "CONSTRAINT TestCap\n");
        return tlc.check(files, "Test", "Test");
    }

    @Test
    void the_golden_modules_have_the_counts_that_are_recorded() throws Exception {
        List<String> lines = new ArrayList<>();
        for (String name : GoldenModulesTest.names().toList()) {
            ExportedAlgorithm algorithm = GoldenModulesTest.exported(name);
            lines.add(GoldenModulesTest.line(
                    name,
                    algorithm,
                    algorithm.counted(
                            tlc, algorithm.explored(STATES).orElseThrow().rounds(), true)));
        }

        if (Boolean.getBoolean("golden.update")) {
            Files.write(GoldenModulesTest.COUNTS, lines);
        }
        assertThat(Files.readAllLines(GoldenModulesTest.COUNTS)).isEqualTo(lines);
    }

    @Test
    void the_parser_catches_a_name_that_hides_another() throws Exception {
        Map<String, String> files = new HashMap<>(
                GoldenModulesTest.exported("OneThirdRule").export().files());
        files.compute("OneThirdRule.tla", (name, text) -> text.replace("rcvd", "Min"));

        assertThat(tlc.errors(files, "OneThirdRule")).contains("Min");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "OneThirdRule; > 2 * N; >= 2 * N",
                "LastVoting; THEN Proc ELSE {coord}; THEN {coord} ELSE {coord}",
                "FloodSet; alive' = alive \\cap step.kernel; alive' = alive",
                "PhaseKing; Messages \\ {Sent(q)}; {Sent(q)}"
            })
    void a_count_catches_a_planted_fault(String name, String right, String wrong) throws Exception {
        ExportedAlgorithm algorithm = GoldenModulesTest.exported(name);
        ExportedAlgorithm.Count explored = algorithm.explored(STATES).orElseThrow();

        assertThat(algorithm.withFault(right, wrong).counted(tlc, explored.rounds(), false))
                .isNotEqualTo(explored);
    }

    @Test
    void only_the_runs_catch_a_wrong_tie_break() throws Exception {
        ExportedAlgorithm algorithm = GoldenModulesTest.exported("OneThirdRule");
        ExportedAlgorithm faulty = algorithm.withFault("Min(Best({Key(q)", "Max(Best({Key(q)");
        ExportedAlgorithm.Count explored = algorithm.explored(STATES).orElseThrow();

        assertThat(faulty.counted(tlc, explored.rounds(), true)).isEqualTo(explored);
        assertThat(faulty.missing(tlc, algorithm.randomRuns())).isNotEmpty();
    }

    @Test
    void only_a_refuted_input_catches_a_bound_that_hides_its_run() throws Exception {
        Protocol<?> protocol = loaded(inFile(Repository.root().resolve("docs/examples/tutorial/MajorityVote.java")));
        ProofArchive archive = new ProofArchive();
        Report report = new Verifier(Options.usual().quickly(), Progress.none(), Reader.create())
                .archiving(archive)
                .verify(protocol);
        TlaExport export =
                Evidence.of(protocol, Reader.create(), report, archive).tla();
        Map<String, String> faulty = new HashMap<>(export.files());
        faulty.compute(protocol.name() + ".cfg", (name, text) -> text.replaceFirst("N = \\d+", "N = 1"));
        Check all = export.checks().get(0);

        assertThat(searched(export, all)).matches(Tlc.Output::hasViolation);
        assertThat(searched(new TlaExport(faulty, export.checks(), List.of()), all))
                .matches(Tlc.Output::hasNoError);
    }
}
