package dev.earshot.cli.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AnswerCheckTest {
    private static final String PROVED = "proved, 4 claims";
    private static final String REFUTED = "refuted, 4 claims, false \"agreement\"";
    private static final String VALIDITY_OPEN = "open, 4 claims, open \"validity\"";

    private static List<String> faults(String right, String release, String today, String now) {
        Map<String, String> cells = new LinkedHashMap<>(Map.of("input", "a/Vote", "right", right, "0.6.0", release));
        cells.put("today", today);
        return AnswerCheck.faults(new CorpusRow(cells), Answer.parse(now));
    }

    @Test
    void an_equal_or_a_better_answer_passes() {
        assertThat(faults("safe", PROVED, PROVED, PROVED)).isEmpty();
        assertThat(faults("safe", "capped", VALIDITY_OPEN, PROVED)).isEmpty();
        assertThat(faults("not known", "refused", VALIDITY_OPEN, VALIDITY_OPEN)).isEmpty();
        assertThat(faults("unsafe", "uncompiled", REFUTED, REFUTED)).isEmpty();
    }

    @Test
    void the_proof_of_one_claim_is_missed_whichever_column_has_it() {
        assertThat(faults("safe", PROVED, VALIDITY_OPEN, VALIDITY_OPEN))
                .containsExactly("a/Vote: has lost the proof of \"validity\", against the column 0.6.0");
        assertThat(faults("safe", "-", PROVED, VALIDITY_OPEN))
                .containsExactly("a/Vote: has lost the proof of \"validity\", against the column today");
    }

    @Test
    void a_new_proof_does_not_make_up_for_a_lost_one() {
        assertThat(faults("safe", "-", VALIDITY_OPEN, "open, 4 claims, open \"agreement\""))
                .containsExactly("a/Vote: has lost the proof of \"agreement\", against the column today");
    }

    @Test
    void a_refutation_is_missed_although_another_claim_is_still_refuted() {
        String both = "refuted, 4 claims, false \"agreement\" \"validity\"";

        assertThat(faults("unsafe", both, "-", REFUTED + ", open \"validity\""))
                .containsExactly("a/Vote: has lost the refutation of \"validity\", against the column 0.6.0");
    }

    @Test
    void a_claim_that_vanishes_from_the_report_is_missed() {
        assertThat(faults("safe", PROVED, "-", "proved, 3 claims"))
                .containsExactly("a/Vote: has lost 1 of 4 claims, against the column 0.6.0");
    }

    @Test
    void a_refusal_and_a_worse_exit_code_are_losses() {
        assertThat(faults("safe", VALIDITY_OPEN, "-", "refused, 4 claims"))
                .containsExactly("a/Vote: has lost all verdicts, against the column 0.6.0");
        assertThat(faults("safe", PROVED, "-", "open, 4 claims"))
                .containsExactly("a/Vote: has lost the exit code 0, against the column 0.6.0");
    }

    @Test
    void a_wrong_proof_of_a_release_cannot_be_lost_but_its_other_proofs_can() {
        assertThat(faults("unsafe \"validity\"", PROVED, "-", VALIDITY_OPEN)).isEmpty();
        assertThat(faults("unsafe \"validity\"", PROVED, "-", VALIDITY_OPEN + " \"lock\""))
                .containsExactly("a/Vote: has lost the proof of \"lock\", against the column 0.6.0");
    }

    @Test
    void a_proof_against_the_right_answer_fails_although_it_is_recorded() {
        assertThat(faults("unsafe \"agreement\"", VALIDITY_OPEN, VALIDITY_OPEN, VALIDITY_OPEN))
                .containsExactly("a/Vote: proves the false \"agreement\"");
        assertThat(faults("unsafe", PROVED, PROVED, PROVED))
                .containsExactly("a/Vote: proves all claims of an unsafe input");
    }

    @Test
    void a_refutation_of_a_safe_input_fails() {
        assertThat(faults("safe", "-", "-", REFUTED))
                .containsExactly("a/Vote: refutes \"agreement\" of a safe input; replay the run, and correct the"
                        + " verifier or the column right");
    }

    @Test
    void a_crash_fails_although_nothing_is_recorded() {
        assertThat(faults("not known", "-", "-", "crashed")).containsExactly("a/Vote: has no answer: crashed");
    }
}
