package dev.earshot.verifier.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.pipeline.search.Fuse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class LemmaDirectoryTest {
    private static final Protocol<?> FUSE = Protocol.of(Fuse::new);
    private static final String FIRST = "earshot-lemmas 1\nalways true\n";
    private static final String SECOND = "earshot-lemmas 1\nalways false\n";

    private final LemmaDirectory folder;
    private final Path file;

    LemmaDirectoryTest(@TempDir Path path) {
        folder = new LemmaDirectory(path, true);
        file = folder.file(FUSE);
    }

    @Test
    void a_file_as_it_was_written_needs_no_copy_whatever_ends_its_lines() throws IOException {
        assertThat(folder.write(FUSE, FIRST)).isEmpty();
        Files.writeString(file, Files.readString(file).replace("\n", "\r\n"));

        assertThat(folder.write(FUSE, SECOND)).isEmpty();
        assertThat(LemmaDirectory.linesOf(folder.read(FUSE))).containsExactly("earshot-lemmas 1", "always false");
    }

    @Test
    void a_file_without_a_hash_is_copied_if_it_would_lose_a_line_and_no_copy_is_replaced() throws IOException {
        Files.writeString(file, FIRST);
        assertThat(folder.write(FUSE, FIRST)).isEmpty();

        Files.writeString(file, FIRST);
        Path first = folder.write(FUSE, SECOND).orElseThrow();
        Files.write(file, new byte[LemmaDirectory.MAX_BYTES + 1]);
        Path second = folder.write(FUSE, SECOND).orElseThrow();

        assertThat(first).hasContent(FIRST);
        assertThat(second).hasFileName(file.getFileName() + ".edited-2").hasSize(LemmaDirectory.MAX_BYTES + 1);
    }
}
