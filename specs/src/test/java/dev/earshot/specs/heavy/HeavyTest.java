package dev.earshot.specs.heavy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeavyTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    private static List<HeavyPart> parts(String... methods) {
        return Stream.of(methods)
                .map(method -> new HeavyPart(
                        "m",
                        "Samples#" + method,
                        "[engine:junit-jupiter]/[class:" + Samples.class.getName() + "]/[method:" + method + "()]"))
                .toList();
    }

    private ProcessBuilder jvm() {
        return new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-Dheavy.samples=true",
                        "-cp",
                        System.getProperty("java.class.path"),
                        WorkerMain.class.getName())
                .directory(folder.toFile());
    }

    private Run at(String revision, String... options) throws IOException {
        printed.reset();
        return new Run(folder, revision, new Options(options), new PrintStream(printed, true, UTF_8));
    }

    private int execute(String... methods) throws Exception {
        Run run = at("a", "--workers", "1");
        run.execute(parts(methods), module -> jvm());
        return run.summarise(parts(methods));
    }

    @Tag("slow")
    @Test
    void a_second_run_repeats_only_what_did_not_pass() throws Exception {
        assertThat(execute("exits", "passes_once", "skips", "fails_until_mended"))
                .isEqualTo(1);
        assertThat(printed.toString(UTF_8)).contains("passed=1 carried=0 failed=2 skipped=1 pending=0", "to exist");

        Files.createFile(folder.resolve("mended"));

        assertThat(execute("passes_once", "skips", "fails_until_mended")).isEqualTo(2);
        assertThat(execute("passes_once", "fails_until_mended")).isZero();
    }

    @Test
    void a_part_fails_at_the_limit() throws IOException {
        try (Worker worker = new Worker(module -> jvm())) {
            assertThat(worker.run(parts("hangs").get(0), folder.resolve("log"), Duration.ofMillis(50)))
                    .isEqualTo(Result.FAILED);
        }
    }

    @Test
    void a_pass_at_another_commit_counts_only_on_request_and_is_named() throws IOException {
        Files.writeString(folder.resolve("results.tsv"), "PASSED\t1\ta\tm/Samples#x\nFAILED\t1\ta\tm/Samples#y\nPASS");

        assertThat(at("a").summarise(parts("x"))).isZero();
        assertThat(at("b").summarise(parts("x"))).isEqualTo(2);
        assertThat(at("b", "--carry-over").summarise(parts("y"))).isEqualTo(1);
        assertThat(at("b", "--carry-over").summarise(parts("x"))).isZero();
        assertThat(printed.toString(UTF_8)).contains("carried over from a, not run at b: 1", "passed=0 carried=1");
    }

    @Test
    void each_part_is_in_one_slice_and_saved_times_balance_the_slices() throws IOException {
        List<HeavyPart> all = parts("a", "b", "c", "d");
        Path times = Files.writeString(folder.resolve("times"), "30\tm/Samples#c\n9\tm/Samples#deleted\n");
        Results results = at("a").results;
        results.add(all.get(1), new Results.Entry(Result.PASSED, 100, "a"));

        new Slices(times).save(all, results);

        assertThat(times).hasContent("100\tm/Samples#b\n30\tm/Samples#c");
        assertThat(new Options("--slice", "0/2").select(all, new Slices(times))).isEqualTo(parts("b"));
        assertThat(new Options("--slice", "1/2").select(all, new Slices(times))).isEqualTo(parts("c", "a", "d"));
    }

    @Test
    void a_selection_of_nothing_is_refused() throws IOException {
        Slices slices = new Slices(folder.resolve("times"));

        assertThat(new Options("Samples#a").select(parts("a", "ab"), slices)).isEqualTo(parts("a"));
        assertThatThrownBy(() -> new Options("m", "Sample").select(parts("a"), slices))
                .hasMessage("'Sample' is no option and names no heavy test; see --help");
        assertThatThrownBy(() -> new Options("--slice", "1/2").select(parts("a"), slices))
                .hasMessage("no heavy test is selected; choose another slice");
        assertThatThrownBy(() -> new Options("--slice", "7/7"))
                .hasMessage("--slice is '7/7'; write i/k with 0 <= i < k");
    }
}
