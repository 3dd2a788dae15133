package dev.earshot.cli;

import static dev.earshot.cli.ShardFixtures.ran;
import static dev.earshot.cli.ShardFixtures.rewrite;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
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
    private static final String ADVICE = ", so Earshot or the protocol has changed;"
            + " merge with Earshot 0.2.0 and the classes and files that made the shards\n";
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

        assertThat(merged.out().lines().reduce("", (first, second) -> second).split(" "))
                .as(merged.both())
                .contains(result.split(" "));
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

    /** The simulated run is made again from its number. Of the one in real time, the shard has the only trace. */
    @ParameterizedTest
    @CsvSource({
        "failing, o, simulate-MajorityVote-agreement.itf.json",
        "trace, target/earshot, experiment-MajorityVote-irrevocability.itf.json"
    })
    void they_merge_to_the_counterexample_that_their_release_gave(String study, String place, String trace)
            throws IOException {
        Path frozen = RELEASE.resolveSibling("0.3.0/shards").resolve(study);
        copy(frozen);

        Ran merged = ran(folder, MERGE);

        assertAsReleased(frozen, merged);
        assertThat(states(folder.resolve(place).resolve(trace))).isEqualTo(states(frozen.resolve(trace)));
    }

    private static JsonNode states(Path trace) throws IOException {
        return new ObjectMapper().readTree(trace.toFile()).required("states");
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sample | held=5 refuted=0 reached=1 exercised=1 untested=0 rounds=100 runs=10",
                "simulate | runs=6 decided=6 undecided=0 refuted=0 rounds=5 messages=170 held=5 untested=0 uncounted=5",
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
    @ValueSource(strings = {"sample", "simulate", "experiment", "akka"})
    void they_merge_if_the_upgrade_has_changed_the_hash_of_their_protocol(String study) throws IOException {
        rewriteAll(copy(study), FrozenShardsTest::withOtherClasses);

        Ran merged = ran(folder, MERGE);

        assertAsReleased(study, merged);
        assertThat(merged.err())
                .matches(NOTE + " with content of \\S+ a{12}, and here is content of \\S+ \\w{12};"
                        + " all virtual-time runs are repeated as a check\n");
    }

    /** The last run is repeated only if the protocol has another hash. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sample | false | 0 | runs\\t0\\t256\\t3\\t | runs 0 to 255 have | 'o/shards/sample-0-of-2.shard'",
                "sample | true | 1 | runs\\t531\\t19\\t3\\t | runs 531 to 549 have | 'o/shards/sample-1-of-2.shard'",
                "simulate | true | 1 | runs\\t3\\t3\\t3\\t | runs 3 to 5 have | 'o/shards/simulate-1-of-2.shard'",
                "experiment | false | 0 | run\\t1\\t0(\\t\\S+){3}\\t | run 0 of setting 1 has | the shards",
                "experiment | true | 1 | run\\t1\\t5(\\t\\S+){3}\\t | run 5 of setting 1 has | the shards"
            },
            quoteCharacter = '"')
    void a_run_that_this_release_makes_differently_is_refused(
            String study, boolean otherClasses, int shard, String beforeFigure, String which, String where)
            throws IOException {
        List<Path> shards = copy(study);
        rewriteAll(shards, text -> otherClasses ? withOtherClasses(text) : text);
        rewrite(shards.get(shard), text -> text.replaceFirst("(?m)^" + beforeFigure, "$0" + "7"));

        Ran merged = ran(folder, MERGE);

        assertThat(merged.err()).endsWith("\nerror: " + which + " different figures here than in " + where + ADVICE);
        assertThat(merged.exit()).isEqualTo(3);
        assertThat(folder.resolve("o/runs.csv")).doesNotExist();
    }

    @Tag("slow")
    @Test
    void with_the_same_protocol_the_figures_come_from_the_shards() throws IOException {
        rewrite(copy("sample").get(1), text -> text.replace("runs\t531\t19\t3\t38\t", "runs\t531\t19\t3\t39\t"));

        Ran merged = ran(folder, MERGE);

        assertThat(merged.err()).isEqualTo(NOTE + "; a few virtual-time runs are repeated as a check\n");
        assertThat(merged.out()).contains(" rounds=1101 ");
    }

    @Tag("slow")
    @Test
    void a_refutation_that_this_release_does_not_find_is_refused() throws IOException {
        rewrite(copy("sample").get(1), text -> text.replaceFirst("runs\t531\t.*", "failing\t531"));

        assertThat(ran(folder, MERGE).err())
                .endsWith("\nerror: run 531 failed in 'o/shards/sample-1-of-2.shard', and does not here" + ADVICE);
    }

    @Tag("slow")
    @Test
    void the_runs_that_the_report_shows_are_repeated() throws IOException {
        // its latency makes it the median run of the slower setting
        rewrite(
                copy("experiment").get(0),
                text -> text.replaceFirst("(?m)^(run\t0\t4(\t\\S+){3}\t)78324651", "$1" + "30400000"));

        assertThat(ran(folder, MERGE).err())
                .endsWith("\nerror: run 4 of setting 0 has different figures here than in the shards" + ADVICE);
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
                .contains("error: 'o/shards/experiment-0-of-2.shard' was made with content of measured(d.txt,ms) aaaa");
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
