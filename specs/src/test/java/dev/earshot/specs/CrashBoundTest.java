package dev.earshot.specs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CrashBoundTest {
    @ParameterizedTest
    @CsvSource({
        "fewer than n/2, 4",
        "at most n/2, 5",
        "fewer than 2*n/3, 6",
        "fewer than 2n/3, 6",
        "at most f, 3",
        "at most 1, 1",
        "at most n - f, 7",
        "fewer than (n - f)/2, 3",
        "fewer than n, 9",
        "at most (n - 2*f + 1)/5, 1",
        "at most f - n, -7"
    })
    void a_bound_allows_what_its_words_say(String text, long amongTen) {
        assertThat(CrashBound.parse(text).orElseThrow().most(10, Map.of("f", 3)))
                .isEqualTo(amongTen);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "n/2",
                "none",
                "at most",
                "at most n/0",
                "at most n - f/2",
                "at most n f",
                "at most n*f",
                "fewer than n/2 crashes"
            })
    void any_other_text_is_refused_where_it_is_stated(String text) {
        GoodPhases<Object> phases = new Spec<>(List.of()).termination("ends");

        assertThatThrownBy(() -> phases.tolerates(text))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("tolerates at CrashBoundTest.java:")
                .hasMessageEndingWith(
                        "\"" + text
                                + "\" is no bound on crashes; write it as in \"fewer than n/2\", \"at most f\" or \"fewer than (n - f)/2\"");
    }

    @Test
    void the_claim_is_copied_only_with_its_termination() {
        Spec<Object> stated = new Spec<>(List.of());
        stated.termination("ends").then("over", g -> true).tolerates("at most 1");
        Spec<Object> whole = new Spec<>(List.of());
        Spec<Object> part = new Spec<>(List.of());

        whole.include(stated, any -> true);
        part.include(stated, name -> !name.equals("ends"));

        assertThat(whole.crashClaims()).extracting(CrashClaim::name).containsExactly("ends, with at most 1 crash");
        assertThat(part.crashClaims()).isEmpty();
    }
}
