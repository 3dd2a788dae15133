package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** The {@code earshot-cli.jar} of the previous release, which the variable {@code EARSHOT_PREVIOUS_JAR} names. */
public final class PreviousJar {
    private PreviousJar() {}

    /** Without the variable, the calling test is skipped. It fails instead if the variable {@code CI} is set. */
    public static Path require() {
        String jar = System.getenv().getOrDefault("EARSHOT_PREVIOUS_JAR", "");
        assumeTrue(!jar.isEmpty() || System.getenv("CI") != null, "EARSHOT_PREVIOUS_JAR names no earlier release");
        assertThat(Path.of(jar))
                .as("EARSHOT_PREVIOUS_JAR; .ci/previous-release builds it")
                .isRegularFile();
        return Path.of(jar);
    }
}
