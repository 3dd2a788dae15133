package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The values and rounds that a command chooses where none are asked for. */
class ChosenBoundsTest {
    private static final String NOTE =
            "a claim asks whether there are 3 different values, which 2 inputs may make trivial; try --values 3";

    @TempDir
    Path folder;

    private Ran earshot(String line) {
        return Ran.in(folder, line.split(" "));
    }

    @Test
    void a_claim_about_k_values_is_explored_with_one_more() {
        assertThat(earshot("explore SetAgreement --n 4 -P k=3").out())
                .startsWith("EXPLORED n=4 values=4 ")
                .doesNotContain("trivial");
        assertThat(earshot("explore SetAgreement --n 4 -P k=1").out()).startsWith("EXPLORED n=4 values=2 ");
        assertThat(earshot("explore SetAgreement --n 4 -P k=3 --claim validity").out())
                .startsWith("EXPLORED n=4 values=2 ");
    }

    @Test
    void fewer_values_are_noted() {
        assertThat(earshot("explore SetAgreement --n 4 -P k=2 --values 2").out())
                .contains(NOTE);
        assertThat(earshot("sample SetAgreement --n 4 -P k=2 --values 2 --rounds 100")
                        .err())
                .contains(NOTE);
        assertThat(earshot("sample SetAgreement --n 4 -P k=2 --rounds 100").err())
                .doesNotContain("trivial");
    }

    @Test
    void a_bound_on_rounds_that_nobody_asked_for_stands_in_the_result() {
        Ran chosen = earshot("explore CentralLock --n 3");

        assertThat(chosen.out()).startsWith("EXPLORED n=3 values=1 rounds=5 ").endsWith(" rounds=5 protocols=1\n");
        assertThat(chosen.exit()).isEqualTo(2);
    }
}
