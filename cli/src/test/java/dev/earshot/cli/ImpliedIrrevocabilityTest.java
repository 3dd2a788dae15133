package dev.earshot.cli;

import static dev.earshot.cli.StillSource.assertExit;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agreement in every state does not hold of results if outputs can change. */
class ImpliedIrrevocabilityTest {
    @TempDir
    Path folder;

    /** All processes put out the same in each round. */
    private Ran judged(String command, String update) throws IOException {
        StillSource.write(
                folder.resolve("Still.java"),
                StillSource.text("Still", "1")
                        .replace("Optional.of(true)", "Optional.of(x == 1)")
                        .replace("Mailbox<Boolean> in) {}", "Mailbox<Boolean> in) { x = " + update + "; }")
                        .replace("g -> g.forAll(p -> p.x == 1)", "Consensus.agreement()"));
        return Ran.in(folder, (command + " Still.java --n 2").split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"explore", "sample --rounds 20"})
    void an_output_that_changes_is_refused_although_irrevocability_is_not_stated(String command) throws IOException {
        assertExit(0, judged(command, "x"));

        Ran ran = judged(command, "1 - x");

        assertThat(ran.err()).contains("an output of Still can change", "Consensus.irrevocability()");
        assertExit(3, ran);
    }
}
