package dev.earshot.cli.project;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.Repository;
import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.runtime.node.ReadQuorum;
import dev.earshot.verifier.variation.DecisionFacts;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
class CatalogueReadQuorumsTest {
    private static final List<String> WITH_MAJORITY = Catalog.entries().stream()
            .filter(entry -> CatalogueReadQuorums.of(entry) == ReadQuorum.MAJORITY)
            .map(Entry::name)
            .toList();

    /** The condition of the log's reads. With parameters, a proof would hold only for the values that it is given. */
    private static boolean isProvedToNeedAMajority(Entry entry) {
        return entry.defaults(StarterAlgorithm.N).isEmpty()
                && DecisionFacts.of(entry.load(StarterAlgorithm.N, Map.of()))
                        .filter(facts -> facts.needsMajority(-1))
                        .isPresent();
    }

    @Tag("heavy")
    @Test
    void a_majority_is_given_exactly_where_nobody_is_proved_to_decide_before_one_is_heard() {
        assertThat(Catalog.entries())
                .filteredOn(CatalogueReadQuorumsTest::isProvedToNeedAMajority)
                .extracting(Entry::name)
                .containsExactlyElementsOf(WITH_MAJORITY)
                .doesNotContain("TwoPhaseCommit", "EagerReliableBroadcast");
    }

    @Test
    void the_manual_lists_those_algorithms() throws IOException {
        String sentence = Files.readAllLines(Repository.root().resolve("docs/deploy/akka.md")).stream()
                .filter(line -> line.startsWith("The condition is proved"))
                .findFirst()
                .orElseThrow();

        assertThat(Pattern.compile("`(\\w+)`").matcher(sentence).results().map(name -> name.group(1)))
                .containsExactlyElementsOf(WITH_MAJORITY);
    }
}
