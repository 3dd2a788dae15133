package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AmbiguousImportTest {
    private static final String CURE = "import dev.earshot.log.Read;";

    @TempDir
    Path folder;

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"import", "import static"})
    void the_import_that_the_page_on_actors_gives_tells_the_two_types_named_read_apart(String keyword)
            throws IOException {
        String program = "import dev.earshot.log.*; " + keyword + " dev.earshot.runtime.typed.MemberBehavior.*;"
                + " class Both { Read how = Read.LEASE; Command<Integer, Integer> message; }";

        assertThat(compiling(program)).contains("reference to Read is ambiguous");
        assertThat(compiling(CURE + program)).isEmpty();
        assertThat(Repository.root().resolve("docs/deploy/akka.md")).content().contains("`" + CURE + "`");
    }

    private String compiling(String source) throws IOException {
        return Javac.run(
                List.of(Files.writeString(folder.resolve("Both.java"), source).toString()));
    }
}
