package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** FloodMin is the fastest without loss, and violates its claims with loss. */
@Tag("medium")
class UnsafeProtocolsTest {
    private static final String WARNING =
            "warning: FloodMin violated a claim with (loss=0.4), so it may be unsafe in its other settings too, however fast it is there";

    @TempDir
    Path folder;

    private Study study(String protocols) {
        return Study.in(folder, "protocol=" + protocols, "n=3", "delay=5ms", "loss=0,0.4", "timeout=50ms")
                .with("synchrony=acknowledged", "repetitions=20", "rules=default", "warm-up=none");
    }

    @Test
    void a_ranking_warns_of_it_and_of_no_other_protocol() {
        Ran ran = study("FloodMin,LastVoting").with("x=protocol").run("--out", "e");

        assertThat(ran.out())
                .contains("lowest mean latency for loss=0: FloodMin", WARNING)
                .containsOnlyOnce("warning:");
        assertThat(folder.resolve("e/report.html"))
                .content()
                .containsOnlyOnce(WARNING)
                .containsPattern("class=\"headline\">[^<]*; FloodMin violated a claim in another setting")
                .contains("! violates a claim");
    }

    @Test
    void a_search_with_a_winner_warns_of_a_violation_in_another_search() {
        assertThat(study("FloodMin")
                        .with("rules=default")
                        .run("tune", "--over", "timeout=20ms..50ms")
                        .out())
                .contains("  best: ", "  warning: FloodMin violated a claim with (loss=0.4, timeout=");
    }

    @Test
    void a_comparison_warns_on_whichever_side_it_wins() {
        study("FloodMin").run("--out", "unsafe");
        study("LastVoting").run("--out", "safe");

        assertThat(compared("safe", "unsafe")).containsOnlyOnce(WARNING);
        assertThat(compared("unsafe", "safe")).containsOnlyOnce(WARNING);
        assertThat(compared("safe", "safe")).doesNotContain("violated");
    }

    @Test
    void also_if_the_baseline_lacks_the_setting_with_the_violation() {
        study("FloodMin").run("--out", "unsafe");
        Study.in(folder, "protocol=LastVoting", "n=3", "delay=5ms", "loss=0", "timeout=50ms", "synchrony=acknowledged")
                .with("rules=default", "warm-up=none")
                .run("--out", "lossless");

        assertThat(compared("lossless", "unsafe")).containsOnlyOnce(WARNING);
    }

    @Test
    void a_faster_baseline_gets_a_warning_in_the_setting_of_its_violation() {
        study("FloodMin").with("loss=0.4").run("--out", "unsafe");
        study("LastVoting").with("loss=0.4").run("--out", "safe");

        assertThat(compared("unsafe", "safe"))
                .containsPattern("warning: FloodMin violated a claim in [0-9]+ of the 20 runs of this setting");
    }

    private String compared(String first, String second) {
        return Ran.in(folder, "experiment", "compare", first, second, "--ignore", "protocol")
                .out();
    }
}
