package dev.earshot.specs.engine.plumbing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlumbingTest {
    @TempDir
    Path folder;

    @Test
    void deleting_a_folder_spares_what_its_links_lead_to() throws IOException {
        Path kept = folder.resolve("kept/file");
        Path doomed = folder.resolve("doomed");
        WholeFiles.replace(kept, "kept");
        WholeFiles.replace(doomed.resolve("deep/file"), "gone");
        Files.createSymbolicLink(doomed.resolve("link"), kept.getParent());

        FolderTree.delete(doomed);

        assertThat(doomed).doesNotExist();
        assertThat(kept).hasContent("kept");
    }

    @Test
    void a_replacement_that_fails_leaves_no_file_behind() throws IOException {
        WholeFiles.replace(folder.resolve("taken/file"), "old");

        assertThatIOException().isThrownBy(() -> WholeFiles.replace(folder.resolve("taken"), "new"));

        assertThat(folder.toFile().list()).containsExactly("taken");
    }

    @Test
    void text_stays_text_in_markup() {
        assertThat(XmlText.content("<a b=\"&\">\n\0")).isEqualTo("&lt;a b=&quot;&amp;&quot;&gt;\n\\u0000");
        assertThat(XmlText.attribute("a\n\tb")).isEqualTo("a&#10;&#9;b");
    }
}
