package dev.earshot.lint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("medium")
class LintTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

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
    @Execution(ExecutionMode.CONCURRENT)
    void the_files_that_are_not_exempt_have_no_finding(Lint lint) throws Exception {
        // .ci/run sets it for each change; its stage lint checks all files
        String since = System.getenv("EARSHOT_LINT_SINCE");
        List<Path> sources = since == null ? lint.sources(ROOT) : lint.sourcesChangedSince(since, ROOT);

        assertThat(lint.sources(ROOT))
                .anyMatch(file -> file.startsWith(ROOT.resolve("specs")))
                .anyMatch(file -> file.startsWith(ROOT.resolve("maven/plugin")));
        assertThat(String.join("\n", lint.findings(ROOT, sources, classes))).isEmpty();
    }

    @Test
    void edited_added_and_untracked_files_have_changed_and_others_have_not() throws Exception {
        for (String type : List.of("Same", "Edited", "Old")) {
            plant("main", type, "");
        }
        Lint.git(planted, "init");
        Lint.git(planted, "add", ".");
        Lint.git(planted, "-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "-m", "first");
        for (String type : List.of("Edited", "Old", "Added")) {
            plant("main", type, "// more");
        }
        Lint.git(planted, "add", ".");
        plant("main", "Untracked", "");

        assertThat(Lint.MAIN.sourcesChangedSince("HEAD", planted))
                .map(file -> file.getFileName().toString())
                .containsExactly("Added.java", "Edited.java", "Untracked.java");
    }

    @Test
    void no_file_is_added_to_the_exempt_ones() throws Exception {
        List<String> exempt = Files.readAllLines(ROOT.resolve(Lint.EXEMPT));

        assertThat(exempt.stream().map(ROOT::resolve).filter(Files::exists).count())
                .as("the entry of a deleted file does not pass to a new file of that name")
                .isLessThanOrEqualTo(1373);
        assertThat(fingerprint(exempt))
                .as("mend the findings in a new file instead of making it exempt")
                .isEqualTo("1ed0ef4b8c9b2756a15299aab15e0246d1e04c27fa55d5027f028647e1b0ac63");
    }

    @Test
    void an_exempt_file_may_move_but_not_be_joined_or_replaced_by_another() throws Exception {
        String exempt = fingerprint(List.of("a/src/main/java/a/A.java", "b/src/main/java/b/B.java"));

        assertThat(fingerprint(List.of("b/src/main/java/b/B.java", "c/d/src/main/java/c/A.java")))
                .isEqualTo(exempt);
        assertThat(List.of(
                        fingerprint(List.of(
                                "a/src/main/java/a/A.java", "b/src/main/java/b/B.java", "b/src/main/java/b/A.java")),
                        fingerprint(List.of("a/src/main/java/a/A.java", "b/src/main/java/b/C.java")),
                        fingerprint(List.of("a/src/main/java/a/A.java", "b/src/test/java/b/B.java"))))
                .doesNotContain(exempt);
    }

    @Test
    void a_null_dereference_is_found_in_a_new_file_and_not_in_an_exempt_one() throws IOException {
        plant("main", "New", DEREFERENCE.formatted("New"));
        plant("main", "Old", DEREFERENCE.formatted("Old"));

        assertThat(Lint.MAIN.findings(planted, Lint.MAIN.sources(planted), classes))
                .singleElement()
                .asString()
                .contains("New.java:4", "[NullAway]");
    }

    @Test
    void new_main_code_must_be_null_marked() throws IOException {
        plant("main", "New", "class New {}");

        assertThat(Lint.MAIN.findings(planted, Lint.MAIN.sources(planted), classes))
                .singleElement()
                .asString()
                .contains("[RequireExplicitNullMarking]");
    }

    @Test
    void a_warning_in_a_new_test_is_a_finding() throws IOException {
        plant("test", "New", "class New { byte[] of(String text) { return text.getBytes(); } }");

        assertThat(Lint.TEST.findings(planted, Lint.TEST.sources(planted), classes))
                .singleElement()
                .asString()
                .contains("[DefaultCharset]");
    }

    /** A hash of the files' names, and of whether each is main code or a test. Modules and packages are left out. */
    private static String fingerprint(List<String> paths) throws NoSuchAlgorithmException {
        String names = paths.stream()
                .map(path -> path.replaceFirst(".*/src/(\\w+)/.*/", "$1/"))
                .sorted()
                .collect(Collectors.joining("\n"));
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(names.getBytes(UTF_8)));
    }

    private void plant(String folder, String type, String text) throws IOException {
        Path sources = Files.createDirectories(planted.resolve("maven/lint/src/" + folder + "/java/planted"));
        Files.writeString(sources.resolve(type + ".java"), "package planted; " + text);
        Files.writeString(planted.resolve("maven/lint/pom.xml"), "");
        Files.writeString(planted.resolve(Lint.EXEMPT), "maven/lint/src/main/java/planted/Old.java\n");
    }
}
