package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AloneTest {
    @TempDir
    Path folder;

    @Tag("medium")
    @Test
    void a_proof_given_the_others_is_neither_a_success_nor_a_failure() {
        Ran ran = Ran.in(folder, "verify", "OneThirdRule", "--claim", "validity", "--alone", "--cases", "10");

        assertThat(ran.exit()).isEqualTo(2);
        assertThat(ran.out())
                .contains(
                        "UNDECIDED  OneThirdRule: proved, given the other claims",
                        "RESULT proved=0 refuted=0 unknown=0 given=1 ")
                .doesNotContain("FAILED");
    }

    @Test
    void it_needs_a_claim() {
        Ran ran = Ran.in(folder, "verify", "OneThirdRule", "--alone");

        assertThat(ran.exit()).isEqualTo(3);
        assertThat(ran.err()).contains("name one with --claim");
    }
}
