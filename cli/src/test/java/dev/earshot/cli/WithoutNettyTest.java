package dev.earshot.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands other than {@code log} do not pay for loading Netty. */
@Tag("slow")
class WithoutNettyTest {
    @Test
    void the_help_of_all_commands_loads_no_class_of_netty() throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-verbose:class",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "--help")
                .redirectErrorStream(true)
                .start();
        String loaded = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).isZero();
        assertThat(loaded.lines().filter(line -> line.contains(" dev.earshot.cli.log.")))
                .isNotEmpty();
        assertThat(loaded.lines().filter(line -> line.contains(" io.netty."))).isEmpty();
    }
}
