package dev.earshot.verifier.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.pipeline.liveness.Polls;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each format tells what good rounds need, and warns of a round that closes too early. */
@Tag("medium")
@NullMarked
class WarningsTest {
    private static final String WARNING = "enough() of round Ask can close it too early: with n=3";
    private static final Reports HASTY = of(Polls.hasty());
    private static final Reports PATIENT = of(Polls.patient());
    private static final Reports UNCHECKED = of(Polls.hastyAmongMany());

    private static Reports of(Protocol<?> protocol) {
        return Reports.of(List.of(ToyBudget.verifier().verify(protocol)));
    }

    @ParameterizedTest
    @EnumSource(Format.class)
    void each_format_has_the_crashes_the_warning_and_what_is_unchecked(Format format) {
        assertThat(HASTY.render(format)).contains("tolerate fewer than n/3 crashes", WARNING);
        assertThat(PATIENT.render(format))
                .contains("tolerate fewer than n/3 crashes")
                .doesNotContain("too early", "is not checked");
        assertThat(UNCHECKED.render(format)).contains("neither a proof nor a small case was found");
    }

    @Test
    void a_warning_fails_nothing() {
        assertThat(HASTY.exitCode()).isZero();
        assertThat(HASTY.failures()).isEmpty();
        assertThat(HASTY.render(Format.JUNIT)).doesNotContain("<failure", "<error");
    }

    @Test
    void the_json_is_as_the_schema_says() {
        JsonNode json = Schemas.tree(HASTY.render(Format.JSON));

        assertThat(Schemas.problems(Schemas.ours(), json)).isEmpty();
        assertThat(json.at("/reports/0/progress/0/crashes").asText()).isEqualTo("fewer than n/3");
        assertThat(json.at("/reports/0/warnings/0/round").asText()).isEqualTo("Ask");
        assertThat(json.at("/reports/0/warnings/0/where/line").asInt()).isPositive();
    }

    @Test
    void sarif_has_a_result_at_the_line() {
        JsonNode sarif = Schemas.tree(HASTY.render(Format.SARIF));

        assertThat(Schemas.problems(Schemas.sarif(), sarif)).isEmpty();
        assertThat(sarif.at("/runs/0/results")).singleElement().satisfies(result -> {
            assertThat(result.path("level").asText()).isEqualTo("warning");
            assertThat(result.at("/locations/0/physicalLocation/region/startLine")
                            .asInt())
                    .isPositive();
        });
    }

    @Test
    void an_annotation_is_at_the_line() {
        assertThat(HASTY.annotations())
                .startsWith("::warning ")
                .contains("Polls.java,line=", WARNING)
                .hasLineCount(1);
        assertThat(PATIENT.annotations()).isEmpty();
    }
}
