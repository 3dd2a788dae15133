package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The README is short and leads to every page, and every relative link of the manual has a target. */
class LinksTest {
    private static final Pattern FENCED = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern CODE = Pattern.compile("`[^`\n]*`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*)$");
    private static final Path README = Repository.root().resolve("README.md");

    @TempDir
    Path folder;

    @Test
    void the_readme_has_at_most_120_lines_of_ordinary_length() throws IOException {
        assertThat(Files.readAllLines(README))
                .hasSizeLessThanOrEqualTo(120)
                .allSatisfy(line -> assertThat(line.replaceAll("]\\([^)]*\\)", "]"))
                        .as("a line without the targets of its links")
                        .hasSizeLessThanOrEqualTo(120));
    }

    @Test
    void the_first_screen_of_the_readme_has_the_commands_to_install_run_and_test() throws IOException {
        assertThat(String.join("\n", Files.readAllLines(README).subList(0, 30)))
                .containsSubsequence(
                        "$ ./earshot verify LastVoting", "$ mvn -B verify", "earshot install ", "$ earshot run ");
    }

    @Test
    void every_page_is_linked_from_the_readme_or_from_the_index_of_its_folder() throws IOException {
        assertThat(unlinked(README, pages())).isEmpty();
    }

    @Test
    void every_relative_link_leads_to_a_file_and_to_its_heading() throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages()) {
            broken(page).forEach(link -> broken.add(Repository.root().relativize(page) + ": " + link));
        }

        assertThat(pages()).hasSizeGreaterThan(60);
        assertThat(broken).isEmpty();
    }

    @Test
    void a_missing_file_or_heading_is_found() throws IOException {
        Files.writeString(folder.resolve("b.md"), "# The `--flag`, again\n## Twice\n## Twice\n```text\n# code\n```\n");
        Path page = Files.writeString(folder.resolve("a.md"), """
                # Top
                [1](b.md#the---flag-again) [2](b.md#twice-1) [3](#top) [4](https://example.org/x) `[5](code.md)`
                [6](c.md) [7](b.md#code) [8](#bottom) ![9](picture.svg)
                """);

        assertThat(broken(page)).containsExactly("c.md", "b.md#code", "#bottom", "picture.svg");
    }

    @Test
    void a_page_that_no_index_links_is_found() throws IOException {
        Path readme = Files.writeString(folder.resolve("README.md"), "[1](sub/README.md)");
        Path index = Files.writeString(
                Files.createDirectory(folder.resolve("sub")).resolve("README.md"), "[2](listed.md#top)");
        Path orphan = folder.resolve("sub/orphan.md");

        assertThat(unlinked(readme, List.of(readme, index, folder.resolve("sub/listed.md"), orphan)))
                .containsExactly(orphan);
    }

    /** The Markdown files of the root, of the modules' top folders and of docs/. */
    private static List<Path> pages() throws IOException {
        try (Stream<Path> top = Files.walk(Repository.root(), 2);
                Stream<Path> ofMaven = Files.walk(Repository.root().resolve("maven"), 2);
                Stream<Path> docs = Files.walk(Repository.root().resolve("docs"))) {
            return Stream.concat(Stream.concat(top, ofMaven), docs)
                    .filter(file -> file.toString().endsWith(".md"))
                    .filter(file -> !file.getParent().endsWith("target"))
                    .distinct()
                    .sorted()
                    .toList();
        }
    }

    private static List<Path> unlinked(Path readme, List<Path> pages) throws IOException {
        Set<Path> linked = new HashSet<>(Set.of(readme));
        for (String link : links(readme)) {
            Path page = target(readme, link);
            linked.add(page);
            if (page.endsWith("README.md") && Files.exists(page)) {
                links(page).stream()
                        .map(each -> target(page, each))
                        .filter(each -> each.startsWith(page.getParent()))
                        .forEach(linked::add);
            }
        }
        return pages.stream().filter(page -> !linked.contains(page)).toList();
    }

    private static List<String> broken(Path page) throws IOException {
        List<String> broken = new ArrayList<>();
        for (String link : links(page)) {
            Path target = target(page, link);
            int hash = link.indexOf('#');
            if (!Files.exists(target) || (hash >= 0 && !anchors(target).contains(link.substring(hash + 1)))) {
                broken.add(link);
            }
        }
        return broken;
    }

    private static List<String> links(Path page) throws IOException {
        return LINK.matcher(CODE.matcher(prose(page)).replaceAll(""))
                .results()
                .map(link -> link.group(1))
                .filter(link -> !link.matches("[a-z]+:.*"))
                .toList();
    }

    private static Path target(Path page, String link) {
        String file = link.replaceFirst("#.*", "");
        return file.isEmpty() ? page : page.resolveSibling(file).normalize();
    }

    /** The anchors that GitHub gives to the headings. */
    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(prose(page)).results().forEach(heading -> {
            String slug = LINK.matcher(heading.group(1))
                    .replaceAll("")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            String anchor = slug;
            for (int repeat = 1; !anchors.add(anchor); repeat++) {
                anchor = slug + "-" + repeat;
            }
        });
        return anchors;
    }

    private static String prose(Path page) throws IOException {
        return FENCED.matcher(Files.readString(page)).replaceAll("");
    }
}
