package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.store.KeptText;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The tables of docs/reference/limits.md, and what commands say past a limit. */
class LimitsTest {
    /** A figure, and in a comment the constant that it states. */
    private static final Pattern FIGURE =
            Pattern.compile("([0-9][0-9,]*)(?: (\\w+))? ?<!-- ([\\w.$]+)#(\\w+)(?:\\.(\\w+))? -->");

    private static final Map<String, Long> UNITS =
            Map.of("KiB", 1L << 10, "MiB", 1L << 20, "MB", 1_000_000L, "GB", 1_000_000_000L);

    @TempDir
    Path folder;

    private void refused(String line, String why) {
        Ran ran = Ran.in(folder, line.split(" ", -1));

        assertThat(ran.err()).startsWith("error: ").contains(why).hasLineCount(1);
        assertThat(ran.exit()).isEqualTo(3);
    }

    private void grow(String name, long bytes) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(folder.resolve(name).toFile(), "rw")) {
            file.setLength(bytes);
        }
    }

    @Test
    void every_figure_in_the_table_is_that_of_its_constant() throws Exception {
        List<String> rows = Files.readAllLines(Repository.root().resolve("docs/reference/limits.md")).stream()
                .takeWhile(line -> !line.equals("## Memory and the JVM"))
                .filter(line -> line.startsWith("| ") && !line.startsWith("| input | limit |"))
                .toList();

        assertThat(rows).hasSizeGreaterThan(35);
        for (String row : rows) {
            Matcher figure = FIGURE.matcher(row.split("\\|", -1)[2]);
            assertThat(figure.replaceAll("")).as("figures without a constant").doesNotContainPattern("[0-9]");
            for (figure.reset(); figure.find(); ) {
                Field constant = Class.forName("dev.earshot." + figure.group(3)).getDeclaredField(figure.group(4));
                constant.setAccessible(true);
                Object value = constant.get(null);
                if (figure.group(5) != null) {
                    Field part = value.getClass().getDeclaredField(figure.group(5));
                    part.setAccessible(true);
                    value = part.get(value);
                }
                long unit = figure.group(2) == null ? 1 : UNITS.getOrDefault(figure.group(2), 1L);

                assertThat(Long.parseLong(figure.group(1).replace(",", "")) * unit)
                        .as(row)
                        .isEqualTo(((Number) value).longValue());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sample OneThirdRule --n 3 --length",
                "sample OneThirdRule --n 3 --values",
                "explore OneThirdRule --n 3 --values",
                "explore OneThirdRule --n 3 --threads",
                "run OneThirdRule --n 3 --in-flight",
                "worker group.conf p0 --threads"
            })
    void a_count_of_things_that_take_memory_has_a_limit(String line) {
        refused(line + " 2000000000", "2000000000 is above the limit of ");
    }

    @Test
    void more_instances_at_a_time_than_the_heap_holds_are_refused() {
        refused("run OneThirdRule --n 1000 --instances 1000000 --in-flight 1000000", "lower --in-flight");
    }

    @Test
    void a_budget_of_time_holds_while_the_initial_states_of_many_values_are_listed() {
        Ran ran = Ran.in(folder, "explore OneThirdRule --n 3 --values 2000 --budget time=100ms".split(" ", -1));

        assertThat(ran.exit()).isEqualTo(2);
        assertThat(ran.both()).contains("undecided: more than ");
    }

    @Test
    void a_trace_of_more_processes_than_the_heap_holds_is_refused() throws IOException {
        Files.writeString(folder.resolve("wide.json"), """
                {"#meta": {"earshot": {"version": 1, "protocol": "x", "parameters": {}, "coordinators": [], "coins": [],
                  "inputs": [INPUTS]}},
                 "vars": ["round", "phase", "ho"], "states": [{"round": 0, "phase": 0, "ho": {"#map": []}}]}
                """.replace("INPUTS", "0,".repeat(999_999) + "0"));

        refused("replay wide.json", "1000000 processes are too many:");
    }

    @Test
    void the_files_of_an_experiment_are_refused_past_their_limits_and_a_torn_log_is_not() throws IOException {
        Files.writeString(folder.resolve("e.yaml"), "protocol: OneThirdRule\nn: 3\nrepetitions: 2\n");
        String run = "experiment e.yaml --out out";
        assertThat(Ran.in(folder, run.split(" ", -1)).exit()).isZero();
        String runs = Files.readString(folder.resolve("out/runs.csv"));

        Files.write(folder.resolve("out/runs.log"), new byte[] {'0', ',', (byte) 0xC3, 0, 0});
        assertThat(Ran.in(folder, run.split(" ", -1)).exit()).isZero();
        assertThat(folder.resolve("out/runs.csv")).hasContent(runs);

        // else the grown file would first be copied, as an edited result
        Files.delete(folder.resolve("out/.earshot-written-1"));
        for (long bytes : new long[] {5 << 20, 2_000_000_001L}) {
            grow("out/runs.csv", bytes);
            refused(run, ", which is the limit");
            refused("experiment compare out out", ", which is the limit");
        }
    }

    @Test
    void a_file_of_the_cache_that_has_no_end_counts_as_missing() {
        assertThat(KeptText.read(Path.of("/dev/zero"))).isEmpty();
    }

    @Test
    void a_missing_include_is_an_error() throws IOException {
        Files.writeString(
                folder.resolve("g.conf"),
                "name = g\nmembers = [{ host = localhost, port = 1 }]\ntls {}\ninclude \"no\"");

        refused("certificates g.conf", "an include is not found");
    }

    @Tag("medium")
    @Test
    void running_out_of_memory_is_one_line_and_bad_input() throws Exception {
        Files.writeString(folder.resolve("long.json"), "[" + "[],".repeat(2_000_000) + "[]]");

        assertRunsOutOfMemory(Main.class, "replay", "long.json");
    }

    @Tag("medium")
    @Test
    void so_it_is_if_the_heap_stays_full() throws Exception {
        assertRunsOutOfMemory(Hoarder.class);
    }

    /** Fills the heap and releases nothing, as when the main thread fails while the command's thread goes on. */
    static final class Hoarder {
        static Object[] chain = {};

        private Hoarder() {}

        public static void main(String[] args) {
            Thread.setDefaultUncaughtExceptionHandler(new Main.Uncaught(Thread.currentThread(), System.err));
            // the first failures still free what soft references and cleaners hold
            for (int failures = 0; ; failures++) {
                try {
                    fill();
                } catch (Error full) {
                    // naming OutOfMemoryError here would load it on the handler's behalf
                    if (failures == 8) {
                        throw full;
                    }
                }
            }
        }

        private static void fill() {
            while (true) {
                chain = new Object[] {chain};
            }
        }
    }

    private void assertRunsOutOfMemory(Class<?> main, String... arguments) throws Exception {
        ProcessBuilder java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx16m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName());
        java.command().addAll(List.of(arguments));
        Process process = java.directory(folder.toFile()).start();

        assertThat(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("error: Java ran out of memory or threads, with a heap of 15 MiB")
                .doesNotContain("\tat ");
        assertThat(process.waitFor()).isEqualTo(3);
    }
}
