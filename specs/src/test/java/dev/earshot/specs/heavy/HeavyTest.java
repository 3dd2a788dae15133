package dev.earshot.specs.heavy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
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

    private static final PartInputs INPUTS = new PartInputs("m", List.of("m/**"));

    /** The parts of these methods of {@link Samples}, with the key {@code k}. */
    private static List<HeavyPart> parts(String... names) {
        return Stream.of(names)
                .flatMap(name -> Stream.of(Samples.class.getDeclaredMethods())
                        .filter(it -> it.getName().equals(name)))
                .flatMap(method -> WorkerMain.parts("Samples#" + method.getName(), id(method), method).stream())
                .map(line -> new HeavyPart(line.split("\t")[0], line.split("\t")[1], INPUTS, "k"))
                .toList();
    }

    private static String id(Method method) {
        String test = method.getParameterCount() == 0
                ? "method:" + method.getName() + "()"
                : "test-template:" + method.getName() + "(" + method.getParameterTypes()[0].getName() + ")";
        return "[engine:junit-jupiter]/[class:" + Samples.class.getName() + "]/[" + test + "]";
    }

    private static List<HeavyPart> named(String... names) {
        return Stream.of(names)
                .map(name -> new HeavyPart("T#" + name, "", INPUTS, "k"))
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

    private Passes passes() throws IOException {
        return new Passes(folder.resolve("passes"), folder.resolve("times"));
    }

    private Run run(String... options) throws IOException {
        printed.reset();
        return new Run(
                new SampleClone(folder).with("m/input").checkout(""),
                passes(),
                folder.resolve("target"),
                new Options(options),
                new PrintStream(printed, true, UTF_8));
    }

    private int execute(String... methods) throws Exception {
        return execute(parts(methods), "--workers", "1");
    }

    private int execute(List<HeavyPart> parts, String... options) throws Exception {
        Run run = run(options);
        List<HeavyPart> due = run.due(parts);
        run.execute(due, part -> jvm());
        run.summarise(parts);
        return run.exitCode(due);
    }

    private int status(String... names) throws IOException {
        Run run = run("--status");
        return run.exitCode(run.due(named(names)));
    }

    @Tag("slow")
    @Test
    void a_second_run_repeats_only_what_did_not_pass() throws Exception {
        assertThat(execute("exits", "passes_once", "skips", "fails_until_mended"))
                .isEqualTo(1);
        assertThat(printed.toString(UTF_8)).contains("passed=1 stale=3 failed=2 skipped=1", "to exist");

        Files.createFile(folder.resolve("mended"));

        assertThat(execute("passes_once", "skips", "fails_until_mended")).isEqualTo(2);
        assertThat(execute("passes_once", "fails_until_mended")).isZero();
    }

    @Test
    void a_part_fails_at_the_limit() throws IOException {
        try (Worker worker = new Worker(part -> jvm())) {
            assertThat(worker.run(parts("hangs").get(0), folder.resolve("log"), Duration.ofMillis(50)))
                    .isEqualTo(Result.FAILED);
        }
    }

    @Tag("slow")
    @Test
    void only_a_whole_pass_on_unchanged_inputs_is_recorded_and_each_repetition_is_a_part() throws Exception {
        assertThat(execute("skips_one", "repeats", "edits_its_input")).isEqualTo(1);

        assertThat(folder.resolve("passes/k").toFile().list()).containsExactly("m%2FSamples%23repeats%232");
        assertThat(printed.toString(UTF_8))
                .contains("not recorded, since m/input has changed during the run", "failed=1 skipped=1");
    }

    @Tag("slow")
    @Test
    void a_failure_revokes_a_pass_with_the_same_inputs() throws Exception {
        HeavyPart part = parts("exits").get(0);
        passes().add(part, 7);
        assertThat(passes().holdsFor(part)).isTrue();

        assertThat(execute(parts("exits"), "--again")).isEqualTo(1);

        assertThat(passes().holdsFor(part)).isFalse();
    }

    @Tag("medium")
    @Test
    void the_status_is_0_only_if_each_part_has_a_pass_with_its_key() throws IOException {
        passes().add(named("a").get(0), 1);
        passes().add(new HeavyPart("T#a", "", INPUTS, "old"), 1);
        passes().add(new HeavyPart("T#stale", "", INPUTS, "old"), 1);
        Files.createFile(folder.resolve("passes/k/m%2FT%23torn"));
        Files.writeString(folder.resolve("times"), "m/T#new\t1\n");

        assertThat(status("a")).isZero();
        assertThat(List.of(status("a", "stale"), status("a", "torn"), status("a", "new")))
                .containsOnly(2);
    }

    @Test
    void a_pass_replaces_the_time_of_its_part_on_request_and_those_of_deleted_parts_go() throws IOException {
        String before = "m/T#b\t30\r\nm/T#a\t5\nm/T#deleted\t9\n";
        Path times = Files.writeString(folder.resolve("times"), before);

        passes().add(named("a").get(0), 100);
        assertThat(times).hasContent(before);
        assertThat(named("a", "b", "new")).map(passes()::seconds).containsExactly(100L, 30L, 120L);

        passes().writeTimes(named("b", "a", "new"));
        assertThat(times).hasContent("m/T#a\t100\nm/T#b\t30");
    }

    @Test
    void each_part_is_in_one_slice() {
        assertThat(new Options("--slice", "0/2").select(named("a", "b", "c"))).isEqualTo(named("a", "c"));
        assertThat(new Options("--slice", "1/2").select(named("a", "b", "c"))).isEqualTo(named("b"));
    }

    @Test
    void a_selection_of_nothing_is_refused() {
        assertThat(new Options("T#a").select(named("a#1", "a#2", "ab"))).isEqualTo(named("a#1", "a#2"));
        assertThatThrownBy(() -> new Options("m", "Sample").select(named("a")))
                .hasMessage("'Sample' is no option and names no heavy test; see --help");
        assertThatThrownBy(() -> new Options("--slice", "1/2").select(named("a")))
                .hasMessage("no heavy test is selected; choose another slice");
        assertThatThrownBy(() -> new Options("--slice", "7/7"))
                .hasMessage("--slice is '7/7'; write i/k with 0 <= i < k");
    }
}
