package dev.earshot.protocols;

import dev.earshot.protocols.sequence.OneStep;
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

    /** Each proves its consensus again, and ConsensusCommit already shows the rule for sequences. */
    static List<Entry> fastPaths() {
        return entries().stream()
                .filter(entry -> OneStep.class.isAssignableFrom(entry.type()))
                .toList();
    }

    static List<Entry> usual() {
        List<Entry> heavy = Golden.isUpdated() ? List.of() : fastPaths();
        return entries().stream().filter(entry -> !heavy.contains(entry)).toList();
    }

    @Tag("catalogue")
    @ParameterizedTest
    @MethodSource("usual")
    void every_claim_is_proved_for_every_n(Entry entry) {
        CatalogProofs.assertProved(entry, 0);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("fastPaths")
    void so_is_every_claim_of_one_step_consensus(Entry entry) {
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
