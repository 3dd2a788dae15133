package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every frozen study and every frozen set of shards opens, whole, in an Earshot that can repeat none of their runs. */
@Tag("medium")
class OtherRuntimeTest {
    private static final Path TESTS = Path.of("src/test").toAbsolutePath();
    private static final Path RELEASES = TESTS.resolve("resources/releases");

    /** Their studies name no class of their {@code classes.jar}, and no later release has mended their intervals. */
    private static final List<String> RECENT = List.of("0.9.0", "0.10.0");

    private static final ObjectMapper JSON = new ObjectMapper();

    private static AlteredEarshot altered;

    @TempDir
    Path folder;

    @BeforeAll
    static void alter(@TempDir Path classes) throws IOException {
        altered = AlteredEarshot.thatRunsNothing(classes);
    }

    @AfterAll
    static void close() throws IOException {
        altered.close();
    }

    private static List<Path> frozen(Predicate<String> name) throws IOException {
        try (Stream<Path> files = Files.walk(TESTS)) {
            return files.filter(file -> name.test(file.getFileName().toString()))
                    .map(TESTS::relativize)
                    .sorted()
                    .toList();
        }
    }

    static List<Path> firstShards() throws IOException {
        return frozen(name -> name.matches(".*-0-of-\\d+\\.shard"));
    }

    static List<Path> studyFiles() throws IOException {
        return frozen("experiment.yaml"::equals).stream()
                .filter(file -> !file.endsWith("repeat/experiment.yaml"))
                .toList();
    }

    /** The classes of the release. The shards of 0.3.0 and 0.4.0 were made with those of 0.2.0. */
    private static List<Object> withClasses(Path frozen, List<Object> arguments) {
        List<Object> all = new ArrayList<>(arguments);
        if (frozen.startsWith(RELEASES)) {
            String release = RELEASES.relativize(frozen).getName(0).toString();
            Path jar = RELEASES.resolve(List.of("0.3.0", "0.4.0").contains(release) ? "0.2.0" : release)
                    .resolve("classes.jar");
            if (Files.exists(jar) && !RECENT.contains(release)) {
                all.addAll(List.of("--classpath", jar));
            }
        }
        all.add("--format=json");
        return all;
    }

    private static JsonNode answer(CommandResult result) throws IOException {
        assertThat(result.exit()).as(result.err()).isLessThan(3);
        return JSON.readTree(result.out());
    }

    @Test
    void the_altered_earshot_is_caught_when_it_runs_or_parses_something() throws Exception {
        Files.writeString(folder.resolve("d.txt"), "1\n2\n");

        assertThat(altered.in(folder, "simulate", "LastVoting", "--n=3").err()).contains("no such rules");
        assertThat(altered.in(folder, "simulate", "LastVoting", "--n=3", "--delay=measured(d.txt, ms)")
                        .err())
                .contains("a delay file was parsed");
        assertThat(firstShards()).hasSizeGreaterThan(45);
        assertThat(studyFiles()).hasSizeGreaterThan(30);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("firstShards")
    void shards_merge_to_their_rows_and_figures_without_their_delay_files(Path first) throws Exception {
        Path place = TESTS.resolve(first).getParent();
        String command = first.getFileName().toString().replaceFirst("-.*", "");
        List<Path> shards;
        try (Stream<Path> files = Files.list(place)) {
            shards = files.filter(file -> file.getFileName().toString().matches(command + "-.*\\.shard"))
                    .toList();
        }
        List<Object> merge = new ArrayList<>(List.of("merge", "--out=o"));
        merge.addAll(shards);
        Object[] arguments = withClasses(place, merge).toArray();

        JsonNode merged = answer(altered.in(folder, arguments));

        Path usual = Files.createDirectory(folder.resolve("usual"));
        assertThat(merged).isEqualTo(answer(CommandResult.in(usual, arguments)));
        Optional<Path> rows = Stream.of(place.resolve("runs.csv"), place.resolveSibling("begun/runs.csv"))
                .filter(Files::exists)
                .findFirst();
        if (command.equals("experiment")) {
            assertHasFiguresOf(folder.resolve("o/runs.csv"), merged);
            assertThat(merged.at("/result/runs").asLong()).isEqualTo(records(shards));
            rows.ifPresent(file -> assertThat(folder.resolve("o/runs.csv")).hasSameTextualContentAs(file));
            assertHasSummary(place.resolveSibling("begun/summary.json"), merged);
        }
        if (Files.exists(place.resolve("result.txt"))) {
            assertHasResult(Files.readString(place.resolve("result.txt")), merged);
        }
    }

    private static long records(List<Path> shards) throws IOException {
        long runs = 0;
        for (Path shard : shards) {
            runs += Files.readAllLines(shard).stream()
                    .filter(line -> line.startsWith("run\t"))
                    .count();
        }
        return runs;
    }

    /** The rounds and messages of a failing run are in no shard. */
    private static void assertHasResult(String line, JsonNode answer) {
        for (String figure : line.strip().substring("RESULT ".length()).split(" ")) {
            String name = figure.substring(0, figure.indexOf('='));
            if (line.contains("refuted=0") || !List.of("rounds", "messages").contains(name)) {
                assertThat(name + "=" + answer.get("result").get(name)).isEqualTo(figure);
            }
        }
        assertThat(answer.get("exit").asInt()).isEqualTo(line.contains("refuted=0") ? 0 : 1);
    }

    @ParameterizedTest
    @MethodSource("studyFiles")
    void a_folder_reports_its_rows_and_figures_and_keeps_them(Path file) throws Exception {
        Path study = TESTS.resolve(file).getParent();
        String out = Files.exists(study.resolve("begun")) ? "begun" : "experiment";
        Path stored = study.resolve(out);
        copy(out.equals("begun") ? study : stored, out.equals("begun") ? folder : folder.resolve(out));
        Files.copy(TESTS.resolve(file), folder.resolve("study.yaml"));
        boolean isInterrupted = !Files.exists(stored.resolve("runs.csv"));
        String repetitions = "--set=repetitions=" + (isInterrupted ? 4 : mostRepetitions(stored.resolve("runs.csv")));

        JsonNode reported = answer(altered.in(
                folder,
                withClasses(study, List.of("experiment", "study.yaml", repetitions, "--out=" + out))
                        .toArray()));

        for (String name : List.of("runs.csv", "runs.log", "experiment.txt", "instances.csv")) {
            if (Files.exists(stored.resolve(name))) {
                assertThat(folder.resolve(out).resolve(name)).hasSameBinaryContentAs(stored.resolve(name));
            }
        }
        if (isInterrupted) {
            assertThat(reported.at("/result/runs").asInt()).isEqualTo(1);
            assertThat(reported.get("exit").asInt()).isEqualTo(2);
            return;
        }
        assertHasFiguresOf(stored.resolve("runs.csv"), reported);
        assertHasSummary(stored.resolve("summary.json"), reported);

        assertThat(reported.at("/experiment/lacking").isMissingNode())
                .as(reported.at("/experiment/lacking").toString())
                .isTrue();
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    private static List<String[]> rows(Path runs) throws IOException {
        return Files.readAllLines(runs).stream()
                .map(line -> line.replaceAll("\"[^\"]*\"", "quoted").split(",", -1))
                .toList();
    }

    private static int mostRepetitions(Path runs) throws IOException {
        return rows(runs).stream()
                .skip(1)
                .mapToInt(row -> Integer.parseInt(row[1]) + 1)
                .max()
                .orElseThrow();
    }

    /** Each setting has the runs of the file, and their sums. */
    private static void assertHasFiguresOf(Path runs, JsonNode answer) throws IOException {
        List<String[]> rows = rows(runs);
        List<String> header = List.of(rows.get(0));
        JsonNode cells = answer.at("/experiment/cells");
        assertThat(answer.at("/result/runs").asInt()).isEqualTo(rows.size() - 1);
        for (int cell = 0; cell < cells.size(); cell++) {
            String index = "" + cell;
            List<String[]> some =
                    rows.stream().filter(row -> row[0].equals(index)).toList();
            assertThat(cells.get(cell).get("runs").asInt()).isEqualTo(some.size());
            for (String column : List.of("decided", "broken", "closed_timeout", "late", "rounds_seen")) {
                assertThat(cells.get(cell).get(column).asLong())
                        .as("%s of setting %d", column, cell)
                        .isEqualTo(some.stream()
                                .mapToLong(row -> Long.parseLong(row[header.indexOf(column)]))
                                .sum());
            }
        }
    }

    /** Later releases have mended some intervals, so those of releases before 0.9.0 are left out. */
    private static void assertHasSummary(Path summary, JsonNode answer) throws IOException {
        if (!Files.exists(summary)) {
            return;
        }
        JsonNode stored = JSON.readTree(summary.toFile());
        JsonNode cells = stored.at("/experiment/cells");
        for (int cell = 0; cell < cells.size(); cell++) {
            JsonNode now = answer.at("/experiment/cells/" + cell);
            for (String figure : List.of("/latency_ns/p50", "/messages", "/rounds", "/decided_fraction")) {
                assertThat(now.at(figure + "/estimate"))
                        .isEqualTo(cells.get(cell).at(figure + "/estimate"));
            }
            if (RECENT.stream().map(RELEASES::resolve).anyMatch(summary::startsWith)) {
                assertThat(((ObjectNode) now).properties()).containsAll(((ObjectNode) cells.get(cell)).properties());
            }
        }
        assertThat(answer.at("/experiment/environment/earshot"))
                .isEqualTo(stored.at("/experiment/environment/earshot"));
    }
}
