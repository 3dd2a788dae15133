package dev.earshot.protocols.identity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.Entry;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.lockstep.Protocol;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes single instructions of the catalogue. The hash of the instructions alone must notice each edit. */
@Tag("heavy")
class EditsNoticedTest {
    private static final int N = 4;

    /** The helpers that no step calls. */
    private static final Set<String> ONLY_FOR_CLAIMS = Set.of(
            "ChandraToueg.collecting",
            "View.continues",
            "LeaderLease.leads",
            "Decree.follows",
            "RaftElection.leads",
            "RaftElection.votesForNoneBut",
            "ThreePhaseCommit.plans",
            "Ute.voteFor",
            "ViewChange.has");

    @Test
    void every_edit_outside_claims_and_enough_is_noticed() throws Exception {
        int edits = 0;
        Set<String> missed = new TreeSet<>();
        int misses = 0;
        for (Entry entry : Catalog.entries()) {
            Map<String, Integer> parameters = entry.defaults(N);
            String original = instructions(InstructionEdit.copyOf(entry), parameters);
            assertThat(instructions(InstructionEdit.copyOf(entry), parameters)).isEqualTo(original);
            for (InstructionEdit edit : InstructionEdit.all(entry)) {
                edits++;
                if (instructions(edit.load(), parameters).equals(original)) {
                    misses++;
                    missed.add(edit.methodName());
                }
            }
        }

        System.out.println("edits=" + edits + " missed=" + misses + " in " + missed);
        assertThat(edits).isGreaterThan(500);
        assertThat(missed)
                .filteredOn(method -> !method.endsWith(".enough"))
                .containsExactlyInAnyOrderElementsOf(ONLY_FOR_CLAIMS);
    }

    private static String instructions(Class<?> type, Map<String, Integer> parameters) {
        return Identity.of("g", N, 1, Protocol.of(type, parameters), Integer.class)
                .entries()
                .getOrDefault("instructions-1", "");
    }
}
