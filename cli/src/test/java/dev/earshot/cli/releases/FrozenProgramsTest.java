package dev.earshot.cli.releases;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.akka.cluster.Loopback;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The programs in the manual of the previous release compile against the current code, and give what they gave. */
class FrozenProgramsTest {
    private static Path classes;

    @TempDir
    Path folder;

    private volatile Process member;

    @BeforeAll
    static void compile() throws IOException {
        classes = FrozenRelease.PREVIOUS.compile("manual");
    }

    @AfterEach
    void kill() {
        if (member != null) {
            member.destroyForcibly().onExit().join();
        }
    }

    static Stream<String> runs() throws IOException {
        return rows("manual/runs.tsv");
    }

    static Stream<String> proofs() throws IOException {
        return rows("manual/proofs.tsv");
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("runs")
    void an_algorithm_or_a_policy_is_read_and_runs_as_it_did(String row) {
        assertAnswers(row);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("proofs")
    void an_algorithm_gets_the_verdicts_that_it_got(String row) {
        assertAnswers(row);
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource({
        "ChattyTest, 2",
        "blocks.RunsTest, 5",
        "blocks.AkkaManualTest, 3",
        "blocks.LogActorTest, 1",
        "blocks.LogManualTest, 2"
    })
    void a_program_on_the_library_passes_its_tests(String name, int tests) throws Exception {
        assertThat(JUnitRun.passed(classes, name)).hasSize(tests);
    }

    @Tag("slow")
    @Test
    void the_tests_that_prove_and_refute_pass() throws Exception {
        assertThat(JUnitRun.passed(classes, "blocks.ProofsTest"))
                .anyMatch(test -> test.contains("agreement"))
                .anyMatch(test -> test.contains("decisions are as decreed"));
    }

    @Tag("slow")
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_member_in_a_jvm_of_its_own_prints_its_decision() throws IOException {
        Path errors = folder.resolve("errors");
        member = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Dfirst-start=true",
                        "-cp",
                        classes + File.pathSeparator + System.getProperty("java.class.path"),
                        "tutorial.OneOfThree",
                        Loopback.write(folder, 1, "").toString(),
                        "p0")
                .directory(folder.toFile())
                .redirectError(errors.toFile())
                .start();

        Optional<String> decision = member.inputReader(UTF_8)
                .lines()
                .filter("the wish of p0"::equals)
                .findFirst();

        assertThat(decision).as(Files.readString(errors)).isPresent();
    }

    private static Stream<String> rows(String table) throws IOException {
        return Files.readAllLines(FrozenRelease.PREVIOUS.file(table)).stream().filter(line -> !line.startsWith("#"));
    }

    private void assertAnswers(String row) {
        List<String> cells = List.of(row.split("\t", -1));
        Stream<String> arguments =
                Stream.concat(Stream.of(cells.get(0).split(" ")), Stream.of("--classpath=" + classes));

        CommandResult ran = CommandResult.in(folder, arguments.toArray());

        assertThat(ran.exit()).as(ran.out() + ran.err()).isEqualTo(Integer.parseInt(cells.get(1)));
        assertThat(ran.out()).contains(cells.subList(2, cells.size()));
    }
}
