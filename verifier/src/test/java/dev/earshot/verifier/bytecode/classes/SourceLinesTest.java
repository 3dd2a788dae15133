package dev.earshot.verifier.bytecode.classes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.transition.CodePlace;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SourceLinesTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "windows-1252"})
    void a_line_is_quoted_in_any_encoding(String charset, @TempDir Path root) throws IOException {
        Files.writeString(
                root.resolve("Vote.java"), "class Vote {\r\n  int x; // Zürich\r\n}", Charset.forName(charset));

        assertThat(new SourceLines(List.of(root)).line(SourceLinesTest.class, new CodePlace("Vote.java", 2, "")))
                .contains(charset.startsWith("UTF") ? "  int x; // Zürich" : "  int x; // Z\uFFFDrich");
    }
}
