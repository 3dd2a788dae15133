package dev.earshot.cli;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingLong;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The pages that people write stay short. The catalogue, which is generated, does not count. */
@NullMarked
class ManualSizeTest {
    private static final Pattern WORD = Pattern.compile("\\S+");
    private static final Path DOCS = Repository.root().resolve("docs");

    /** The most words of each folder, counted as by {@code wc -w}. */
    private static final Map<String, Long> CAPS = Map.of(
            "docs", 950L,
            "start", 4_250L,
            "prove", 9_400L,
            "debug", 3_400L,
            "measure", 6_700L,
            "deploy", 7_800L,
            "reference", 22_800L,
            "formats", 14_700L,
            "internals", 7_650L,
            "adr", 7_400L);

    private static final String RULE = "The manual states rules, and shows one example of each. A mend adds no case,"
            + " and what an error message or a table in the code says is not written again. To make room, remove a"
            + " topic or move it to the code; do not squeeze sentences. See \"The manual\" in CONTRIBUTING.md.";

    @Test
    void no_folder_of_the_manual_has_more_words_than_its_cap() {
        Map<String, Long> words = Repository.documents().stream()
                .filter(page -> page.startsWith(DOCS))
                .collect(groupingBy(ManualSizeTest::folder, summingLong(ManualSizeTest::words)));

        assertThat(words)
                .as("the folders with pages, each of which needs a cap")
                .containsOnlyKeys(CAPS.keySet());
        assertSoftly(softly -> words.forEach((folder, count) -> softly.assertThat(count)
                .as("the words in the folder %s. %s", folder, RULE)
                .isLessThanOrEqualTo(CAPS.get(folder))));
    }

    private static String folder(Path page) {
        return page.getName(page.getNameCount() - 2).toString();
    }

    private static long words(Path page) {
        try {
            return WORD.matcher(Files.readString(page)).results().count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
