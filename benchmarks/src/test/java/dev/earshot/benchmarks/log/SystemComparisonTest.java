package dev.earshot.benchmarks.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SystemComparisonTest {
    private static final BenchmarkCase ROW = new BenchmarkCase(new ClusterSetup(3, false, false), 16, 64);

    @Test
    void the_check_finds_a_lost_a_repeated_and_a_reordered_command() throws InterruptedException {
        ChecksumStateMachine.check(List.of(after(1, 2), after(1, 2)), 2, Duration.ZERO);

        for (ChecksumStateMachine planted : List.of(after(1), after(1, 2, 2), after(2, 1))) {
            assertThatThrownBy(() -> ChecksumStateMachine.check(List.of(after(1, 2), planted), 2, Duration.ZERO))
                    .hasMessageStartingWith("2 commands were acknowledged, but the members have [2 commands with");
        }
        assertThatThrownBy(() -> ChecksumStateMachine.check(List.of(after(1), after(1)), 2, Duration.ZERO))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void a_failed_command_fails_the_run() {
        LoadDriver driver =
                new LoadDriver(command -> CompletableFuture.failedFuture(new IllegalStateException("busy")));

        assertThatThrownBy(() -> driver.closedLoop(16, 64, 60, 1)).hasRootCauseMessage("busy");
        assertThatThrownBy(() -> driver.openLoop(16, 1, 1)).hasRootCauseMessage("busy");
    }

    @Test
    void each_ratio_compares_medians_with_the_peer_that_is_best_in_that_figure() {
        BenchmarkResults results = new BenchmarkResults();
        results.add(sample(ComparedSystem.EARSHOT, 1, 100, 9));
        results.add(sample(ComparedSystem.EARSHOT, 2, 600, 2));
        results.add(sample(ComparedSystem.EARSHOT, 3, 700, 1));
        results.add(sample(ComparedSystem.MICRORAFT, 1, 400, 5));
        results.add(sample(ComparedSystem.JGROUPS, 1, 300, 1));
        results.add(sample(ComparedSystem.FLOOR, 1, 900, 0.5));

        assertThat(results.markdown())
                .contains("| local | memory | 16 | 64 | 600 | 400 | 300 | 1.50 |")
                .contains("| local | memory | 16 | 64 | 2.00 | 5.00 | 1.00 | 0.50 | 0.50 |");
    }

    @Test
    void a_row_in_which_a_peer_failed_has_no_ratio() {
        BenchmarkResults results = new BenchmarkResults();
        results.add(sample(ComparedSystem.EARSHOT, 1, 600, 2));
        results.add(sample(ComparedSystem.MICRORAFT, 1, 400, 5));
        results.add(new BenchmarkResults.Sample(ComparedSystem.JGROUPS, ROW, 1, Map.of()));

        assertThat(results.anyFailed()).isTrue();
        assertThat(results.markdown()).contains("| 600 | 400 | failed |  |");
    }

    @Test
    void a_wrong_option_is_refused_with_what_it_takes() {
        assertThatThrownBy(() -> new BenchmarkOptions(SystemComparison.OPTIONS, List.of("--store", "disk")))
                .hasMessage("--store takes some of memory,synced, not \"disk\"");
        assertThatThrownBy(() -> new BenchmarkOptions(IdleLogBenchmark.OPTIONS, List.of("--log", "5")))
                .hasMessage("--log is none of --logs, --seconds, --out");
    }

    private static BenchmarkResults.Sample sample(ComparedSystem library, int run, double perSecond, double cpu) {
        return new BenchmarkResults.Sample(
                library, ROW, run, Map.of(BenchmarkMetric.PER_SECOND, perSecond, BenchmarkMetric.CPU_US, cpu));
    }

    private static ChecksumStateMachine after(int... commands) {
        ChecksumStateMachine state = new ChecksumStateMachine();
        for (int command : commands) {
            state.apply(new byte[] {(byte) command}, 0, 1);
        }
        return state;
    }
}
