package dev.earshot.verifier.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.SecondOpinion;
import dev.earshot.verifier.SecondOpinion.Opinion;
import dev.earshot.verifier.SecondOpinion.Outcome;
import java.util.List;
import org.junit.jupiter.api.Test;

class SecondOpinionTextTest {
    @Test
    void trivial_proofs_are_counted_apart_and_proofs_with_quantifiers_are_named() {
        SecondOpinion opinion = new SecondOpinion(
                "cvc5",
                List.of(
                        new Opinion("initially: validity", Outcome.TRIVIAL, 0, "", List.of()),
                        new Opinion("validity", Outcome.CONFIRMED, 2, "", List.of()),
                        new Opinion("agreement", Outcome.CONFIRMED, 3, 1, "", List.of()),
                        new Opinion("integrity", Outcome.NOT_CONFIRMED, 1, 1, "no answer within 120 s", List.of())),
                0,
                0);

        assertThat(TextReport.secondOpinion(opinion, name -> '"' + name + "\" after init"))
                .isEqualTo("""
                second solver: cvc5 confirms 2 of 3 proofs, asked about 6 parts, 2 of them with quantifiers; \
                1 other proof needed no solver
                  with quantifiers  "agreement" after init: 1 of 3 parts
                  not confirmed  "integrity" after init: no answer within 120 s
                  with quantifiers  "integrity" after init: 1 of 1 part
                """);
    }
}
