package dev.earshot.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class VerifyOutputTest {
    @Test
    void protocols_that_fail_are_set_apart_from_those_that_hold() {
        VerifyOutput printed = VerifyOutput.of("""
            Vote   2 obligations, 1 ms
            REFUTED
            Voter   1 obligation, 1 ms
            PROVED
            Root   0 obligations, 1 ms
            refused
            PROVED  Voter for all n: agreement
            FAILED  Vote.agreement (Vote.java:3) is REFUTED n=2
            FAILED  Root cannot be read: Root.java:4
            RESULT proved=2
            """);

        assertThat(printed.passing()).containsExactly("Voter   1 obligation, 1 ms", "PROVED");
        assertThat(printed.result()).containsExactly("PROVED  Voter for all n: agreement", "RESULT proved=2");
        assertThat(printed.failing()).hasSize(4).contains("REFUTED", "refused");
        assertThat(printed.failures())
                .containsExactly("Vote.agreement (Vote.java:3) is REFUTED n=2", "Root cannot be read: Root.java:4");
    }

    @Test
    void a_run_that_comes_before_its_title_is_not_of_the_protocol_before() {
        VerifyOutput printed = VerifyOutput.of("""
            Voter   1 obligation, 1 ms
            REFUTED  Vote.agreement   n=2, 1 round, executed
              the run
            Vote   2 obligations, 1 ms
            FAILED  Vote.agreement (Vote.java:3) is REFUTED n=2
            RESULT proved=1
            """);

        assertThat(printed.passing()).containsExactly("Voter   1 obligation, 1 ms");
        assertThat(printed.failing()).hasSize(3);
    }

    @Test
    void a_command_that_ends_early_has_no_failure_to_name() {
        assertThat(VerifyOutput.of("")).isEqualTo(new VerifyOutput(List.of(), List.of(), List.of(), List.of()));
    }

    @Test
    void the_sentence_on_reachable_claims_belongs_to_the_result() {
        VerifyOutput printed = VerifyOutput.of("REACHED n=1\n\nREACHED  Vote: decides\nRESULT reached=1\n");

        assertThat(printed.result()).containsExactly("REACHED  Vote: decides", "RESULT reached=1");
    }

    @Test
    void a_refusal_before_its_title_belongs_to_the_failing_report() {
        VerifyOutput output = VerifyOutput.of("""
            Vote   4 obligations, 1 s
            Root.java:4: error: floating-point arithmetic is not supported
                in Root.Step.update
            Root   0 obligations, 1 s
            FAILED  Root cannot be read: Root.java:4
            RESULT refused=1
            """);

        assertThat(output.passing()).containsExactly("Vote   4 obligations, 1 s");
        assertThat(output.failing())
                .containsExactly(
                        "Root.java:4: error: floating-point arithmetic is not supported",
                        "    in Root.Step.update",
                        "Root   0 obligations, 1 s");
    }
}
