package dev.earshot.cli.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FileTransactionTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5})
    void whichever_rename_fails_the_folder_is_as_before(int failing) throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("jars")).resolve("old"), "old");
        Files.writeString(folder.resolve("pom"), "old");
        FileTransaction files = new FileTransaction(folder);
        files.replace("jars");
        files.write("jars/new", "new");
        files.write("pom", "new");
        files.write("config/new", "new");
        AtomicInteger renames = new AtomicInteger();

        assertThatThrownBy(() -> files.commit((from, to) -> {
                    if (renames.incrementAndGet() == failing) {
                        throw new IOException("planted");
                    }
                    Files.move(from, to);
                }))
                .hasMessage("planted");

        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("jars", "pom");
        assertThat(folder.resolve("jars").toFile().list()).containsExactly("old");
        assertThat(folder.resolve("pom")).hasContent("old");
    }

    @Test
    void an_edited_file_keeps_its_permissions() throws IOException {
        Path file = Files.writeString(folder.resolve("gradle.properties"), "old");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        FileTransaction files = new FileTransaction(folder);
        files.write("gradle.properties", "new");

        files.commit();

        assertThat(file).hasContent("new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void a_file_that_cannot_be_written_leaves_no_folder() {
        FileTransaction files = new FileTransaction(folder.resolve("a/b"));
        files.write("first", "text");
        files.write("x".repeat(300), "text");

        assertThatThrownBy(files::commit).isInstanceOf(IOException.class);

        assertThat(folder).isEmptyDirectory();
    }
}
