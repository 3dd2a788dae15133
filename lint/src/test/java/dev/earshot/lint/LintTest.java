package dev.earshot.lint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("medium")
class LintTest {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent();

    private static final String DEREFERENCE = """
            @org.jspecify.annotations.NullMarked
            class %s {
                int length(@org.jspecify.annotations.Nullable String text) {
                    return text.length();
                }
            }
            """;

    @TempDir
    Path planted;

    @TempDir
    Path classes;

    @ParameterizedTest
    @EnumSource
    void the_files_that_are_not_exempt_have_no_finding(Lint lint) throws IOException {
        assertThat(lint.sources(ROOT)).isNotEmpty();
        assertThat(String.join("\n", lint.findings(ROOT, classes))).isEmpty();
    }

    @Test
    void the_list_of_exempt_files_does_not_change() throws Exception {
        String list = String.join("\n", Files.readAllLines(ROOT.resolve("lint/exempt.txt")));

        assertThat(HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(list.getBytes(UTF_8))))
                .as("mend the findings in a new file instead of making it exempt")
                .isEqualTo("365bcb6195af1a93d40a4c5d32a963cd0a0a4bdabebae1cb9e301d538c14095a");
    }

    @Test
    void a_null_dereference_is_found_in_a_new_file_and_not_in_an_exempt_one() throws IOException {
        plant("main", "New", DEREFERENCE.formatted("New"));
        plant("main", "Old", DEREFERENCE.formatted("Old"));

        assertThat(Lint.MAIN.findings(planted, classes))
                .singleElement()
                .asString()
                .contains("New.java:4", "[NullAway]");
    }

    @Test
    void new_main_code_must_be_null_marked() throws IOException {
        plant("main", "New", "class New {}");

        assertThat(Lint.MAIN.findings(planted, classes))
                .singleElement()
                .asString()
                .contains("[RequireExplicitNullMarking]");
    }

    @Test
    void a_warning_in_a_new_test_is_a_finding() throws IOException {
        plant("test", "New", "class New { byte[] of(String text) { return text.getBytes(); } }");

        assertThat(Lint.TEST.findings(planted, classes))
                .singleElement()
                .asString()
                .contains("[DefaultCharset]");
    }

    private void plant(String folder, String type, String text) throws IOException {
        Path sources = Files.createDirectories(planted.resolve("lint/src/" + folder + "/java/planted"));
        Files.writeString(sources.resolve(type + ".java"), "package planted; " + text);
        Files.writeString(planted.resolve("lint/pom.xml"), "");
        Files.writeString(planted.resolve("lint/exempt.txt"), "lint/src/main/java/planted/Old.java\n");
    }
}
