package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** The {@code earshot-cli.jar} of the previous release, which the property {@code previous.jar} names. */
public final class PreviousJar {
    private PreviousJar() {}

    /** Without the property, the calling test is skipped. It fails instead if the variable {@code CI} is set. */
    public static Path require() {
        String jar = System.getProperty("previous.jar", "");
        assumeTrue(!jar.isEmpty() || System.getenv("CI") != null, "-Dprevious.jar names no earlier release");
        assertThat(Path.of(jar))
                .as("-Dprevious.jar; .ci/previous-release builds it")
                .isRegularFile();
        return Path.of(jar);
    }
}
