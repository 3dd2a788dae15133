package dev.earshot.verifier.junit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FailuresTest {
    private static final String RUN = "REFUTED  Vote.agreement\n  p0 decided 1, and p1 decided 0";

    @Test
    void where_a_summary_repeats_the_message_the_stack_trace_has_only_its_first_line() {
        assertThat(Failures.of(RUN, null, true))
                .hasMessage(RUN)
                .hasToString("java.lang.AssertionError: REFUTED  Vote.agreement (details under Results)");
    }

    @Test
    void elsewhere_the_stack_trace_has_the_whole_message() {
        assertThat(Failures.of(RUN, null, false)).hasMessage(RUN).hasToString("java.lang.AssertionError: " + RUN);
    }
}
