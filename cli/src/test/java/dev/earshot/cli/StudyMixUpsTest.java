package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A study takes no file, argument or text for another. */
@Tag("medium")
class StudyMixUpsTest {
    private static final String GROW = """
            import dev.earshot.runtime.policy.*;
            import java.time.Duration;
            public final class Grow implements TimeoutPolicy {
                private final long first, step;
                public Grow(Duration first, Duration step) { this.first = first.toNanos(); this.step = step.toNanos(); }
                public Grow(String label) { this(Duration.ofMillis(20), Duration.ZERO); }
                @Override public Timeouts forProcess(int n, int r) { return (kind, expired) -> first + expired * step; }
            }
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void writePolicy() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("study")).resolve("Grow.java"), GROW);
    }

    private Ran study(String keys, String... options) throws IOException {
        Files.writeString(
                folder.resolve("study/s.yaml"),
                "protocol: LastVoting\nrules: plain\nrepetitions: 2\ninstances: 2\n" + keys);
        return Ran.in(
                folder,
                ("experiment study/s.yaml --out o " + String.join(" ", options))
                        .strip()
                        .split(" ", -1));
    }

    @Test
    void labels_bind_by_name() throws IOException {
        Ran ran = study("""
                sources: Grow.java
                crash: p0
                timeout: ["class:Grow(first 20ms, step 500ms)", "class:Grow(step 500ms, first 20ms)", "class:Grow(step 500ms, 20ms)"]
                """);

        assertThat(ran.out().lines().filter(line -> line.strip().startsWith("class:Grow")))
                .as(ran.both())
                .hasSize(3)
                .allMatch(line -> line.contains(" 560"));
    }

    @Test
    void labels_are_refused_if_the_class_has_no_names_for_them() throws IOException {
        int javac = ToolProvider.getSystemJavaCompiler()
                .run(
                        null,
                        null,
                        null,
                        "-proc:none",
                        "-d",
                        folder.resolve("classes").toString(),
                        folder.resolve("study/Grow.java").toString());

        Ran ran = study("timeout: class:Grow(step 500ms, first 20ms)", "--classpath classes");

        assertThat(javac).isZero();
        assertThat(ran.exit()).isEqualTo(3);
        assertThat(ran.err())
                .contains("Grow was compiled without the names of its parameters, so 'step' may be any of them;"
                        + " leave the labels out, or compile it with javac -g");
    }

    @Test
    void two_different_files_of_one_name_are_refused() throws IOException {
        Files.writeString(folder.resolve("study/link.csv"), "200\n");
        Files.writeString(folder.resolve("link.csv"), "4\n");
        Files.writeString(folder.resolve("Grow.java"), GROW + "// another\n");

        assertThat(study("delay: measured(link.csv, ms, one way)").err()).contains("'link.csv' may be", "which differ");
        assertThat(study("sources: Grow.java").err()).contains("'Grow.java' may be", "which differ");

        Files.writeString(folder.resolve("link.csv"), "200\n");
        assertThat(study("delay: measured(link.csv, ms, one way)").exit()).isZero();
    }

    @Test
    void a_stored_study_opens_although_its_delay_file_is_no_longer_read() throws IOException {
        Files.writeString(folder.resolve("study/link.csv"), "4\n");
        assertThat(study("delay: measured(link.csv, ms, one way)").exit()).isZero();
        Files.writeString(folder.resolve("study/link.csv"), "4\n", StandardCharsets.UTF_16LE);

        assertThat(study("delay: measured(link.csv, ms, one way)").exit()).isZero();
    }

    @Test
    void a_stored_study_opens_although_its_delay_file_and_the_copy_are_in_a_code_page() throws IOException {
        Files.writeString(folder.resolve("study/link.csv"), "größe\n4\n");
        Ran made = study("delay: measured(link.csv, ms, one way)");
        try (Stream<Path> files = Files.walk(folder)) {
            List<Path> both = files.filter(it -> it.endsWith("link.csv")).toList();
            assertThat(both).as(made.err()).hasSize(2);
            for (Path file : both) {
                Files.writeString(file, "größe\n4\n", StandardCharsets.ISO_8859_1);
            }
        }

        Ran opened = study("delay: measured(link.csv, ms, one way)");

        assertThat(opened.exit()).as(opened.err()).isZero();
        assertThat(opened.out()).contains("RESULT runs=");
    }

    @Test
    void no_cell_of_a_table_is_a_formula() throws IOException {
        String keys = "sources: Grow.java\ntimeout: \"class:Grow(label {=2*3, @SUM})\"";

        assertThat(study(keys).exit()).isZero();

        for (String table : List.of("runs.csv", "plots/main.csv")) {
            assertThat(Files.readString(folder.resolve("o").resolve(table)))
                    .contains(",'=2*3", ",'@SUM")
                    .doesNotContainPattern("(?m)(^|,)\"?[=@]");
        }
        assertThat(study(keys).exit()).isZero();
    }
}
