package dev.earshot.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.verify.VerifyCommand;
import dev.earshot.verifier.store.CacheFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProjectCacheTest {
    private static final Path TEMPLATES = Path.of("src/main/resources/dev/earshot/cli/project");
    private static final String KEY = "ab".repeat(32);

    @TempDir
    Path caches;

    /** The plugin and the Gradle task run the command with the caches of their process. */
    @ParameterizedTest
    @CsvSource({
        "maven/pom.xml, <earshot.cache>(.*)</earshot.cache>",
        "gradle/build.gradle.kts, earshot.cache.*getOrElse\\(\"(.*)\"\\)"
    })
    void the_command_finds_what_the_test_of_a_new_project_has_stored(String build, String pattern) throws IOException {
        Matcher setting = Pattern.compile(pattern).matcher(Files.readString(TEMPLATES.resolve(build)));
        assertThat(setting.find()).isTrue();

        CacheFolder.store(setting.group(1), environment()).write(KEY, "proved");

        assertThat(VerifyCommand.store(Console.ofProcess(environment())).read(KEY))
                .contains("proved");
    }

    @Test
    void an_empty_setting_names_no_store() {
        assertThat(CacheFolder.store("", environment()).isNone()).isTrue();
    }

    @Test
    void any_other_setting_names_a_folder() {
        CacheFolder.store(caches.resolve("own").toString(), environment()).write(KEY, "proved");

        assertThat(caches.resolve("own/ab/" + KEY)).exists();
        assertThat(caches.resolve("earshot")).doesNotExist();
    }

    private Map<String, String> environment() {
        return Map.of("XDG_CACHE_HOME", caches.toString());
    }
}
