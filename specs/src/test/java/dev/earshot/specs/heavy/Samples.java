package dev.earshot.specs.heavy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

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

    @Test
    void hangs() throws InterruptedException {
        new CountDownLatch(1).await();
    }
}
