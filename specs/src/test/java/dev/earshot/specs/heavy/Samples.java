package dev.earshot.specs.heavy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts that {@link HeavyTest} runs in child JVMs. */
@EnabledIfSystemProperty(named = "heavy.samples", matches = "true")
class Samples {
    @Test
    void passes_once() throws IOException {
        Files.createFile(Path.of("ran"));
    }

    @Test
    void fails_until_mended() {
        assertThat(Path.of("mended")).exists();
    }

    @Test
    void exits() {
        Runtime.getRuntime().halt(0);
    }

    @Test
    void skips() {
        abort();
    }

    @RepeatedTest(2)
    void repeats(RepetitionInfo repetition) {
        assertThat(repetition.getCurrentRepetition()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void skips_one(boolean runs) {
        assumeTrue(runs);
    }

    @Test
    void edits_its_input() throws IOException {
        Files.writeString(Path.of("m/input"), "edited");
    }

    @Test
    void hangs() throws InterruptedException {
        new CountDownLatch(1).await();
    }
}
