package dev.earshot.verifier.infer.clauses;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.infer.drafts.BallotMap;
import dev.earshot.verifier.infer.drafts.CommitBySynod;
import dev.earshot.verifier.infer.drafts.Cupboard;
import dev.earshot.verifier.infer.drafts.EmptyHanded;
import dev.earshot.verifier.infer.drafts.HeadStart;
import dev.earshot.verifier.infer.drafts.King;
import dev.earshot.verifier.infer.drafts.Ledger;
import dev.earshot.verifier.infer.drafts.NackSynod;
import dev.earshot.verifier.infer.drafts.PairBallots;
import dev.earshot.verifier.infer.drafts.QueuedValues;
import dev.earshot.verifier.infer.drafts.RaftLog;
import dev.earshot.verifier.infer.drafts.SeenValues;
import dev.earshot.verifier.infer.drafts.StableLeader;
import dev.earshot.verifier.infer.drafts.TwoSlots;
import dev.earshot.verifier.infer.drafts.ViewLog;
import dev.earshot.verifier.infer.drafts.VoteSet;
import dev.earshot.verifier.infer.drafts.VoteVector;
import dev.earshot.verifier.logic.formula.Term;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The invariants that a draft needs are among its conjectures, and hold whenever a phase starts. No search runs. */
@Tag("medium")
class ConjectureFormsTest {
    private static DraftGrammar draft(Class<?> type) {
        return DraftGrammar.of(Protocol.of(type, type == EmptyHanded.class ? Map.of("r", 2, "w", 3) : Map.of()));
    }

    private static List<String> plausible(Class<?> type) {
        return draft(type).plausible(4, 25);
    }

    private static List<String> singles(Class<?> type) {
        DraftGrammar draft = draft(type);
        return draft.grammar().singles().stream()
                .map(it -> ClauseNamer.of(it.term(draft.grammar()), draft.parts()))
                .toList();
    }

    @Test
    void an_array_with_a_place_for_each_process_holds_copies() {
        assertThat(plausible(VoteVector.class))
                .contains(
                        "if p.votes[k] is set, some process has initial input = p.votes[k]",
                        "if p.votes[k] is set and q.votes[k] is set, p.votes[k] = q.votes[k]",
                        "if p.votes[q.position] is set, q.input = p.votes[q.position]");
    }

    @Test
    void each_element_of_a_short_array_has_a_lock() {
        assertThat(plausible(TwoSlots.class))
                .contains(
                        "if q.chosen[0] is set and p.value[0] != q.chosen[0], more than n/2 have ballot[0] > p.ballot[0]",
                        "if q.chosen[1] is set and p.value[1] != q.chosen[1], more than n/2 have ballot[1] > p.ballot[1]");
    }

    @Test
    void the_key_of_a_map_is_the_ballot_of_its_value() {
        assertThat(plausible(BallotMap.class))
                .contains(
                        "if p.decided, more than n/2 have votes.size > 0",
                        "if q.decided and p.votes.containsKey(k) and q.decision != p.votes[k],"
                                + " more than n/2 have votes.keySet.stream.anyMatch(j -> k < j)");
        assertThat(singles(BallotMap.class)).contains("if votes.containsKey(k), k < phase");
    }

    @Test
    void the_records_in_a_set_are_votes() {
        assertThat(plausible(VoteSet.class))
                .contains(
                        "if p.votes.contains(k), some process has initial input = k.value",
                        "if p.votes.contains(k) and q.decided and q.decision != k.value,"
                                + " more than n/2 have votes.stream.anyMatch(j -> k.ballot < j.ballot)");
    }

    @Test
    void ballots_of_a_counter_and_an_owner_rank_votes() {
        assertThat(plausible(PairBallots.class))
                .contains("if p.value is set and q.decided and p.value != q.decision, more than n/2 have"
                        + " accepted.counter > p.accepted.counter"
                        + " or (accepted.counter = p.accepted.counter and accepted.owner > p.accepted.owner)");
    }

    @Test
    void the_simplest_facts_do_not_compare_counters_with_owners() {
        assertThat(singles(PairBallots.class))
                .contains("accepted.counter <= promised.counter")
                .doesNotContain("accepted.counter <= promised.owner", "accepted.owner <= promised.counter");
    }

    @Test
    void an_honest_king_has_made_the_values_agree() {
        assertThat(DraftGrammar.of(Protocol.of(King.class, Map.of("f", 1))).plausible(5, 25))
                .contains("if q.alive and q.position < phase, p.pref = q.pref");
    }

    @Test
    void the_elements_of_a_set_are_inputs() {
        assertThat(plausible(SeenValues.class)).contains("if p.seen.contains(k), some process has initial input = k");
    }

    @Test
    void a_committed_entry_is_in_the_log() {
        assertThat(plausible(ViewLog.class)).contains("if k < committed.size, k < log.size and log[k] = committed[k]");
    }

    @Test
    void the_last_term_of_a_log_locks_entries_that_are_no_inputs() {
        assertThat(plausible(RaftLog.class))
                .contains(
                        "if p.commitIndex > 0, more than n/2 have log.size > 0",
                        "if k < q.commitIndex and k < p.log.size and k < q.log.size and p.log[k].command != q.log[k].command,"
                                + " more than n/2 have log[log.size - 1].term > p.log[p.log.size - 1].term");
    }

    @Test
    void the_last_element_of_a_list_is_a_vote() {
        assertThat(plausible(Ledger.class))
                .anyMatch(
                        it -> it.contains("q.decided")
                                && it.endsWith(
                                        "more than n/2 have ledger[ledger.size - 1].ballot > p.ledger[p.ledger.size - 1].ballot"));
    }

    @Test
    void a_leader_that_stays_knows_what_is_chosen_in_each_slot_unless_it_is_overtaken() {
        assertThat(plausible(StableLeader.class))
                .anyMatch(it -> it.contains("not (p.proposals.containsKey(k) and p.proposals[k] = q.chosen[k])")
                        && it.endsWith("more than n/2 have accepted[k].ballot > p.ballot"));
    }

    @Test
    void a_commit_locks_every_key_and_an_abort_locks_some_key() {
        assertThat(plausible(CommitBySynod.class))
                .contains(
                        "if p.accepted.containsKey(q) and p.accepted[q].prepared, q.prepared",
                        "if q.decided and q.decision and p.accepted.containsKey(k) and not p.accepted[k].prepared,"
                                + " more than n/2 have accepted[k].ballot > p.accepted[k].ballot")
                .anyMatch(it -> it.startsWith("if p.decided and not p.decision, exists(k -> 2 * count(")
                        && it.endsWith(" or not r.accepted[k].prepared)) > n)"));
    }

    @Test
    void two_ways_to_decide_give_a_lock_with_two_thresholds() {
        assertThat(plausible(HeadStart.class))
                .contains(
                        "if p.decided, (more than n/2 have ts > 0) or (more than 2n/3 have x = p.decision)",
                        "if p.ts > 0 and q.decided and p.x != q.decision, more than n/2 have ts > p.ts",
                        "if q.decided and p.x != q.decision, (more than n/2 have ts > p.ts)"
                                + " or (more than 2n/3 have ts > p.ts or (ts = p.ts and x = q.decision))");
    }

    @Test
    void own_ballots_are_promised() {
        assertThat(plausible(NackSynod.class))
                .contains("if p.accepted is set, more than n / 2 have promised >= p.accepted.ballot");
    }

    @Test
    void a_ballot_that_stands_for_no_vote_is_no_threshold() {
        assertThat(draft(EmptyHanded.class).grammar().thresholds)
                .extracting(Term::toString)
                .containsExactly("n <= count", "0 < count", "r <= count", "w <= count");
        assertThat(plausible(EmptyHanded.class))
                .contains("if estimate is set, stamp >= 0", "if stamp >= 0, estimate is set");
    }

    @Test
    void a_test_with_one_outcome_is_no_literal() {
        assertThat(singles(ViewLog.class))
                .contains("phase > 0", "log.size > 0")
                .doesNotContain("phase >= 0", "phase >= -1", "phase != -1", "log.size >= 0");
    }

    @Test
    void the_state_that_no_lemma_can_speak_of_is_named() {
        DraftGrammar queued = draft(QueuedValues.class);
        DraftGrammar cupboard = draft(Cupboard.class);

        assertThat(UnspokenFields.of(queued.protocol(), queued.system())).containsExactly("the contents of pending");
        assertThat(UnspokenFields.of(cupboard.protocol(), cupboard.system())).isEmpty();
    }
}
