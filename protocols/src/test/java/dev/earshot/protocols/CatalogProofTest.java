package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.verifier.Report;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The central algorithms are proved for every n, end to end from the compiled code. {@link AsynchronousProofTest} and
 * {@link SynchronousOrByzantineProofTest} prove the whole catalogue.
 */
class CatalogProofTest {
    private static final List<String> FIRST = List.of("LastVoting", "OneThirdRule");
    private static final Map<Entry, Report> REPORTS = new HashMap<>();

    private static Report verified(Entry entry) {
        return REPORTS.computeIfAbsent(entry, it -> CatalogProofs.verified(it, 0));
    }

    static Stream<Entry> others() {
        return CatalogProofs.central().stream().filter(entry -> !FIRST.contains(entry.name()));
    }

    /** {@code .ci/run changed} runs this method after any change. */
    @Tag("medium")
    @ParameterizedTest
    @FieldSource("FIRST")
    void last_voting_and_one_third_rule_are_proved_for_every_n(String name) {
        every_claim_is_proved_for_every_n(Catalog.find(name).orElseThrow());
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("others")
    void every_claim_is_proved_for_every_n(Entry entry) {
        CatalogProofs.assertProved(entry, 0, verified(entry));
    }

    @Test
    void every_proved_algorithm_has_a_budget() {
        assertThat(EffortBudgets.all())
                .containsOnlyKeys(
                        CatalogProofs.entries().stream().map(Entry::name).toList());
    }

    /** The planted excess is a real report, held against the smaller budget of another algorithm. */
    @Tag("medium")
    @Test
    void an_effort_above_the_budget_fails() {
        Report report = verified(Catalog.find("OneThirdRule").orElseThrow());

        assertThatThrownBy(() -> EffortBudgets.assertWithin("Renaming", report))
                .isInstanceOf(AssertionError.class)
                .hasMessageMatching(
                        "the proofs of Renaming took \\d+ units, and its budget is 500000; find out why, or raise the"
                                + " budget in EffortBudgets");
    }
}
