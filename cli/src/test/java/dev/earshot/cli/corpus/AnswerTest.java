package dev.earshot.cli.corpus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class AnswerTest {
    @Test
    void an_answer_names_the_stated_and_the_implicit_claims_that_do_not_hold() throws IOException {
        String report = """
                {"exit": 1, "reports": [{
                  "account": [
                    {"name": "validity", "status": "undecided"},
                    {"name": "all say \\"yes\\", or none", "status": "refuted"},
                    {"name": "agreement", "status": "holds"}],
                  "claims": [
                    {"name": "an inferred lemma", "kind": "invariant", "verdict": {"outcome": "unknown", "good": false}},
                    {"name": "satisfiable", "kind": "assumption", "verdict": {"outcome": "reached", "good": true}},
                    {"name": "defined", "kind": "definedness", "verdict": {"outcome": "given", "good": false}}]}]}
                """;

        Answer answer = Answer.of(new ObjectMapper().readTree(report));

        assertThat(answer)
                .hasToString("refuted, 3 claims, false \"all say 'yes', or none\", open \"defined\" \"validity\"");
        assertThat(Answer.parse(answer.toString())).isEqualTo(answer);
    }

    @Test
    void an_exception_in_inference_is_a_crash() throws IOException {
        String report = """
                {"exit": 2, "reports": [{
                  "account": [{"name": "agreement", "status": "undecided"}],
                  "notes": ["the search for invariants failed; please report it with the algorithm: an exception"]}]}
                """;

        assertThat(Answer.of(new ObjectMapper().readTree(report))).hasToString("crashed");
    }

    @Test
    void a_cell_that_is_no_answer_is_refused() {
        assertThatThrownBy(() -> Answer.parse("open validity"))
                .hasMessage("'open validity' is no answer; one is: refuted, 4 claims, false \"agreement\", open"
                        + " \"validity\"");
        assertThatThrownBy(() -> RightAnswer.parse("safe \"validity\""))
                .hasMessage("'safe \"validity\"' is no right answer; write safe, not known, or unsafe \"CLAIM\" …");
    }
}
