package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class ProgressBudgetTest {
    /** Without a budget, the check of this variant takes 16 million units, and decides no more. */
    @Test
    @Tag("heavy")
    void a_check_that_cannot_succeed_stops_at_its_budget(@TempDir Path folder) throws IOException {
        Files.copy(
                Repository.root().resolve("corpus/leader-based/LateVerdict.java"), folder.resolve("LateVerdict.java"));

        Ran ran = Ran.in(folder, "verify", "LateVerdict.java", "--no-cache", "--attempts", "attempts.tsv");

        long effort = Files.readAllLines(folder.resolve("attempts.tsv")).stream()
                .map(line -> line.split("\t"))
                .filter(cells -> cells[1].equals("liveness"))
                .mapToLong(cells -> Long.parseLong(cells[6]))
                .sum();
        assertThat(effort).isBetween(1L, 7_000_000L);
        assertThat(ran.out()).contains("enough() of round Collect (LateVerdict.java:55) is not checked");
        assertThat(ran.exit()).isZero();
    }
}
