package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import dev.earshot.experiments.report.ComparedRuns;
import dev.earshot.experiments.report.Comparison;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.report.Format;
import dev.earshot.verifier.report.Reports;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class FrozenResultsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The schemas of 0.3.0 and 0.4.0 allow what those of 0.2.0 do. */
    private static final Set<FrozenRelease> WITH_SCHEMAS = EnumSet.of(
            FrozenRelease.FIRST,
            FrozenRelease.SECOND,
            FrozenRelease.THIRD,
            FrozenRelease.SIXTH,
            FrozenRelease.SEVENTH,
            FrozenRelease.EIGHTH,
            FrozenRelease.NINTH,
            FrozenRelease.TENTH,
            FrozenRelease.ELEVENTH);

    @TempDir
    Path folder;

    private CommandResult experiment(String out, int repetitions) {
        // a new study that ranks must name its rules and its warm-up, and a stored one keeps its own
        List<Object> words = new ArrayList<>(List.of(
                "experiment",
                FrozenRelease.SECOND.file("experiment.yaml"),
                "--set=repetitions=" + repetitions,
                "--out",
                out));
        if (!Files.exists(folder.resolve(out))) {
            words.addAll(List.of("--set=rules=default", "--set=warm-up=none"));
        }
        return CommandResult.in(folder, words.toArray());
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(to = "THIRD")
    void an_experiment_folder_compares_with_itself_and_with_a_new_one(FrozenRelease release) {
        experiment("new", 6);

        for (Path second : List.of(release.file("experiment"), folder.resolve("new"))) {
            CommandResult ran = CommandResult.in(folder, "experiment", "compare", release.file("experiment"), second);

            assertThat(ran.out()).contains("RESULT settings=2 regressions=0 only_first=0 only_second=0 ");
            // today's rules give other runs, and six of them cannot tell
            assertThat(ran.exit()).as(ran.out()).isEqualTo(second.endsWith("new") ? 2 : 0);
        }
    }

    @ParameterizedTest
    @EnumSource(to = "THIRD")
    void the_compared_figures_are_those_of_the_stored_summary(FrozenRelease release) throws IOException {
        JsonNode cell =
                JSON.readTree(release.file("experiment/summary.json").toFile()).at("/experiment/cells/1");

        ComparedRuns runs = Comparison.of(release.file("experiment"), release.file("experiment"), Set.of())
                .settings()
                .get(1)
                .first();

        assertThat(runs.median()).isEqualTo(cell.at("/latency_ns/p50/estimate").asDouble());
        assertThat(runs.decided()).isEqualTo(1);
        assertThat(runs.refuted()).isZero();
        assertThat(runs.tailWithin()).as("one instance has no 0.99 quantile").isNaN();
    }

    @Test
    void a_missing_or_repeated_column_is_named() throws IOException {
        Path runs = FrozenRelease.FIRST.copy("experiment", folder).resolve("runs.csv");

        edit(runs, text -> text.replace(",broken\n", ",other\n"));
        CommandResult missing = CommandResult.in(folder, "experiment", "compare", "experiment", "experiment");
        edit(runs, text -> text.replace(",other\n", ",decided\n"));
        CommandResult twice = CommandResult.in(folder, "experiment", "compare", "experiment", "experiment");

        assertThat(missing.err()).endsWith("runs.csv has no column broken; run the study again\n");
        assertThat(twice.err()).endsWith("runs.csv has the column decided twice; run the study again\n");
        assertThat(List.of(missing.exit(), twice.exit())).containsOnly(3);
    }

    @ParameterizedTest
    @EnumSource(to = "THIRD")
    void a_folder_of_another_release_is_not_continued_and_keeps_its_runs(FrozenRelease release) throws IOException {
        Path old = release.copy("experiment", folder);

        CommandResult ran = experiment("experiment", 8);

        assertThat(ran.out()).contains("only the Earshot that made the runs adds to them", " runs=12 ");
        assertThat(ran.exit()).isEqualTo(2);
        assertThat(old.resolve("runs.csv")).hasSameBinaryContentAs(release.file("experiment/runs.csv"));
        assertThat(old.resolve("experiment.txt")).hasSameBinaryContentAs(release.file("experiment/experiment.txt"));
    }

    @Tag("medium")
    @Test
    void a_summary_fits_the_schemas_of_the_releases_apart_from_new_members() throws IOException {
        experiment("new", 100);
        JsonNode summary = JSON.readTree(folder.resolve("new/summary.json").toFile());

        for (FrozenRelease release : WITH_SCHEMAS) {
            assertThat(problems(opened(release.file("experiment.schema.json")), summary))
                    .isEmpty();
        }
    }

    @Tag("medium")
    @Test
    void a_report_and_its_attempts_have_all_that_the_files_and_schemas_of_the_releases_have() throws IOException {
        JsonNode report = JSON.readTree(CommandResult.in(
                        folder,
                        "verify",
                        "tutorial.MajorityVote",
                        "--quick",
                        "--attempts=attempts.tsv",
                        "--cases",
                        20,
                        "--format",
                        "json",
                        "--classpath",
                        FrozenRelease.SECOND.compiled())
                .out());

        assertThat(report.at("/reports/0/validationCases").asInt())
                .isEqualTo(report.at("/reports/0/validation/random").asInt(-1));
        for (FrozenRelease release : WITH_SCHEMAS) {
            JsonNode stored = JSON.readTree(release.file("report.json").toFile());
            assertThat(members(report.at("/reports/0"))).containsAll(members(stored.at("/reports/0")));
            assertThat(problems(opened(release.file("report.schema.json")), report))
                    .isEmpty();
        }
        for (FrozenRelease release : List.of(FrozenRelease.NINTH, FrozenRelease.TENTH, FrozenRelease.ELEVENTH)) {
            assertHasColumnsAndTotal(folder.resolve("attempts.tsv"), release.file("attempts.tsv"));
        }
    }

    /** Any release may try other strategies and searches, with other efforts, so their lines are not compared. */
    private static void assertHasColumnsAndTotal(Path attempts, Path released) throws IOException {
        Map<String, String> expected = lastRow(released);
        expected.remove("effort");

        assertThat(lastRow(attempts)).containsAllEntriesOf(expected);
        assertThat(lastRow(attempts).get("effort")).containsOnlyDigits();
    }

    /** The cells in the last line of a tab-separated file, by the names in its header. */
    private static Map<String, String> lastRow(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        String[] names = lines.get(0).split("\t", -1);
        String[] cells = lines.get(lines.size() - 1).split("\t", -1);
        Map<String, String> row = new TreeMap<>();
        for (int column = 0; column < names.length; column++) {
            row.put(names[column], cells[column]);
        }
        return row;
    }

    @Tag("slow")
    @Test
    void the_report_of_an_open_claim_has_all_the_fields_that_it_had() throws Exception {
        JsonNode stored = JSON.readTree(FrozenRelease.FOURTH.file("report.json").toFile());

        Report open;
        // the command now proves this claim, and a program still gets the advice
        try (URLClassLoader loader = FrozenRelease.loader(FrozenRelease.FOURTH.file("classes.jar"))) {
            open = new Verifier(Options.usual().validating(10), Progress.none(), Reader.create())
                    .verify(Protocol.of(loader.loadClass("library.Levels"), Map.of("f", 1)), Set.of("never fired"));
        }

        assertThat(fields(JSON.readTree(Reports.of(List.of(open))
                        .replayedBy(run -> Optional.of("earshot replay"))
                        .render(Format.JSON))))
                .contains(".reports[].claims[].verdict.diagnosis.paste[] STRING")
                .containsAll(fields(stored));
        assertThat(problems(JSON.readTree(Reports.jsonSchema()), stored)).isEmpty();
    }

    @Tag("slow")
    @Test
    void the_report_of_a_run_that_throws_has_all_the_fields_that_it_had() throws IOException {
        JsonNode stored = JSON.readTree(FrozenRelease.FIFTH.file("report.json").toFile());

        CommandResult ran = CommandResult.in(
                folder,
                "verify",
                "library.Shares",
                "--cases",
                10,
                "--format",
                "json",
                "--classpath",
                FrozenRelease.FIFTH.file("classes.jar"));

        assertThat(ran.exit()).isEqualTo(1);
        assertThat(fields(JSON.readTree(ran.out()))).containsAll(fields(stored));
        assertThat(problems(JSON.readTree(Reports.jsonSchema()), stored)).isEmpty();
    }

    @Tag("slow")
    @Test
    void the_report_with_inferred_invariants_has_all_the_fields_that_it_had() throws IOException {
        JsonNode stored =
                JSON.readTree(FrozenRelease.SIXTH.file("report-inferred.json").toFile());

        CommandResult ran = CommandResult.in(
                folder,
                "verify",
                "library.Inferring$Bare",
                "--cases",
                10,
                "--format",
                "json",
                "--classpath",
                FrozenRelease.SIXTH.file("classes.jar"));

        assertThat(ran.exit()).isZero();
        assertThat(fields(JSON.readTree(ran.out()))).containsAll(fields(stored));
        assertThat(problems(JSON.readTree(Reports.jsonSchema()), stored)).isEmpty();
    }

    @Tag("slow")
    @Test
    void the_report_with_progress_and_a_warning_has_all_the_fields_that_it_had() throws IOException {
        JsonNode stored =
                JSON.readTree(FrozenRelease.SEVENTH.file("report-progress.json").toFile());

        CommandResult ran = CommandResult.in(
                folder,
                "verify",
                "library.Eager",
                "--cases=10",
                "--format=json",
                "--classpath",
                FrozenRelease.SEVENTH.file("classes.jar"));

        assertThat(ran.exit()).isZero();
        assertThat(fields(JSON.readTree(ran.out())))
                .contains(".reports[].progress[].crashes STRING", ".reports[].warnings[].round STRING")
                .containsAll(fields(stored));
        assertThat(problems(JSON.readTree(Reports.jsonSchema()), stored)).isEmpty();
    }

    @Tag("slow")
    @Test
    void the_report_on_told_results_has_all_the_fields_that_it_had() throws IOException {
        JsonNode stored =
                JSON.readTree(FrozenRelease.EIGHTH.file("report-told.json").toFile());

        CommandResult ran = CommandResult.in(
                folder,
                "verify",
                "library.Signed",
                "--cases=10",
                "--format=json",
                "--classpath",
                FrozenRelease.EIGHTH.file("classes.jar"));

        assertThat(ran.exit()).isZero();
        assertThat(fields(JSON.readTree(ran.out()))).containsAll(fields(stored));
        assertThat(problems(JSON.readTree(Reports.jsonSchema()), stored)).isEmpty();
    }

    @Tag("slow")
    @Test
    void the_report_on_a_refuted_termination_has_all_the_fields_that_it_had() throws IOException {
        JsonNode stored = JSON.readTree(
                FrozenRelease.TENTH.file("report-termination.json").toFile());

        CommandResult ran = CommandResult.in(
                folder,
                "verify",
                "tutorial.WeakVote",
                "--cases=10",
                "--format=json",
                "--classpath",
                FrozenRelease.TENTH.file("classes.jar"));

        assertThat(ran.exit()).isEqualTo(1);
        assertThat(fields(JSON.readTree(ran.out())))
                .contains(".reports[].claims[].termination.loop NUMBER")
                .containsAll(fields(stored));
        assertThat(problems(JSON.readTree(Reports.jsonSchema()), stored)).isEmpty();
    }

    @Tag("slow")
    @Test
    void a_lemma_file_with_a_step_between_good_rounds_proves_its_algorithm() throws Exception {
        Report report;
        try (URLClassLoader loader = FrozenRelease.loader(FrozenRelease.SEVENTH.file("classes.jar"))) {
            report = new Verifier(Options.usual().validating(10), Progress.none(), Reader.create())
                    .withLemmas(FrozenRelease.SEVENTH.file("lemmas"), false)
                    .verify(Protocol.of(loader.loadClass("library.Bare"), Map.of()));
        }

        assertThat(report.exitCode()).isZero();
        assertThat(report.inferred()).anyMatch(java -> java.contains("spec.afterGoodRound("));
        assertThat(report.notes()).noneMatch(note -> note.contains(".lemmas"));
    }

    @Tag("slow")
    @Test
    void a_lemma_file_is_read_whole_and_proves_its_algorithm_without_inference() throws Exception {
        AtomicBoolean inferred = new AtomicBoolean();
        Progress progress = new Progress() {
            @Override
            public void at(int done, int total, String task) {}

            @Override
            public void inferring() {
                inferred.set(true);
            }
        };

        Report report;
        try (URLClassLoader loader = FrozenRelease.loader(FrozenRelease.SEVENTH.file("classes.jar"))) {
            report = new Verifier(Options.usual().validating(10), progress, Reader.create())
                    .withLemmas(FrozenRelease.SEVENTH.file("lemmas"), false)
                    .verify(Protocol.of(loader.loadClass("tutorial.LeaderVote"), Map.of()));
        }

        assertThat(report.exitCode()).isZero();
        assertThat(report.inferred()).as("the lemmas of the file").hasSize(10);
        assertThat(report.notes()).noneMatch(note -> note.contains("lemma file"));
        assertThat(inferred).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"SIXTH, lossy", "SEVENTH, overload", "EIGHTH, outage", "NINTH, outage", "NINTH, warm-up"})
    void a_stored_summary_fits_the_schema(FrozenRelease release, String study) throws IOException {
        JsonNode schema =
                JSON.readTree(Path.of("../docs/formats/experiment.schema.json").toFile());
        JsonNode stored = JSON.readTree(
                release.file("studies/" + study + "/begun/summary.json").toFile());

        assertThat(problems(schema, stored)).isEmpty();
    }

    @Test
    void the_schemas_allow_new_members() throws IOException {
        for (String schema :
                List.of(Reports.jsonSchema(), Files.readString(Path.of("../docs/formats/experiment.schema.json")))) {
            assertThat(JSON.readTree(schema).findValues("additionalProperties")).noneMatch(JsonNode::isBoolean);
        }
    }

    private static Set<String> members(JsonNode object) {
        Set<String> names = new TreeSet<>();
        object.fieldNames().forEachRemaining(names::add);
        return names;
    }

    /** The path and the type of each value. */
    private static Set<String> fields(JsonNode node) {
        Set<String> found = new TreeSet<>(Set.of(" " + node.getNodeType()));
        if (node.isArray()) {
            node.forEach(element -> fields(element).forEach(inner -> found.add("[]" + inner)));
        }
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            fields(field.getValue()).forEach(inner -> found.add("." + field.getKey() + inner));
        }
        return found;
    }

    private static JsonNode opened(Path schema) throws IOException {
        JsonNode tree = JSON.readTree(schema.toFile());
        open(tree);
        return tree;
    }

    private static void open(JsonNode node) {
        if (node.path("additionalProperties").isBoolean()) {
            ((ObjectNode) node).remove("additionalProperties");
        }
        node.forEach(FrozenResultsTest::open);
    }

    private static List<Object> problems(JsonNode schema, JsonNode document) {
        return new ArrayList<>(JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V202012)
                .getSchema(schema)
                .validate(document));
    }

    private static String edit(Path file, UnaryOperator<String> change) throws IOException {
        String text = change.apply(Files.readString(file));
        Files.writeString(file, text);
        return text;
    }
}
