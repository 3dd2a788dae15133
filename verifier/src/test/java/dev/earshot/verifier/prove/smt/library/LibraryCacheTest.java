package dev.earshot.verifier.prove.smt.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LibraryCacheTest {
    private static final FileTime LONG_AGO = FileTime.fromMillis(1_000_000);

    @TempDir
    Path folder;

    private Path unpack(String content) throws IOException {
        Path file = Files.createTempFile(folder, "", ".jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(file))) {
            out.putNextEntry(new ZipEntry("linux/lib.so"));
            out.write(content.getBytes(StandardCharsets.UTF_8));
        }
        try (ZipFile jar = new ZipFile(file.toFile())) {
            return new LibraryCache(folder.resolve("cache/z3"))
                    .unpack(jar, "linux/", List.of("lib.so"))
                    .resolve("lib.so");
        }
    }

    @Test
    void a_library_is_written_once_and_another_build_beside_it() throws IOException {
        Path library = Files.setLastModifiedTime(unpack("code"), LONG_AGO);

        assertThat(unpack("other")).hasContent("other");
        assertThat(unpack("code")).isEqualTo(library).hasContent("code");
        assertThat(Files.getLastModifiedTime(library)).isEqualTo(LONG_AGO);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "co", "cope", "code and more"})
    void a_damaged_copy_is_replaced(String damaged) throws IOException {
        Files.writeString(unpack("code"), damaged);

        assertThat(unpack("code")).hasContent("code");
    }

    @Test
    void concurrent_starts_all_see_the_whole_library() throws Exception {
        String content = "code".repeat(100_000);
        Callable<Boolean> start = () -> Files.readString(unpack(content)).equals(content);
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            for (Future<Boolean> isWhole : threads.invokeAll(Collections.nCopies(8, start))) {
                assertThat(isWhole.get()).isTrue();
            }
        } finally {
            threads.shutdown();
        }

        assertThat(unpack(content).getParent().toFile().list()).containsExactly("lib.so");
    }

    @Test
    void what_a_killed_start_left_is_deleted_but_not_what_another_is_writing() throws IOException {
        Path copy = unpack("code").getParent();
        Files.setLastModifiedTime(Files.createFile(copy.resolve("old.part")), LONG_AGO);
        Files.createFile(copy.resolve("new.part"));

        unpack("code");

        assertThat(copy.toFile().list()).containsExactlyInAnyOrder("lib.so", "new.part");
    }

    @ParameterizedTest
    @ValueSource(strings = {".", "..", "../.."})
    void a_copy_that_others_could_replace_is_not_used(String above) throws IOException {
        Path open = unpack("code").resolveSibling(above).normalize();
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwxrwx"));

        assertThatIOException().isThrownBy(() -> unpack("code")).withMessage("another user can change " + open);
    }
}
