package dev.earshot.cli;

import static dev.earshot.cli.ShardFixtures.ran;
import static dev.earshot.cli.ShardFixtures.rewrite;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.specs.itf.FrozenTraces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shard files that releases wrote merge as they did there. They are never edited. */
class FrozenShardsTest {
    private static final Path RELEASE = Repository.root().resolve("cli/src/test/resources/releases/0.2.0");
    private static final Path OF_ANOTHER_BUILD = Repository.root().resolve("cli/src/test/golden/shard-1");
    private static final String MERGE = "merge o --classpath classes.jar";
    private static final String NOTE = "note: the figures are those of the Earshot 0.2.0 that made the shards";
    private static final String OTHER_HASH = "a".repeat(64);

    @TempDir
    Path folder;

    /** Copies the shards of a study to the folder o, and their classes. */
    private List<Path> copy(String study) throws IOException {
        return copy(RELEASE.resolve("shards").resolve(study));
    }

    private List<Path> copy(Path study) throws IOException {
        Files.copy(RELEASE.resolve("classes.jar"), folder.resolve("classes.jar"));
        Path into = Files.createDirectories(folder.resolve("o/shards"));
        try (Stream<Path> files = Files.list(study)) {
            List<Path> shards = files.filter(file -> file.toString().endsWith(".shard"))
                    .sorted()
                    .toList();
            for (Path shard : shards) {
                Files.copy(shard, into.resolve(shard.getFileName()));
            }
            return shards.stream()
                    .map(shard -> into.resolve(shard.getFileName()))
                    .toList();
        }
    }

    private static void rewriteAll(List<Path> shards, UnaryOperator<String> edit) throws IOException {
        for (Path shard : shards) {
            rewrite(shard, edit);
        }
    }

    private static String withOtherClasses(String shard) {
        return shard.replaceFirst("(content of \\S*Third\\w+\t)\\w+", "$1" + OTHER_HASH);
    }

    private void assertAsReleased(String study, Ran merged) throws IOException {
        assertAsReleased(RELEASE.resolve("shards").resolve(study), merged);
    }

    private void assertAsReleased(Path frozen, Ran merged) throws IOException {
        String result = Files.readString(frozen.resolve("result.txt")).strip();
        // the rounds and messages of a failing run are in no shard
        String stored = result.contains("refuted=0") ? result : result.replaceAll(" (rounds|messages)=\\d+", "");

        assertThat(merged.out().lines().reduce("", (first, second) -> second).split(" "))
                .as(merged.both())
                .contains(stored.split(" "));
        assertThat(merged.exit()).isEqualTo(result.contains("refuted=0") ? 0 : 1);
        if (Files.exists(frozen.resolve("runs.csv"))) {
            assertThat(folder.resolve("o/runs.csv")).hasSameTextualContentAs(frozen.resolve("runs.csv"));
        }
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"sample", "refuted", "simulate", "experiment", "akka"})
    void they_merge_to_the_result_that_their_release_gave(String study) throws IOException {
        copy(study);

        Ran merged = ran(folder, MERGE);

        assertAsReleased(study, merged);
        assertThat(merged.err()).startsWith(NOTE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0"})
    void those_of_a_simulation_under_loss_merge_to_the_result_that_their_release_gave(String release)
            throws IOException {
        Path frozen = RELEASE.resolveSibling(release + "/shards/simulate");
        copy(frozen);

        assertAsReleased(frozen, ran(folder, MERGE));
    }

    @Test
    void they_merge_to_the_counterexample_that_they_keep_of_a_run_in_real_time() throws IOException {
        Path frozen = RELEASE.resolveSibling("0.3.0/shards/trace");
        String trace = "experiment-MajorityVote-irrevocability.itf.json";
        copy(frozen);

        assertAsReleased(frozen, ran(folder, MERGE));
        assertThat(states(folder.resolve("target/earshot").resolve(trace))).isEqualTo(states(frozen.resolve(trace)));
    }

    /** Runs the command that a merge prints for a failing run, of which shards keep only the number. */
    private Ran shown(Ran merged) {
        String line = merged.out()
                .lines()
                .filter(it -> it.startsWith("  ./earshot "))
                .findFirst()
                .orElseThrow();
        List<String> words = Transcript.words(line.strip());
        return Ran.in(folder, words.subList(1, words.size()).toArray(String[]::new));
    }

    @Test
    void they_name_the_command_for_the_simulated_counterexample_that_their_release_gave() throws IOException {
        Path frozen = RELEASE.resolveSibling("0.3.0/shards/failing");
        copy(frozen);

        Ran merged = ran(folder, MERGE);

        assertAsReleased(frozen, merged);
        assertThat(merged.out()).contains("that release shows it with:");
        assertThat(shown(merged).err())
                .as("this release shows no other run in its place")
                .contains("the rules 0.5 were removed");
    }

    @Test
    void so_they_do_for_a_sampled_one() throws IOException {
        copy("refuted");

        assertThat(shown(ran(folder, MERGE)).out())
                .endsWith(Files.readString(RELEASE.resolve("shards/refuted/result.txt")));
    }

    private static JsonNode states(Path trace) throws IOException {
        String text = FrozenTraces.inLatestVersion(Files.readString(trace));
        return new ObjectMapper().readTree(text).required("states");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sample | held=5 refuted=0 reached=1 exercised=1 untested=0 rounds=100 runs=10",
                "simulate | runs=6 decided=6 undecided=0 refuted=0 rounds=5 messages=170 held=5 untested=0 uncounted=6",
                "experiment | runs=4 settings=2 instances=4 decided=4 undecided=0 refuted=0 uncounted=4"
            })
    void those_of_another_build_merge(String command, String result) throws IOException {
        for (String file : List.of(command + "-0-of-2.shard", command + "-1-of-2.shard")) {
            Files.copy(OF_ANOTHER_BUILD.resolve(file), folder.resolve(file));
        }

        assertThat(ran(folder, "merge . --out o").out()).endsWith("\nRESULT " + result + "\n");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"simulate", "akka"})
    void they_merge_if_the_upgrade_has_changed_the_hash_of_their_catalogue_protocol(String study) throws IOException {
        rewriteAll(copy(study), FrozenShardsTest::withOtherClasses);

        Ran merged = ran(folder, MERGE);

        assertAsReleased(study, merged);
        assertThat(merged.err()).isEqualTo(NOTE + "\n");
    }

    @Tag("slow")
    @Test
    void they_give_no_verdict_on_a_protocol_of_the_user_that_has_another_hash() throws IOException {
        rewriteAll(copy("sample"), FrozenShardsTest::withOtherClasses);

        Ran merged = ran(folder, MERGE);

        assertThat(merged.out())
                .contains("undecided: the claims of library.Thirds cannot be judged without the classes that made the"
                        + " runs: the classes that are here have another hash\n")
                .endsWith(Files.readString(RELEASE.resolve("shards/sample/result.txt")));
        assertThat(merged.exit()).isEqualTo(2);
    }

    /** The planted figure is one that no release would measure. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sample | 0 | runs\\t0\\t256\\t3\\t",
                "sample | 1 | runs\\t531\\t19\\t3\\t",
                "simulate | 0 | runs\\t0\\t1\\t1\\t",
                "simulate | 1 | runs\\t3\\t3\\t3\\t",
                "experiment | 0 | run\\t1\\t0(\\t\\S+){3}\\t",
                "experiment | 1 | run\\t1\\t5(\\t\\S+){3}\\t"
            })
    void a_run_that_this_release_makes_differently_keeps_its_figures(String study, int shard, String beforeFigure)
            throws IOException {
        List<Path> shards = copy(study);
        Ran usual = ran(folder, MERGE + " --format json --out usual");
        rewrite(shards.get(shard), text -> text.replaceFirst("(?m)^" + beforeFigure, "$0" + "7"));

        Ran merged = ran(folder, MERGE + " --format json");

        assertThat(merged.err()).isEqualTo(NOTE + "\n");
        assertThat(merged.exit()).isEqualTo(usual.exit());
        assertThat(merged.out()).isNotEqualTo(usual.out());
    }

    @Tag("slow")
    @Test
    void with_the_same_protocol_the_figures_come_from_the_shards() throws IOException {
        rewrite(copy("sample").get(1), text -> text.replace("runs\t531\t19\t3\t38\t", "runs\t531\t19\t3\t39\t"));

        Ran merged = ran(folder, MERGE);

        assertThat(merged.err()).isEqualTo(NOTE + "\n");
        assertThat(merged.out()).contains(" rounds=1101 ");
    }

    @Tag("slow")
    @Test
    void a_refutation_that_this_release_does_not_find_stands() throws IOException {
        rewrite(copy("sample").get(1), text -> text.replaceFirst("runs\t531\t.*", "failing\t531"));

        Ran merged = ran(folder, MERGE);

        assertThat(merged.out())
                .startsWith(
                        "REFUTED  library.Thirds   a claim was false, or code threw, in run 531 of Earshot 0.2.0\n");
        assertThat(merged.exit()).isEqualTo(1);
    }

    @Tag("slow")
    @Test
    void the_report_draws_no_run_that_it_would_have_to_repeat() throws IOException {
        copy("experiment");

        ran(folder, MERGE);

        assertThat(folder.resolve("o/report.html"))
                .content()
                .contains("<h2>Figures")
                .doesNotContain("id=\"timeline\"");
    }

    @Tag("slow")
    @Test
    void an_option_that_they_lack_has_its_default() throws IOException {
        rewriteAll(copy("simulate"), text -> text.replace("study\t--duplication\t0\n", ""));

        assertAsReleased("simulate", ran(folder, MERGE));
    }

    @Tag("slow")
    @Test
    void a_delay_file_that_changed_is_not_taken_for_the_upgrade() throws IOException {
        Files.writeString(folder.resolve("d.txt"), "1\n2\n3\n");
        rewriteAll(
                copy("akka"),
                text -> text.replace(
                        "\nbegin\n",
                        "\nstudy\tkey delay\tmeasured(d.txt,ms)\nstudy\tcontent of measured(d.txt,ms)\t" + OTHER_HASH
                                + "\nbegin\n"));

        assertThat(ran(folder, MERGE).err())
                .contains("measured(d.txt,ms) has another hash than when the runs were made");
        assertThat(folder.resolve("o/experiment.txt")).content().contains("measured(d.txt,ms): " + OTHER_HASH);
        assertThat(folder.resolve("o/repeat/d.txt")).doesNotExist();
    }

    @Tag("slow")
    @Test
    void the_merged_folder_names_the_code_that_made_its_runs() throws IOException {
        List<Path> shards = copy("akka");
        rewriteAll(shards, FrozenShardsTest::withOtherClasses);
        String earshot = Files.readString(shards.get(0)).replaceAll("(?s).*content of Earshot\t(\\w+).*", "$1");

        assertThat(ran(folder, MERGE).out()).contains("OneThirdRule: classes aaaaaaaaaaaa ");
        assertThat(folder.resolve("o/experiment.txt"))
                .content()
                .endsWith("content of Earshot: " + earshot + "\ncontent of OneThirdRule: " + OTHER_HASH + "\n");
        assertThat(folder.resolve("o/summary.json"))
                .content()
                .contains("\"earshot\" : \"0.2.0\"", "\"merged by\" : ", OTHER_HASH);
    }

    @Test
    void they_are_not_mixed_with_shards_of_this_release() throws IOException {
        List<Path> shards = copy("simulate");
        String second = "simulate OneThirdRule --n 3 --runs 6 --loss 0.1 --out o --shard 1/2";

        assertThat(ran(folder, second).err()).contains("is of another study: it has Earshot 0.2.0, and this one has");
        Files.delete(shards.get(1));
        assertThat(ran(folder, second).exit()).isZero();
        assertThat(ran(folder, MERGE).err()).contains("are of different studies: one has Earshot 0.2.0, the other");
    }
}
