package dev.earshot.verifier.pipeline.verdicts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VerdictDerivationTest {
    @Test
    void a_claim_holds_only_where_all_its_open_obligations_do() {
        Verdict many = new Verdict.Unknown("", Optional.of(new Verdict.Held(1, 7, -1, 3, List.of(), 3)), "");
        Verdict few = new Verdict.Unknown("", Optional.of(new Verdict.Held(1, 4, -1, 9, List.of(), 3)), "");
        Verdict none = new Verdict.Unknown("", Optional.empty(), "");

        assertThat(VerdictDerivation.worse(many, few).strength())
                .isEqualTo("UNKNOWN, holds for n=2..4 with integers -1..3");
        assertThat(VerdictDerivation.worse(many, none).strength()).isEqualTo("UNKNOWN");
    }
}
