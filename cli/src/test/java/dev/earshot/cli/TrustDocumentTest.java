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

/** What docs/internals/trust.md says guards a requirement is there. */
class TrustDocumentTest {
    private static final Pattern TEST = Pattern.compile("`([A-Z][A-Za-z0-9]*Test)`");

    private static String page() throws IOException {
        return Files.readString(Repository.root().resolve("docs/internals/trust.md"));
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
    void every_requirement_has_a_row_with_a_test_that_guards_it() throws IOException {
        List<String> requirements = page().lines()
                .filter(line -> line.startsWith("### "))
                .map(line -> line.substring("### ".length()))
                .toList();

        List<String> guarded = page().lines()
                .dropWhile(line -> !line.equals("## The tests"))
                .filter(row -> !tests(row).isEmpty())
                .map(row -> row.split("\\|", -1)[1].strip())
                .toList();

        assertThat(requirements).hasSizeGreaterThan(20);
        assertThat(guarded).isEqualTo(requirements);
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

        assertThat(page().replace('\n', ' '))
                .contains(
                        "has " + (counts.get(1) + counts.get(2) + counts.get(3)) + " mutants",
                        counts.get(2) + " of them refuse it and " + counts.get(3) + " read it unchanged",
                        "catches " + counts.get(0) + " of the other " + counts.get(1));
    }

    @Test
    void the_tests_that_are_named_exist() throws IOException {
        List<String> named = tests(page());

        assertThat(named).hasSizeGreaterThan(20);
        assertThat(classes()).containsAll(named);
    }
}
