package dev.earshot.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.Repository;
import dev.earshot.cli.options.ParameterOption;
import dev.earshot.cli.options.Protocols;
import dev.earshot.protocols.Catalog;
import dev.earshot.verifier.evidence.Evidence;
import dev.earshot.verifier.tla.TlaExport;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the printer without TLC. Each golden module has the count of states that TLC gave for it, which the explorer must
 * give too. After a change, rewrite the modules here and the counts in {@link TlcTest}, with {@code -Dgolden.update=true}.
 */
@Tag("medium")
class GoldenModulesTest {
    static final Path FOLDER = Repository.root().resolve("cli/src/test/golden/tla");
    static final Path COUNTS = FOLDER.resolve("counts.txt");

    static Stream<String> names() {
        return Stream.of("OneThirdRule", "LastVoting", "BenOr", "FloodSet", "PhaseKing", "GameOfLife", "Ledger");
    }

    static ExportedAlgorithm exported(String name) {
        Class<?> type = name.equals("Ledger")
                ? Ledger.class
                : Catalog.find(name).orElseThrow().type();
        return ExportedAlgorithm.of(Protocols.make(type, new ParameterOption().forSomeGroup(type)))
                .orElseThrow();
    }

    /** A line of the counts. It has the hash of the definitions, so that a changed module needs TLC again. */
    static String line(String name, ExportedAlgorithm algorithm, ExportedAlgorithm.Count count) {
        Map<String, String> files = algorithm.export().files();
        String definitions = (files.get(name + ".tla") + files.get("HeardOf.tla"))
                .replaceAll("(?m)(\\\\\\*|^\\(\\*).*", "")
                .replaceAll("\\s+", " ");
        String hash =
                Evidence.hash(definitions.getBytes(StandardCharsets.UTF_8)).substring(0, 12);
        return name + " rounds=" + count.rounds() + " states=" + count.states() + " module=" + hash;
    }

    @ParameterizedTest
    @MethodSource("names")
    void a_module_is_as_it_is_stored_and_was_counted_by_tlc(String name) throws IOException {
        ExportedAlgorithm algorithm = exported(name);

        for (Map.Entry<String, String> file : algorithm.export().files().entrySet()) {
            if (file.getKey().equals(name + ".tla")
                    || (name.equals("OneThirdRule") && file.getKey().startsWith(name))) {
                if (Boolean.getBoolean("golden.update")) {
                    Files.writeString(Files.createDirectories(FOLDER).resolve(file.getKey()), file.getValue());
                }
                assertThat(FOLDER.resolve(file.getKey())).content().isEqualTo(file.getValue());
            }
        }
        assertThat(Files.readAllLines(COUNTS))
                .contains(
                        line(name, algorithm, algorithm.explored(TlcTest.STATES).orElseThrow()));
    }

    @Test
    void every_proved_algorithm_of_the_catalogue_is_exported_whole_in_lines_that_can_be_read() {
        assertThat(Catalog.entries())
                .filteredOn(it -> it.unproved().isEmpty())
                .isNotEmpty()
                .allSatisfy(entry -> {
                    TlaExport export = exported(entry.name()).export();

                    assertThat(export.omissions()).isEmpty();
                    assertThat(export.files().get(entry.name() + ".tla").lines())
                            .allMatch(line -> line.length() <= 160);
                });
    }

    @Test
    void the_readme_shows_lines_of_a_module() throws IOException {
        String readme = Files.readString(Repository.root().resolve("README.md"));
        String shown = readme.substring(readme.indexOf("VoteUpdate(p, HO) =="));

        assertThat(FOLDER.resolve("OneThirdRule.tla")).content().contains(shown.substring(0, shown.indexOf("```")));
    }
}
