package dev.earshot.benchmarks.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SideBySideTest {
    private static final Row ROW = new Row(new Setup(3, false, false), 16, 64);

    @Test
    void the_check_finds_a_lost_a_repeated_and_a_reordered_command() throws InterruptedException {
        Checksum.check(List.of(after(1, 2), after(1, 2)), 2, Duration.ZERO);

        for (Checksum planted : List.of(after(1), after(1, 2, 2), after(2, 1))) {
            assertThatThrownBy(() -> Checksum.check(List.of(after(1, 2), planted), 2, Duration.ZERO))
                    .hasMessageStartingWith("2 commands were acknowledged, but the members have [2 commands with");
        }
        assertThatThrownBy(() -> Checksum.check(List.of(after(1), after(1)), 2, Duration.ZERO))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void a_failed_command_fails_the_run() {
        Driver driver = new Driver(command -> CompletableFuture.failedFuture(new IllegalStateException("busy")));

        assertThatThrownBy(() -> driver.closedLoop(16, 64, 60, 1)).hasRootCauseMessage("busy");
        assertThatThrownBy(() -> driver.openLoop(16, 1, 1)).hasRootCauseMessage("busy");
    }

    @Test
    void each_ratio_compares_medians_with_the_peer_that_is_best_in_that_figure() {
        Results results = new Results();
        results.add(sample(Library.EARSHOT, 1, 100, 9));
        results.add(sample(Library.EARSHOT, 2, 600, 2));
        results.add(sample(Library.EARSHOT, 3, 700, 1));
        results.add(sample(Library.MICRORAFT, 1, 400, 5));
        results.add(sample(Library.JGROUPS, 1, 300, 1));
        results.add(sample(Library.FLOOR, 1, 900, 0.5));

        assertThat(results.markdown())
                .contains("| local | memory | 16 | 64 | 600 | 400 | 300 | 1.50 |")
                .contains("| local | memory | 16 | 64 | 2.00 | 5.00 | 1.00 | 0.50 | 0.50 |");
    }

    @Test
    void a_row_in_which_a_peer_failed_has_no_ratio() {
        Results results = new Results();
        results.add(sample(Library.EARSHOT, 1, 600, 2));
        results.add(sample(Library.MICRORAFT, 1, 400, 5));
        results.add(new Results.Sample(Library.JGROUPS, ROW, 1, Map.of()));

        assertThat(results.anyFailed()).isTrue();
        assertThat(results.markdown()).contains("| 600 | 400 | failed |  |");
    }

    @Test
    void a_wrong_option_is_refused_with_what_it_takes() {
        assertThatThrownBy(() -> new Options(SideBySide.OPTIONS, List.of("--store", "disk")))
                .hasMessage("--store takes some of memory,synced, not \"disk\"");
        assertThatThrownBy(() -> new Options(IdleLogs.OPTIONS, List.of("--log", "5")))
                .hasMessage("--log is none of --logs, --seconds, --out");
    }

    private static Results.Sample sample(Library library, int run, double perSecond, double cpu) {
        return new Results.Sample(library, ROW, run, Map.of(Metric.PER_SECOND, perSecond, Metric.CPU_US, cpu));
    }

    private static Checksum after(int... commands) {
        Checksum state = new Checksum();
        for (int command : commands) {
            state.apply(new byte[] {(byte) command}, 0, 1);
        }
        return state;
    }
}
