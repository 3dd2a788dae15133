package dev.earshot.protocols;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Proves the algorithms that {@link SynchronousOrByzantineProofTest} leaves, in the other test JVM. */
class AsynchronousProofTest {
    static List<Entry> entries() {
        return CatalogProofs.entries().stream()
                .filter(entry -> !SynchronousOrByzantineProofTest.covers(entry))
                .toList();
    }

    @Tag("catalogue")
    @ParameterizedTest
    @MethodSource("entries")
    void every_claim_is_proved_for_every_n(Entry entry) {
        CatalogProofs.assertProved(entry, 0);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("entries")
    void solver_seed_1_gives_the_same_verdicts(Entry entry) {
        CatalogProofs.assertProved(entry, 1);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("entries")
    void solver_seed_2_gives_the_same_verdicts(Entry entry) {
        CatalogProofs.assertProved(entry, 2);
    }
}
