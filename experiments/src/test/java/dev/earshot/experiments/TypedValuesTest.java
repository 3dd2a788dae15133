package dev.earshot.experiments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.experiments.file.ExperimentFile;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TypedValuesTest {
    private static final String PROTOCOL = "protocol: ToyLastVoting\n";

    @TempDir
    Path folder;

    @Test
    void another_spelling_gives_the_same_seeds() {
        Setting typed = first("loss: 10 %\ntimeout: 0,5 s\ncrash: p0@50 ms\ndelay: [uniform(1 ms, 9 ms), 5 ms]");
        Setting plain = first("loss: 0.1\ntimeout: 0.5s\ncrash: p0@50ms\ndelay: uniform(1ms, 9ms)");

        assertThat(typed.texts()).isEqualTo(plain.texts());
        assertThat(typed.seed(1, 0)).isEqualTo(plain.seed(1, 0));
    }

    @Test
    void a_decimal_comma_is_read_in_parentheses_in_a_list() {
        Setting setting = first("delay: [uniform(0,5ms, 0,5ms)]");

        assertThat(setting.parameters().network().links().between(0, 1).nanos(new SplittableRandom(1)))
                .isEqualTo(500_000);
    }

    @Test
    void the_name_of_a_file_keeps_its_spelling() throws IOException {
        Path file = Files.writeString(folder.resolve("10% at 5 ms, May.csv"), "7\n");

        assertThat(first("delay: measured(\"" + file + "\", ms, one way)").filesRead())
                .containsExactly(file + ": 1 delay, one way, 7 ms; options: ms, one way");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "UTF-8"})
    void an_experiment_file_is_read_in_the_encodings_of_windows(String charset) throws IOException {
        Path file = Files.writeString(folder.resolve("x.yaml"), "question: Köln?\r\n", Charset.forName(charset));

        assertThat(ExperimentFile.read(file, "x.yaml").get(0).values().get(0).text())
                .isEqualTo("Köln?");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '=', textBlock = """
            repetitions: 2000000000                                = 2000000000 runs are too many
            n: 2000000                                             = links between processes are too many
            instances: 2000000000                                  = the limit is 1000000000
            n: 1000|instances: 1000000|load: window(1000000)       = open instances
            crash: random(every 1ms, lasting 1ms)|limit: 100000h   = faults and repairs in a run are too many
            change-at: alternating(1ms, 1ms)|limit: 100000h        = faults and repairs in a run are too many
            delay: "measured(C:\\data\\d.csv, ms)"                 = put a path with backslashes in single quotes
            """)
    void a_number_past_its_limit_is_refused_before_any_run(String lines, String message) {
        assertThatThrownBy(() -> first(lines.replace('|', '\n')))
                .isInstanceOf(BadExperimentException.class)
                .hasMessageContaining(message);
    }

    @Test
    void a_text_past_its_limit_is_refused() throws IOException {
        Path file = Files.writeString(folder.resolve("x.yaml"), "#".repeat(1_000_001));

        assertThatThrownBy(() -> ExperimentFile.read(file, "x.yaml"))
                .hasMessage("x.yaml has more than 1 MB, which is the limit");
        assertThatThrownBy(() -> first("crash: p0" + " + p0".repeat(2000)))
                .hasMessage("x.yaml:2: a value of crash is longer than 10000 characters, which is the limit");
        assertThatThrownBy(() -> first("n: " + "[".repeat(50_000))).isInstanceOf(BadExperimentException.class);
    }

    private static Setting first(String lines) {
        return Toys.read(PROTOCOL + lines).settings().get(0);
    }
}
