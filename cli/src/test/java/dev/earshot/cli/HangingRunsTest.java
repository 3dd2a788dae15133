package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No advice favours a setting whose runs hang, and an outage shows in the longest gap. */
@Tag("medium")
class HangingRunsTest {
    @TempDir
    Path folder;

    private Study lastVoting() {
        return Study.in(folder, "protocol=LastVoting", "delay=5ms", "rules=plain", "monitor=1%", "repetitions=6");
    }

    /** After 150 decisions a round trip takes 40 ms, and no shorter timeout ever decides again. */
    private Study slowing() {
        return lastVoting().with("change-at=3s", "later-delay=20ms", "duration=4s", "limit=200ms");
    }

    private Ran compare(String... words) {
        return Ran.in(
                folder,
                Stream.concat(Stream.of("experiment", "compare", "--ignore", "timeout"), Stream.of(words))
                        .toArray(String[]::new));
    }

    @Test
    void a_timeout_that_hangs_after_deciding_99_percent_is_not_ranked() {
        Study study = slowing().with("timeout=15ms,100ms", "goal=p50");

        assertThat(study.run("--out", "e").out())
                .containsPattern("15ms +6 +99.3 %")
                .contains("lowest p50 latency: timeout=100ms; too few runs finish: 15ms");
        assertThat(folder.resolve("e/report.html")).content().contains("left out: 0 of 6 runs finished");
        assertThat(study.run("tune").out())
                .containsPattern("15ms .*left out: 0 of 2 runs finished")
                .containsPattern("best: +4[0-9][.0-9]*ms");
    }

    @Test
    void one_run_that_hangs_makes_a_lower_bound_of_the_mean_and_not_of_the_median() {
        Study study = lastVoting().with("loss=0.002", "timeout=1s,2s", "limit=100ms", "repetitions=300");

        study.run("--out", "mean");
        study.with("goal=p50").run("--out", "median");

        assertThat(folder.resolve("mean/plots/main.svg")).content().contains("a lower bound");
        assertThat(folder.resolve("median/plots/main.svg")).content().doesNotContain("a lower bound");
    }

    @Test
    void a_comparison_never_favours_the_side_that_hangs() {
        slowing().with("timeout=15ms").run("--out", "hangs");
        slowing().with("timeout=100ms").run("--out", "goes-on");

        Ran mended = compare("hangs", "goes-on");

        assertThat(mended.out()).contains("better", "the first cannot be ranked: 0 of 6 runs finished");
        assertThat(mended.exit()).isZero();
        assertThat(compare("goes-on", "hangs").exit()).isEqualTo(1);
    }

    @Test
    void nor_is_the_faster_of_two_sides_that_hang_called_better() {
        slowing().with("timeout=15ms").run("--out", "slow");
        slowing().with("timeout=15ms", "delay=3ms").run("--out", "fast");

        assertThat(compare("slow", "fast", "--ignore", "delay", "--goal", "p50").out())
                .contains("cannot tell", "too few runs finish", "undecided=1");
        assertThat(compare("slow", "slow").exit()).isZero();
    }

    /** The coordinator is back after 100 ms, and the instance that it has left waits for its timeouts. */
    @Test
    void a_short_outage_is_ranked_compared_and_tuned_by_the_gap() {
        Study study = lastVoting().with("crash=p0@1001ms..1100ms", "duration=2s", "goal=gap", "repetitions=20");
        study.with("timeout=150ms").run("--out", "short");
        study.with("timeout=400ms").run("--out", "long");

        assertThat(study.with("timeout=150ms,400ms", "plots=all")
                        .run("--out", "e")
                        .out())
                .contains("lowest longest gap: timeout=150ms; worse: 400ms");
        assertThat(folder.resolve("e/plots/main.svg")).content().contains("Longest gap");
        assertThat(folder.resolve("e/plots/gap.csv")).exists();
        assertThat(compare("short", "long", "--goal", "gap").out()).contains("higher gap: ", "regressions=1");
        assertThat(compare("long", "short", "--goal", "gap").out()).contains("better: ratio of gap");
        assertThat(study.run("tune", "--over", "timeout=150ms..400ms", "--within", "20%")
                        .out())
                .contains("best:     150ms, gap ");
    }
}
