package dev.earshot.verifier.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CacheFolderTest {
    private static final int OTHER_USER = 4711;

    @TempDir
    Path folder;

    @Test
    void the_variables_come_before_the_account_and_nothing_is_written() {
        String home = folder.toString();

        assertThat(CacheFolder.of(Map.of("XDG_CACHE_HOME", "/xdg", "HOME", home), "/account"))
                .contains(Path.of("/xdg/earshot"));
        assertThat(CacheFolder.of(Map.of("HOME", home), "/account")).contains(folder.resolve(".cache/earshot"));
        assertThat(CacheFolder.of(Map.of(), "/account")).contains(Path.of("/account/.cache/earshot"));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void a_user_without_a_home_has_no_cache_in_the_working_directory() {
        assertThat(CacheFolder.of(Map.of(), "?")).isEmpty();
        assertThat(CacheFolder.of(Map.of("XDG_CACHE_HOME", "cache", "HOME", ""), "?"))
                .isEmpty();
    }

    @Test
    void root_leaves_the_home_of_another_user_alone_unless_it_has_a_cache_there() throws IOException {
        assumeTrue(Files.getAttribute(folder, "unix:uid").equals(0), "only root can give a folder away");
        Files.setAttribute(folder, "unix:uid", OTHER_USER);
        Map<String, String> sudo = Map.of("HOME", folder.toString());

        assertThat(CacheFolder.of(sudo, "/account")).contains(Path.of("/account/.cache/earshot"));

        Path earlier = Files.createDirectories(folder.resolve(".cache/earshot"));
        assertThat(CacheFolder.of(sudo, "/account")).contains(earlier);
    }
}
