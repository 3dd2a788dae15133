package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every shell session in the documents prints what the documents say.
 *
 * <p>{@code -Dtranscripts=claims.md,README.md} replays only the pages of these names.
 */
class TranscriptTest {
    /** The pages that every build replays. The stage {@code transcripts} replays all others. */
    private static final Set<String> QUICK = Set.of("README.md");

    /** Has a fresh folder for each page, so that none depends on what another page or an earlier build left behind. */
    @TempDir
    static Path folders;

    @TempDir
    Path folder;

    @TestFactory
    Stream<DynamicTest> the_sessions_of_the_quick_or_named_pages_print_what_they_say() {
        String names = System.getProperty("transcripts", "");
        return pages(names).stream()
                .filter(page -> !names.isEmpty() || !isLeftToCi(page))
                .flatMap(TranscriptTest::replayed);
    }

    @Tag("transcripts")
    @TestFactory
    Stream<DynamicTest> the_sessions_of_all_other_pages_print_what_the_documents_say() {
        return pages("").stream().filter(TranscriptTest::isLeftToCi).flatMap(TranscriptTest::replayed);
    }

    private static boolean isLeftToCi(Path page) {
        return !QUICK.contains(page.getFileName().toString());
    }

    private static Stream<DynamicTest> replayed(Path page) {
        List<Block> blocks = Block.of(page).stream()
                .filter(block -> Set.of("console", "diff").contains(block.language()))
                .toList();
        Path start;
        try {
            start = Files.createTempDirectory(folders, "page");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        // only a page that is written for a clone finds the example files in its folder
        if (blocks.stream()
                .flatMap(block -> block.lines().stream())
                .anyMatch(line -> line.matches("(.*[ =('])?docs/.*"))) {
            assertThat(Transcript.copy(Repository.root().resolve("docs"), start))
                    .isEmpty();
        }
        Transcript transcript = new Transcript(start);
        return blocks.stream()
                .map(block -> DynamicTest.dynamicTest(
                        block.place(), () -> assertThat(transcript.fault(block)).isEmpty()));
    }

    /** The documents whose paths end in one of the names, which are separated by commas; all if there is no name. */
    private static List<Path> pages(String names) {
        List<Path> all = Repository.documents();
        if (names.isEmpty()) {
            return all;
        }
        List<Path> chosen = new ArrayList<>();
        for (String name : names.split(",")) {
            List<Path> named = all.stream().filter(file -> file.endsWith(name)).toList();
            assertThat(named).as("the pages named %s", name).isNotEmpty();
            chosen.addAll(named);
        }
        return chosen;
    }

    @Test
    void pages_are_chosen_by_name_and_an_unknown_name_fails() {
        assertThat(pages("")).isEqualTo(Repository.documents());
        assertThat(pages("model.md,docs/internals/trust.md"))
                .containsExactly(
                        Repository.root().resolve("docs/reference/model.md"),
                        Repository.root().resolve("docs/internals/trust.md"));
        assertThatThrownBy(() -> pages("modle.md")).hasMessageContaining("the pages named modle.md");
    }

    @Test
    void the_installed_command_is_replayed_like_that_of_a_clone() throws IOException {
        assertThat(fault("$ earshot --version", "earshot …")).isEmpty();
        assertThat(fault("$ earshot --version", "something else")).isNotEmpty();
    }

    @Test
    void a_session_that_prints_what_it_says_has_no_fault() throws IOException {
        assertThat(fault(
                        "$ ./earshot completing",
                        "error: unknown command 'completing'; did you mean completion? The commands are …",
                        "$ echo $?",
                        "3"))
                .isEmpty();
    }

    @Test
    void a_line_of_three_dots_stands_for_any_lines() throws IOException {
        assertThat(fault("$ ./earshot --help", "Usage: earshot …", "…", "Open docs/README.md …"))
                .isEmpty();
        assertThat(fault("$ ./earshot --help", "…", "Open docs/README.md …")).isEmpty();
        assertThat(fault("$ ./earshot --help", "Usage: earshot …", "…")).isEmpty();
        assertThat(fault("$ ./earshot --version", "…", "earshot …", "…")).isEmpty();
        assertThat(fault("$ ./earshot --help", "…", "  5  more")).isNotEmpty();
        assertThat(fault("$ ./earshot --help", "…", "internal error")).isNotEmpty();
        assertThat(fault("$ ./earshot --help", "earshot", "…")).isNotEmpty();
    }

    @Test
    void a_session_that_prints_something_else_is_a_fault_with_both_texts() throws IOException {
        assertThat(fault("$ ./earshot run --n 0", "fine"))
                .startsWith("DOC.md:1: $ ./earshot run --n 0\nprints\nerror: ")
                .endsWith("\nwhich is not\nfine");
        assertThat(fault("$ ./earshot --version")).startsWith("DOC.md:1: $ ./earshot --version\nprints\nearshot ");
    }

    @Test
    void a_line_that_goes_on_after_a_backslash_is_one_command() throws IOException {
        assertThat(fault("$ ./earshot \\", "    --version", "earshot …")).isEmpty();
    }

    @Test
    void what_takes_a_shell_or_is_unknown_is_a_fault() throws IOException {
        assertThat(fault("$ ./earshot list | head", "…"))
                .isEqualTo("DOC.md:1: $ ./earshot list | head takes a shell; write plain words, or '…' and \"…\"");
        assertThat(fault("$ make all"))
                .isEqualTo(
                        "DOC.md:1: $ make all cannot be replayed; there are earshot, javac, java, cp, cat FILE, echo $?,"
                                + " git clone, cd and mvn");
        assertThat(fault("./earshot list"))
                .isEqualTo("DOC.md:1: a console block begins with a command, \"$ earshot …\"");
        assertThat(fault()).isEqualTo("DOC.md:1: a console block begins with a command, \"$ earshot …\"");
    }

    @Test
    void the_build_command_of_a_document_is_the_one_that_ci_runs() throws IOException {
        assertThat(fault("$ mvn -B verify", "…")).isEmpty();
        assertThat(fault("$ mvn -B test", "…"))
                .isEqualTo("DOC.md:1: $ mvn -B test is not a line of .ci/run, or is followed by more than a line …");
        assertThat(fault("$ mvn -B verify", "BUILD SUCCESS")).isNotEmpty();
    }

    @Test
    void examples_are_copied_from_the_installed_manual_and_compiled_against_the_installed_jar() throws IOException {
        assertThat(fault(
                        "$ cp -r ~/.local/share/doc/earshot/docs/examples/tutorial .",
                        "$ cd tutorial",
                        "$ javac -cp ~/.local/lib/earshot/earshot-cli.jar -d classes MajorityVote.java"))
                .isEmpty();
        assertThat(folder.resolve("tutorial/classes/tutorial/MajorityVote.class"))
                .exists();
        assertThat(fault("$ cp ~/.local/share/doc/earshot/docs/nothing .")).contains("NoSuchFileException");
        assertThat(fault("$ cd nowhere")).contains("cd: no folder");
        assertThat(fault("$ cat ~/other")).contains("takes a shell");
    }

    @Test
    void a_diff_changes_the_one_place_that_it_quotes() throws IOException {
        Path file = Files.writeString(folder.resolve("A.txt"), "  a\n  b\n  a\n  c\n");

        assertThat(edit("--- A.txt", "-a")).isEqualTo("DOC.md:1: A.txt does not have exactly once\na");
        assertThat(edit("--- A.txt", "-d")).isEqualTo("DOC.md:1: A.txt does not have exactly once\nd");
        assertThat(edit("--- B.txt", "-a")).isEqualTo("DOC.md:1: no earlier command of the page made B.txt");
        assertThat(edit("-a")).isEqualTo("DOC.md:1: a diff block begins with \"--- FILE\"");
        assertThat(edit("--- A.txt", "-a", "+x", " b", "@@", " c", "+y")).isEmpty();
        assertThat(file).hasContent("x\nb\n  a\nc\ny\n");
    }

    @Test
    void words_are_split_as_a_shell_splits_them() {
        assertThat(Transcript.words("./earshot run  'a b' \"c d\" e\\ f --under=g'h'"))
                .isEqualTo(List.of("./earshot", "run", "a b", "c d", "e f", "--under=gh"));
        assertThat(Transcript.words("./earshot 'a")).isEmpty();
        assertThat(Transcript.words("./earshot $HOME")).isEmpty();
        assertThat(Transcript.words("./earshot \"$HOME\"")).isEmpty();
    }

    private String fault(String... lines) throws IOException {
        return block("console", lines);
    }

    private String edit(String... lines) throws IOException {
        return block("diff", lines);
    }

    private String block(String language, String... lines) throws IOException {
        Path file = folder.resolve("DOC.md");
        Files.writeString(
                file, "```" + language + "\n" + String.join("\n", lines) + (lines.length > 0 ? "\n" : "") + "```\n");
        return new Transcript(folder).fault(Block.of(file).get(0));
    }
}
