package dev.earshot.verifier.prove.smt;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UnsupportedPlatformExceptionTest {
    @TempDir
    Path folder;

    @Test
    void musl_is_known_by_its_loader() throws IOException {
        assertThat(UnsupportedPlatformException.isMusl(folder)).isFalse();
        assertThat(UnsupportedPlatformException.isMusl(folder.resolve("none"))).isFalse();

        Files.createFile(folder.resolve("ld-musl-x86_64.so.1"));

        assertThat(UnsupportedPlatformException.isMusl(folder)).isTrue();
    }
}
