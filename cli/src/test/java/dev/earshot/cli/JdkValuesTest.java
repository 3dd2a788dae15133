package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Algorithms whose fields are a UUID or an Instant. */
@Tag("medium")
class JdkValuesTest {
    @TempDir
    Path folder;

    private Ran earshot(String line) {
        return Ran.onToy(folder, (line + " --classpath classes").split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({
        "java.util.UUID, ffffffff-0000-4000-8000-00000000002a",
        "java.time.Instant, 1969-07-20T20:17:40.123456789Z"
    })
    void they_are_read_run_explored_and_replayed_but_not_proved(String type, String value) throws IOException {
        String source = Files.readString(Repository.root().resolve("maven/distribution/src/neighbours/Stubborn.java"));
        Javac.compiled(folder, "org.other.Stubborn", source.replaceAll("[Bb]oolean", type));

        assertThat(earshot("run Stubborn --n 2 --inputs " + value + "," + value).both())
                .contains(value, "decided=1");
        assertThat(earshot("run Stubborn --n 2 --inputs tea,tea").err()).contains("\"tea\" is not a");
        assertThat(earshot("explore Stubborn --n 2").both()).contains("REFUTED");
        String replay = earshot("sample Stubborn --n 2").both().replaceFirst("(?s).* (replay \\S+json).*", "$1");
        assertThat(earshot(replay).both()).contains("REFUTED");
        assertThat(earshot("verify Stubborn").both())
                .contains(type, "cannot be kept in a proof")
                .doesNotContain("PROVED");
    }
}
