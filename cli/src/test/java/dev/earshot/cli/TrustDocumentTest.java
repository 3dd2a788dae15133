package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What docs/internals/trust.md says guards a link is there. */
class TrustDocumentTest {
    private static final Pattern TEST = Pattern.compile("`([A-Z][A-Za-z0-9]*Test)`");

    /** The items of the page, each with its heading as the first line. */
    private static List<String> links() throws IOException {
        return Stream.of(Files.readString(Repository.root().resolve("docs/internals/trust.md"))
                        .split("\n### "))
                .skip(1)
                .toList();
    }

    private static List<String> tests(String text) {
        List<String> names = new ArrayList<>();
        for (Matcher test = TEST.matcher(text); test.find(); ) {
            names.add(test.group(1));
        }
        return names;
    }

    private static Set<String> classes() throws IOException {
        try (Stream<Path> files = Files.walk(Repository.root())) {
            return files.map(Path::toString)
                    .filter(file -> file.contains("/src/test/java/") && file.endsWith("Test.java"))
                    .map(file -> file.substring(file.lastIndexOf('/') + 1, file.length() - ".java".length()))
                    .collect(Collectors.toSet());
        }
    }

    @Test
    void every_link_names_a_test_that_guards_it_or_says_that_none_does() throws IOException {
        List<String> links = links();

        assertThat(links).hasSizeGreaterThan(20);
        for (String link : links) {
            assertThat(link.contains("Not guarded") || !tests(link).isEmpty())
                    .as(
                            "\"%s\" names a test class, or says \"Not guarded\"",
                            link.lines().findFirst().orElseThrow())
                    .isTrue();
        }
    }

    @Test
    void the_counts_of_mutants_are_those_that_the_tests_of_the_reader_record() throws IOException {
        String recorded = Files.readString(
                Repository.root().resolve("verifier/src/test/resources/golden/validation/reader-mutants.txt"));
        List<Integer> counts = Pattern.compile("\\d+")
                .matcher(recorded)
                .results()
                .map(count -> Integer.valueOf(count.group()))
                .toList();

        assertThat(String.join(" ", links()).replace('\n', ' '))
                .contains(
                        "has " + (counts.get(1) + counts.get(2) + counts.get(3)) + " mutants",
                        counts.get(2) + " of them refuse it and " + counts.get(3) + " read it unchanged",
                        "catches " + counts.get(0) + " of the other " + counts.get(1));
    }

    @Test
    void the_tests_that_are_named_exist() throws IOException {
        List<String> named =
                links().stream().flatMap(link -> tests(link).stream()).toList();

        assertThat(named).hasSizeGreaterThan(20);
        assertThat(classes()).containsAll(named);
    }
}
