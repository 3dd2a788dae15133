package dev.earshot.verifier.infer.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.drafts.LongestLog;
import dev.earshot.verifier.infer.drafts.RepeatedVoting;
import dev.earshot.verifier.infer.drafts.SlotArrays;
import dev.earshot.verifier.infer.drafts.ValueLocks;
import dev.earshot.verifier.infer.search.InvariantSearch.InferenceResult;
import dev.earshot.verifier.infer.search.InvariantSearch.StopReason;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.refute.Instances;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search on algorithms that keep their votes in arrays, lists and maps. */
class CollectionSearchTest {
    private static <P extends RoundProcess<?, ?>> InferenceResult searched(Protocol<P> protocol) {
        Prover prover = new Prover(Settings.USUAL);
        return InvariantSearch.run(
                protocol,
                Instances.of(protocol)::among,
                new Session(Reader.create().read(protocol).orElseThrow(), prover),
                prover,
                Set.of(),
                InvariantSearch.EFFORT,
                (done, total, task) -> {});
    }

    private static void assertProvedBy(Class<?> type, String lock) {
        InferenceResult found = searched(Protocol.of(type, Map.of()));

        assertThat(found.ending()).isEqualTo(StopReason.PROVED);
        assertThat(found.invariants())
                .allMatch(it -> it.claim().at().stream().allMatch(at -> at.round() == 0))
                .anyMatch(it -> it.claim().name().contains(lock));
    }

    @Tag("medium")
    @Test
    void a_majority_holds_a_lock_on_the_decision_that_no_other_lock_releases() {
        assertProvedBy(ValueLocks.class, "locks[p.decision]");
    }

    @Tag("heavy")
    @Test
    void each_slot_that_a_loop_visits_has_a_lock() {
        assertProvedBy(SlotArrays.class, "more than n/2 have ballots[k] > p.ballots[k]");
    }

    @Tag("heavy")
    @Test
    void one_lock_serves_all_slots_of_a_loop_that_is_written_out() {
        assertProvedBy(SlotArrays.Five.class, "more than n/2 have ballots[k] > p.ballots[k]");
    }

    @Tag("medium")
    @Test
    void votes_for_one_instance_after_another_are_locked() {
        assertProvedBy(RepeatedVoting.class, "more than n/2 have");
    }

    @Tag("heavy")
    @Test
    void the_length_of_a_log_breaks_the_ties_between_views() {
        assertProvedBy(LongestLog.class, "view > p.view or (view = p.view and log.size > p.log.size)");
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(
            classes = {
                ValueLocks.AnyReleases.class,
                SlotArrays.OldestVote.class,
                LongestLog.Shortest.class,
                RepeatedVoting.AnyInstance.class
            })
    void a_broken_variant_is_not_proved(Class<?> type) {
        InferenceResult found = searched(Protocol.of(type, Map.of()));

        assertThat(found.ending()).isNotEqualTo(StopReason.PROVED);
        assertThat(found.closed()).noneMatch(it -> it.contains("agree"));
    }
}
