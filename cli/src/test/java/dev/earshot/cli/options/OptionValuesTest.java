package dev.earshot.cli.options;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.ITypeConverter;

class OptionValuesTest {
    @Test
    void time_spans_are_a_number_and_a_unit() throws Exception {
        assertThat(new OptionValues.Span().convert("250us")).isEqualTo(Duration.ofNanos(250_000));
        assertThat(new OptionValues.Span().convert("20ms")).isEqualTo(Duration.ofMillis(20));
        assertThat(new OptionValues.Span().convert("3s")).isEqualTo(Duration.ofSeconds(3));
        assertThat(new OptionValues.Span().convert("1m")).isEqualTo(Duration.ofMinutes(1));
        assertThat(new OptionValues.Span().convert("1.5 s")).isEqualTo(Duration.ofMillis(1500));
        assertThat(new OptionValues.Span().convert("1h")).isEqualTo(Duration.ofHours(1));
        for (String text : List.of("", "20", "ms", "-1ms", "1,500s", "9999999999s", "1 parsec")) {
            refused(
                    new OptionValues.Span(),
                    text,
                    "'" + text + "' is not a time span: a number and us, ms, s or m, as in 20ms");
        }
    }

    @Test
    void counts_are_from_1_on() throws Exception {
        assertThat(new OptionValues.ProcessCount().convert("1")).isEqualTo(1);
        for (String text : List.of("", "0", "-3", "2147483648", "three", "1.0")) {
            refused(new OptionValues.ProcessCount(), text, "'" + text + "' is not a number of processes, n >= 1");
            refused(new OptionValues.Positive(), text, "'" + text + "' is not a whole number from 1 on");
        }
    }

    @Test
    void seeds_are_all_whole_numbers_of_64_bits() throws Exception {
        assertThat(new OptionValues.Seed().convert("-9223372036854775808")).isEqualTo(Long.MIN_VALUE);
        refused(
                new OptionValues.Seed(),
                "9223372036854775808",
                "'9223372036854775808' is not a seed, a whole number of 64 bits");
    }

    private static void refused(ITypeConverter<?> converter, String text, String message) {
        assertThatThrownBy(() -> converter.convert(text)).hasMessage(message);
    }
}
