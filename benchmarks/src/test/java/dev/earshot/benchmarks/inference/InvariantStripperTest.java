package dev.earshot.benchmarks.inference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InvariantStripperTest {
    @Test
    void copies_keep_the_properties_and_no_auxiliary_invariant(@TempDir Path folder) throws IOException {
        InvariantStripper.main(new String[] {"../protocols/src/main/java", folder.toString()});

        assertThat(folder.resolve("bare/Paxos.java"))
                .content()
                .containsOnlyOnce("spec.invariant(")
                .contains("package bare;", "\"validity\"", "\"agreement\"", "spec.termination(");
        assertThat(folder.resolve("safety/LastVoting.java"))
                .content()
                .contains("Consensus.claim(")
                .doesNotContain("spec.invariant(", ".after(", ".then(");
    }
}
