package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExplainCommandTest {
    @TempDir
    Path folder;

    @Test
    void where_nothing_is_assumed_nothing_is_weakened() {
        Ran ran = Ran.in(folder, "explain", "OneThirdRule", "--weaken");

        assertThat(ran.out())
                .contains("it assumes nothing of heard-of sets", "RESULT needed=0 needless=0 unknown=0 weakened=0");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void claims_are_named_for_weakening_only() {
        Ran ran = Ran.in(folder, "explain", "FloodMin", "--claim", "agreement");

        assertThat(ran.err()).isEqualTo("error: --claim says what counts for --weaken; give that too, or neither\n");
        assertThat(ran.exit()).isEqualTo(3);
    }
}
