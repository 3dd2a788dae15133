package dev.earshot.runtime.notation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuantityNormaliserTest {
    @ParameterizedTest
    @CsvSource(delimiter = '=', textBlock = """
            20 ms                              = 20ms
            20\u00A0MS                         = 20ms
            250 µs                             = 250us
            2 seconds                          = 2s
            5 min                              = 5m
            0,4 ms                             = 0.4ms
            0,125                              = 0.125
            10%                                = 0.1
            2,5 %                              = 0.025
            100 %                              = 1
            p0@50 ms..0,2 s + p1@1 s           = p0@50ms..0.2s + p1@1s
            bursts(10 %, length 5)             = bursts(0.1, length 5)
            gilbert-elliott(1%,20%,0.1,80%)    = gilbert-elliott(0.01,0.2,0.1,0.8)
            """)
    void what_people_type_has_one_spelling(String typed, String canonical) {
        assertThat(QuantityNormaliser.canonical(typed)).isEqualTo(canonical);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "backoff(5ms,2,1s)",
                "bursts(0,5)",
                "1e-3",
                "p0 p1 | p2@50ms..200ms",
                "10us + p0 1ms",
                "link(1000/s, queue 50)",
                "1,000ms"
            })
    void the_plain_spelling_stays_as_it_is(String text) {
        assertThat(QuantityNormaliser.canonical(text)).isEqualTo(text);
    }

    @Test
    void a_comma_in_parentheses_is_a_decimal_comma_only_if_it_cannot_separate_values() {
        assertThat(Policies.timeout("backoff(0,5 ms, factor 1,5, cap 1 s)"))
                .hasToString("backoff(500us, factor 1.5, cap 1s)");
        assertThat(Policies.timeout("backoff(5ms, 2,1s)")).hasToString("backoff(5ms, factor 2, cap 1s)");
    }

    @Test
    void a_comma_before_three_digits_is_refused() {
        assertThat(NamedValues.span("1,5 s")).isEqualTo(Duration.ofMillis(1500));
        assertThatIllegalArgumentException().isThrownBy(() -> NamedValues.span("1,500 ms"));
        assertThatIllegalArgumentException().isThrownBy(() -> NamedValues.number("1,500%"));
    }
}
