package dev.earshot.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundledArtifactsTest {
    @Test
    void the_repository_is_beside_the_jar_or_in_the_root_of_its_clone(@TempDir Path folder) throws IOException {
        Path jar = Files.createDirectories(folder.resolve("cli/target")).resolve("earshot-cli.jar");
        assertThat(BundledArtifacts.near(jar)).isEqualTo(folder.resolve("cli/target/repository"));

        Files.createFile(folder.resolve("cli/pom.xml"));
        assertThat(BundledArtifacts.near(jar)).isEqualTo(folder.resolve("target/repository"));
    }
}
