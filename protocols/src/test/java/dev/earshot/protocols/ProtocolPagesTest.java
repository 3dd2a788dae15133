package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Spec;
import dev.earshot.specs.engine.parts.RoundScopedClaim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.ProtocolStructure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The pages about algorithms say what their sources do. */
class ProtocolPagesTest {
    private static final Path FOLDER = Path.of("../docs/protocols");

    static List<Entry> entries() {
        return Catalog.entries();
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("entries")
    void the_page_of_an_algorithm_is_made_from_its_source(Entry entry) throws IOException {
        assertUpToDate(ProtocolPage.of(entry, introduction(entry)), entry.name());
    }

    @ParameterizedTest
    @MethodSource("entries")
    void the_introduction_cites_the_source_that_the_class_cites(Entry entry) throws IOException {
        assertThat(introduction(entry)).startsWith("# " + entry.name() + "\n");
        assertThat(ProtocolSource.citation(introduction(entry))).hasValue(new ProtocolSource(entry.type()).citation());
    }

    @ParameterizedTest
    @MethodSource("entries")
    void the_java_on_a_page_states_every_claim(Entry entry) throws IOException {
        String page = Files.readString(FOLDER.resolve(entry.name() + ".md"));
        Protocol<?> protocol = entry.load(4, Map.of());
        Spec<?> spec = protocol.spec();

        assertThat(page.substring(page.indexOf("\n## Claims\n"), page.indexOf("\n## Verdicts\n")))
                .contains(spec.claims().stream()
                        .filter(claim -> RoundScopedClaim.of(claim) == null)
                        .map(claim -> '"' + claim.name() + '"')
                        .toList())
                .contains(spec.terminations().stream()
                        .filter(claim -> ProtocolStructure.inherited(protocol).stream()
                                .noneMatch(part -> part.stated().terminations().contains(claim)))
                        .map(claim -> '"' + claim.name() + '"')
                        .toList());
    }

    /** The part of the page that is not generated. */
    private static String introduction(Entry entry) throws IOException {
        Path file = FOLDER.resolve(entry.name() + ".md");
        assertThat(file)
                .as("write a title, an introduction and a paragraph \"Source: \" in this file")
                .exists();
        return Files.readString(file).split(Pattern.quote(ProtocolPage.GENERATED), 2)[0];
    }

    @Test
    void the_index_lists_them_all() throws IOException {
        assertUpToDate(Map.of("README.md", ProtocolIndex.page()), "README");
    }

    private static void assertUpToDate(Map<String, String> files, String name) throws IOException {
        if (Golden.isUpdated()) {
            Files.createDirectories(FOLDER);
            for (Map.Entry<String, String> file : files.entrySet()) {
                Files.writeString(FOLDER.resolve(file.getKey()), file.getValue());
            }
        }
        Map<String, String> kept = new TreeMap<>();
        try (Stream<Path> all = Files.list(FOLDER)) {
            for (Path file : all.filter(it -> it.getFileName().toString().matches(name + "(-.*)?\\.\\w+"))
                    .toList()) {
                kept.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        assertThat(kept).as("-Dgolden.update=true writes them anew").isEqualTo(files);
    }
}
