package dev.earshot.specs.heavy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In the repository of these tests, the package {@code top} uses {@code middle}, and that uses {@code low}. */
class SelectionTest {
    private static final Path ROOT = Path.of("..");
    private static final List<HeavyPart> ALL = Stream.of(
                    "ApartTest#a", "CommandTest#a", "DriverTest#a", "MiddleTest#a", "MiddleTest#b", "MiddleTest#c")
            .map(test -> new HeavyPart("m", test, ""))
            .toList();

    @TempDir
    Path folder;

    private Slices times;

    @BeforeEach
    void write_the_repository() throws IOException {
        source("main", "low/Low", "");
        source("main", "middle/Middle", "import dev.earshot.low.Low;");
        source("main", "top/Command", "import dev.earshot.middle.Middle;");
        source("test", "middle/MiddleTest", "");
        source("test", "front/CommandTest", "");
        source("test", "front/DriverTest", "import static dev.earshot.top.Command.run;");
        source("test", "apart/ApartTest", "");
        times = new Slices(Files.write(
                folder.resolve("times"),
                ALL.stream().map(part -> "10\t" + part.name()).toList()));
    }

    private static String path(String kind, String name) {
        return "m/src/" + kind + "/java/dev/earshot/" + name + ".java";
    }

    private void source(String kind, String name, String text) throws IOException {
        Path file = folder.resolve(path(kind, name));
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private List<Concern> concerns(String... changed) throws IOException {
        return Concern.of(
                List.of(changed), ALL, new PackageUses(folder, List.of("m")), List.of("m/ApartTest\tm/data/"));
    }

    private static List<String> named(List<Concern> concerns) {
        return concerns.stream()
                .map(it -> it.reason() + " " + tests(it.parts()))
                .toList();
    }

    private static List<String> tests(List<HeavyPart> parts) {
        return parts.stream().map(HeavyPart::test).toList();
    }

    private static String printed(Selection selection) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        selection.print(new PrintStream(printed, true, UTF_8));
        return printed.toString(UTF_8);
    }

    @Test
    void a_package_concerns_its_own_tests_and_those_that_use_it_most_directly() throws IOException {
        assertThat(named(concerns(path("main", "middle/Middle"))))
                .containsExactly(
                        "tests dev.earshot.middle [MiddleTest#a, MiddleTest#b, MiddleTest#c]",
                        "uses dev.earshot.middle [CommandTest#a]");
        assertThat(named(concerns(path("main", "top/Command"))))
                .containsExactly("tests dev.earshot.top [CommandTest#a]", "uses dev.earshot.top [DriverTest#a]");
    }

    @Test
    void a_package_that_no_test_names_concerns_the_nearest_ones() throws IOException {
        source("main", "low/Low", "import dev.earshot.lowest.Lowest;");

        assertThat(named(concerns(path("main", "lowest/Lowest"))))
                .containsExactly("uses dev.earshot.lowest indirectly [MiddleTest#a, MiddleTest#b, MiddleTest#c]");
    }

    @Test
    void a_test_is_concerned_by_its_own_source_and_by_the_paths_that_it_covers() throws IOException {
        assertThat(named(concerns("README.md", "m/data/input.txt", path("test", "front/DriverTest"))))
                .containsExactly(
                        "m/ApartTest covers a changed file [ApartTest#a]",
                        "m/DriverTest has changed [DriverTest#a]",
                        "tests dev.earshot.front [CommandTest#a, DriverTest#a]");
    }

    @Test
    void the_changes_come_first_and_the_rotation_fills_the_budget() throws IOException {
        Selection selection = new Selection(ALL, concerns(path("main", "top/Command")), times, 45, 4);

        assertThat(printed(selection)).isEqualToNormalizingNewlines("""
                CHOSEN    10 s  m/CommandTest#a: tests dev.earshot.top
                CHOSEN    10 s  m/DriverTest#a: uses dev.earshot.top
                CHOSEN    10 s  m/MiddleTest#b: rotation, slice 4/40
                CHOSEN    10 s  m/MiddleTest#c: rotation, slice 5/40
                2 of the 2 parts that concern the changes, and 2 by rotation: 40 of 45 recorded seconds
                """);
    }

    @Test
    void where_the_changes_exceed_the_budget_the_latest_get_one_part_each_and_the_turn_says_which() throws IOException {
        List<Concern> concerns = concerns(path("main", "middle/Middle"), "m/data/a", path("main", "top/Command"));
        List<List<String>> turns = new ArrayList<>();
        for (int turn = 0; turn < 3; turn++) {
            turns.add(tests(new Selection(ALL, concerns, times, 30, turn).parts()));
        }

        assertThat(turns)
                .containsExactly(
                        List.of("ApartTest#a", "MiddleTest#a", "CommandTest#a"),
                        List.of("ApartTest#a", "MiddleTest#b", "CommandTest#a"),
                        List.of("ApartTest#a", "MiddleTest#c", "CommandTest#a"));
    }

    @Test
    void a_part_without_a_recorded_time_counts_as_two_minutes_and_the_longest_starts_first() throws IOException {
        Slices few = new Slices(Files.writeString(folder.resolve("few"), "5\tm/MiddleTest#a\n"));

        assertThat(tests(new Selection(ALL, concerns(path("main", "middle/Middle")), few, 240, 0).parts()))
                .containsExactly("CommandTest#a", "MiddleTest#a");
    }

    @Tag("medium")
    @Test
    void without_changes_forty_turns_run_every_recorded_part_within_the_budget_of_ci() throws IOException {
        Path file = ROOT.resolve(".ci/heavy-times.tsv");
        List<HeavyPart> all = Files.readAllLines(file).stream()
                .map(line -> line.split("\t", -1)[1])
                .map(name -> new HeavyPart(
                        name.substring(0, name.lastIndexOf('/')), name.substring(name.lastIndexOf('/') + 1), ""))
                .toList();
        Slices recorded = new Slices(file);
        long budget = new Options("--minutes", "5").budget();
        Set<HeavyPart> run = new HashSet<>();
        for (int turn = 100; turn < 100 + Selection.SLICES; turn++) {
            List<HeavyPart> parts = new Selection(all, List.of(), recorded, budget, turn).parts();

            assertThat(parts.stream()
                            .mapToLong(part -> recorded.seconds(part).orElseThrow())
                            .sum())
                    .isBetween(budget - 60, budget);
            run.addAll(parts);
        }

        assertThat(run).hasSameSizeAs(all);
    }

    @Tag("medium")
    @Test
    void each_line_on_what_tests_cover_names_a_heavy_test_and_a_path() throws IOException {
        for (String line : Files.readAllLines(ROOT.resolve(".ci/heavy-covers.tsv"))) {
            String[] cells = line.split("\t", -1);
            Path test = Path.of(cells[0]);

            assertThat(ROOT.resolve(cells[1])).exists();
            try (Stream<Path> files = Files.walk(ROOT.resolve(test).resolveSibling("src/test/java"))) {
                assertThat(files.filter(file -> file.endsWith(test.getFileName() + ".java")))
                        .as(line)
                        .anySatisfy(file -> assertThat(file).content().containsPattern("@Tag\\(\"heavy\"\\)"));
            }
        }
    }

    @Tag("medium")
    @Test
    void the_changes_since_the_base_are_listed_from_the_latest() throws Exception {
        shell("git init && git config user.name test && git config user.email test@example.org"
                + " && git add . && git commit -m base && git tag base"
                + " && for file in a b c a; do echo more >>$file && git add . && git commit -m $file; done"
                + " && echo more >>b && touch new");

        assertThat(ChangedFiles.since("base", folder)).containsExactly("b", "new", "a", "c");
        assertThat(ChangedFiles.since("HEAD~1", folder)).containsExactly("b", "new", "a");
        assertThatThrownBy(() -> ChangedFiles.since("nowhere", folder))
                .hasMessageStartingWith("the changes cannot be listed; name a commit of this clone as the base.");
    }

    @Test
    void options_that_contradict_each_other_are_refused() {
        assertThat(new Options("--minutes", "5", "--workers", "3").budget()).isEqualTo(900);
        assertThatThrownBy(() -> new Options("--minutes", "5", "--slice", "1/2"))
                .hasMessage("--minutes and --slice both select parts; give one of them");
        assertThatThrownBy(() -> new Options("--base", "main")).hasMessage("--base and --turn need --minutes");
        assertThatThrownBy(() -> new Options("--minutes", "5", "--turn", "-1"))
                .hasMessage("--turn is '-1'; write a number from 0");
    }

    private void shell(String line) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder("sh", "-c", line).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().keySet().retainAll(Set.of("PATH"));
        Process process = builder.start();
        String printed = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(printed).isZero();
    }
}
