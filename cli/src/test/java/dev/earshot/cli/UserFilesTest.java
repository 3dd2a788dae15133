package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command replaces only what Earshot wrote. */
@Tag("medium")
class UserFilesTest {
    private static final String MINE = "my own work\n";
    private static final String STUDY =
            "experiment --set protocol=LastVoting --set n=3,4 --set repetitions=2 --set instances=3"
                    + " --set rules=default --set warm-up=none";

    @TempDir
    Path folder;

    private Ran run(String line) {
        return Ran.onToy(folder, line.split(" ", -1));
    }

    private Path mine(String name) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        return Files.writeString(folder.resolve(name), MINE);
    }

    private void assertRefused(String line, Path file) {
        Ran ran = run(line);

        assertThat(ran.err()).contains("'" + folder.relativize(file) + "' would be replaced, but it is not");
        assertThat(ran.exit()).isEqualTo(3);
        assertThat(file).hasContent(MINE);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = " :: ", textBlock = """
            verify OneThirdRule --quick --out o                     :: o/earshot.txt
            verify OneThirdRule --quick --out o                     :: o/decided.jsonl
            verify OneThirdRule --quick --out o --format json       :: o/earshot.json
            verify OneThirdRule --quick --out o --format junit      :: o/TEST-earshot.xml
            verify OneThirdRule --quick --out o --format sarif      :: o/earshot.sarif
            verify OneThirdRule --quick --out o --format html       :: o/earshot.html
            verify OneThirdRule --quick --attempts a.tsv            :: a.tsv
            explore OneThirdRule --n 2 --out o --format json        :: o/explored.json
            explore OneThirdRule --n 2 --out o --format junit       :: o/TEST-explored.xml
            explore OneThirdRule --n 2 --out o --format html        :: o/explored.html
            verify OneThirdRule --quick --evidence o                :: o/README.md
            verify OneThirdRule --quick --evidence o                :: o/tla/OneThirdRule.tla
            simulate OneThirdRule --n 3 --record r.json             :: r.json
            sample OneThirdRule --n 3 --rounds 9 --shard 0/2 --out o :: o/shards/sample-0-of-2.shard
            replay run.json --picture p.svg                         :: p.svg
            replay run.json --page p.html                           :: p.html
            replay run.json --save s.json                           :: s.json
            replay run.json --tagged t.json                         :: t.json
            log experiment --runs 2 --duration 1s --csv l.csv       :: l.csv
            """)
    void a_command_keeps_a_file_of_the_user_and_replaces_its_own(String line, String name) throws IOException {
        run("simulate OneThirdRule --n 3 --record run.json");
        Path file = mine(name);

        assertRefused(line, file);

        Files.delete(file);
        assertThat(run(line).exit()).isLessThan(3);
        assertThat(file).isNotEmptyFile();
        assertThat(run(line).exit()).isLessThan(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "report.html",
                "summary.json",
                "instances.csv",
                "runs.csv",
                "runs.log",
                "experiment.txt",
                "plots/main.svg",
                "plots/main.csv"
            })
    void a_study_keeps_a_file_of_the_user_even_with_replace(String name) throws IOException {
        Path file = mine("paper/" + name);

        assertRefused(STUDY + " --out paper", file);
        assertRefused(STUDY + " --out paper --replace", file);
    }

    @Test
    void a_failed_verification_removes_its_own_report_and_no_other_file() throws IOException {
        run("verify OneThirdRule --quick --out o --format json");
        Path other = mine("o/earshot.html");

        assertThat(run("verify OneThirdRule --out o --format jsno").exit()).isEqualTo(3);

        assertThat(folder.resolve("o/earshot.json")).doesNotExist();
        assertThat(other).hasContent(MINE);
    }

    @Test
    void a_counterexample_takes_another_name_than_a_file_of_the_user() throws IOException {
        String line = "sample MajorityVote.java --n 3 --out o";
        Files.copy(Path.of("../docs/examples/tutorial/MajorityVote.java"), folder.resolve("MajorityVote.java"));
        assertThat(run(line).exit()).isEqualTo(1);
        Path file = mine("o/" + names("o").get(0));

        assertThat(run(line).exit()).isEqualTo(1);

        assertThat(file).hasContent(MINE);
        assertThat(names("o")).hasSize(2);
    }

    @Test
    void an_edited_result_is_saved_before_it_is_replaced() throws IOException {
        run(STUDY + " --out o");
        assertThat(run(STUDY + " --out o --set repetitions=3").err()).doesNotContain("edited");
        Path plot = folder.resolve("o/plots/main.svg");
        String edited = Files.readString(plot).replace("LastVoting", "Paxos");
        Files.writeString(plot, edited);

        Ran again = run(STUDY + " --out o --replace");

        assertThat(again.exit()).isZero();
        assertThat(again.err()).contains("main.svg was edited");
        assertThat(names("o/edited")).hasSize(1);
        assertThat(folder.resolve("o/edited").resolve(names("o/edited").get(0))).hasContent(edited);
    }

    @Test
    void studies_with_different_names_get_different_folders_whatever_their_case() throws IOException {
        List<String> studies = List.of("Задержка", "Потери", "loss", "Loss", "a+b", "a-b");

        for (String name : Stream.concat(studies.stream(), studies.stream()).toList()) {
            assertThat(run(STUDY + " --replace --set experiment=" + name).exit())
                    .isZero();
        }

        assertThat(names("target/earshot").stream().map(name -> name.toLowerCase(Locale.ROOT)))
                .hasSameSizeAs(studies)
                .doesNotHaveDuplicates()
                .contains("loss", "a-b");
    }

    @Test
    void a_study_finds_the_folder_that_an_earlier_release_gave_it() throws IOException {
        run(STUDY + " --set experiment=Потери --out target/earshot/-");

        assertThat(run(STUDY + " --set experiment=Потери").exit()).isZero();

        assertThat(names("target/earshot")).containsExactly("-");
    }

    private List<String> names(String directory) throws IOException {
        try (Stream<Path> files = Files.list(folder.resolve(directory))) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }
}
