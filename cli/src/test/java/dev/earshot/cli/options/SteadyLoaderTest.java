package dev.earshot.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SteadyLoaderTest {
    @TempDir
    Path folder;

    private byte[] compiled(int value) throws IOException {
        Path source = Files.writeString(
                folder.resolve("One.java"), "public class One { public static int x = " + value + "; }");
        ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString());
        return Files.readAllBytes(folder.resolve("One.class"));
    }

    @Tag("medium")
    @Test
    void what_runs_and_what_is_read_stay_the_same_whichever_comes_first() throws Exception {
        URL[] places = {folder.toUri().toURL()};
        byte[] first = compiled(1);
        try (SteadyLoader loading = new SteadyLoader("one", places, null);
                SteadyLoader reading = new SteadyLoader("two", places, null)) {
            Class<?> loaded = loading.loadClass("One");
            reading.getResourceAsStream("One.class").close();

            assertThat(compiled(2)).isNotEqualTo(first);

            assertThat(loaded.getResourceAsStream("One.class")).hasBinaryContent(first);
            assertThat(reading.loadClass("One").getField("x").get(null)).isEqualTo(1);
        }
    }
}
