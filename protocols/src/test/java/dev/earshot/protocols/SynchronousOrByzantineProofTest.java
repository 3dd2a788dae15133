package dev.earshot.protocols;

import dev.earshot.specs.Spec;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Proves the algorithms for synchronous rounds or value faults: half the cost of the catalogue, for one of two JVMs. */
class SynchronousOrByzantineProofTest {
    static boolean covers(Entry entry) {
        return entry.synchrony() == Spec.Synchrony.SYNCHRONOUS
                || entry.load(4, Map.of()).isAltered();
    }

    static List<Entry> entries() {
        return CatalogProofs.entries().stream()
                .filter(SynchronousOrByzantineProofTest::covers)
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
