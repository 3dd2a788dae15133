package dev.earshot.runtime.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIllegalArgumentException;

import dev.earshot.runtime.notation.Policies;
import org.junit.jupiter.api.Test;

class UnknownFormExceptionTest {
    private static String explained(String timeout) {
        return UnknownFormException.explain(
                catchIllegalArgumentException(() -> Policies.timeout(timeout)), Policies.TIMEOUTS);
    }

    @Test
    void a_wrong_value_in_a_known_form_is_not_followed_by_the_forms() {
        assertThat(explained("5")).isEqualTo("'5' needs a unit, such as 5ms");
        assertThat(explained("adaptive(2, 1, 1ms, 1s)"))
                .isEqualTo("quantile must be above 0 and at most 1, but is 2.0");
    }

    @Test
    void a_known_or_mistyped_name_is_answered_with_its_forms_alone() {
        assertThat(explained("linear(5ms)"))
                .isEqualTo("'linear(5ms)' is not understood; expected linear(5ms, step 5ms, cap 1s)");
        assertThat(explained("linaer(5ms, 5ms, 1s)")).endsWith("; expected linear(5ms, step 5ms, cap 1s)");
    }

    @Test
    void a_long_list_of_forms_names_each_once_and_without_its_values() {
        assertThat(explained("soon"))
                .isEqualTo("'soon' is not understood; expected 5ms, linear(...), phases(...), backoff(...),"
                        + " adaptive(...), jacobson(...), chen(...), phi(...), never");
    }
}
