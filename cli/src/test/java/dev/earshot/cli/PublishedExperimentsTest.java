package dev.earshot.cli;

import static dev.earshot.cli.FiguresTest.setting;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files of docs/examples/experiments/published agree with figures that owe nothing to Earshot, and with their comments. */
@Tag("medium")
class PublishedExperimentsTest {
    private static final double LAN_DELAY = 7.5;
    private static final double LIMIT = 10_000;

    @TempDir
    Path folder;

    private final List<String> faults = new ArrayList<>();

    @Test
    void elections_with_the_recommended_range_take_as_long_as_in_a_model_of_raft() throws IOException {
        elections("--set", "timeout=random(150ms, 300ms)");
    }

    @Tag("heavy")
    @Test
    void elections_with_each_range_take_as_long_as_in_a_model_of_raft() throws IOException {
        elections();
    }

    private void elections(String... options) throws IOException {
        Figures table = new Figures("published/elections");
        for (JsonNode cell : electionCells(options)) {
            double[] range = numbers(setting(cell, "timeout"));
            double least = range[0];
            double most = range[range.length - 1];
            if (least == most) {
                assertThat(cell.get("decided").asInt()).isZero();
                assertThat(new RaftElectionModel(least, most, LAN_DELAY, new SplittableRandom(0)).millis(LIMIT))
                        .isEqualTo(LIMIT);
                continue;
            }
            double mean = mean(cell);
            double modelled = assertLikeTheModel(cell, least, most);
            String row = whole(least) + " to " + whole(most);
            faults.add(table.fault(row, "Earshot, mean", whole(mean)));
            faults.add(table.fault(row, "Earshot, median", whole(millis(cell, "/p50/estimate"))));
            if (most - least > LAN_DELAY) {
                faults.add(table.fault(row, "formula", whole(ongaro(least, most - least, LAN_DELAY, 4))));
            }
            if (most - least > 5 * LAN_DELAY) {
                assertThat(modelled).isCloseTo(ongaro(least, most - least, LAN_DELAY, 4), withinPercentage(2));
            }
        }
        assertThat(faults).containsOnly("");
    }

    /** The two means differ by at most three standard errors. Returns that of the model. */
    private static double assertLikeTheModel(JsonNode cell, double least, double most) {
        SplittableRandom random = new SplittableRandom(1);
        double[] times = DoubleStream.generate(
                        () -> new RaftElectionModel(least, most, LAN_DELAY, random).millis(LIMIT))
                .limit(10_000)
                .toArray();
        DoubleSummaryStatistics model = DoubleStream.of(times).summaryStatistics();
        double variance = DoubleStream.of(times)
                .map(time -> Math.pow(time - model.getAverage(), 2))
                .average()
                .orElseThrow();
        double error = Math.sqrt(variance / cell.get("runs").asInt() + variance / times.length);
        assertThat(mean(cell))
                .as(setting(cell, "timeout"))
                .isBetween(model.getAverage() - 3 * error, model.getAverage() + 3 * error);
        return model.getAverage();
    }

    /** Ongaro's expected time with so many of five servers up, without the disk and the adjustment for heartbeats. */
    private static double ongaro(double least, double range, double delay, int up) {
        double l = delay / range;
        double noSplit = Math.pow(1 - l, up) + (up == 4 ? 4 * l * Math.pow(1 - l, 3) : 0);
        return (least + range / (up + 1) + delay) / noSplit + delay;
    }

    @Tag("heavy")
    @Test
    void elections_on_a_wan_take_as_long_as_ongaro_simulated() throws IOException {
        List<JsonNode> cells = electionCells(
                "--set", "delay=uniform(30ms, 40ms)",
                "--set", "timeout=random(300ms, 600ms)",
                "--set", "crash=p4,p3 + p4",
                "--set", "repetitions=2000");

        assertThat(mean(cells.get(0))).isCloseTo(475, withinPercentage(6));
        assertThat(mean(cells.get(1))).isCloseTo(650, withinPercentage(6));
        assertThat(mean(cells.get(1))).isCloseTo(ongaro(300, 300, 35, 3), withinPercentage(4));
        assertThat(Figures.file("published/elections"))
                .content()
                .contains(
                        "Earshot gives " + whole(mean(cells.get(0))) + " ms and " + whole(mean(cells.get(1))) + " ms");
    }

    private List<JsonNode> electionCells(String... options) throws IOException {
        Path source = Repository.root().resolve("docs/examples/experiments/published/RaftTerms.java");
        Path classes = Javac.compiled(folder, "RaftTerms", Files.readString(source));
        return Figures.cells(
                folder,
                "published/elections",
                Stream.concat(Stream.of("--classpath", classes.toString()), Stream.of(options))
                        .toArray(String[]::new));
    }

    @Test
    void a_growing_timeout_costs_the_sum_of_the_timeouts_below_the_delay() {
        Figures table = new Figures("published/growth");
        List<JsonNode> cells = Figures.cells(folder, "published/growth");

        for (JsonNode cell : cells) {
            double delay = numbers(setting(cell, "delay"))[0];
            boolean doubles = setting(cell, "timeout").startsWith("backoff");
            boolean waits = setting(cell, "close").equals("timeout-only");
            double k = doubles ? Math.ceil(Math.log(delay / 10) / Math.log(2)) : Math.floor(delay / 10);
            double wasted = doubles ? 10 * (Math.pow(2, k) - 1) : 10 * k * (k + 1) / 2;
            double lastTimeout = doubles ? 10 * Math.pow(2, k) : 10 * (k + 1);

            assertThat(mean(cell)).as("%s", cell.get("setting")).isEqualTo(wasted + (waits ? lastTimeout : delay));
            String column = (waits ? "waiting, " : "") + (doubles ? "doubling" : "step");
            faults.add(table.fault(whole(delay) + " ms", column, whole(mean(cell))));
        }
        assertThat(cells).hasSize(16);
        assertThat(faults).containsOnly("");
    }

    @Test
    void plain_rounds_decide_in_four_delays_above_the_round_trip_and_never_below_it() {
        Figures table = new Figures("published/cliff");
        List<JsonNode> cells = Figures.cells(folder, "published/cliff");

        for (JsonNode cell : cells) {
            double timeout = numbers(setting(cell, "timeout"))[0];
            boolean plain = setting(cell, "rules").equals("plain");
            boolean below = timeout < 2 * 90;
            boolean decided = cell.get("decided").asInt() == 1;

            assertThat(decided).isEqualTo(!plain || !below);
            assertThat(cell.at("/origins/fell_back").asInt()).isEqualTo(below && !plain ? 1 : 0);
            assertThat(mean(cell) == 4 * 90).isEqualTo(!below);
            faults.add(table.fault(
                    plain ? "Earshot, plain" : "Earshot, default rules",
                    whole(timeout) + " ms",
                    decided ? whole(mean(cell)) : "never"));
        }
        assertThat(cells).hasSize(12);
        assertThat(faults).containsOnly("");
    }

    /** An undecided instance counts until the limit. */
    private static double mean(JsonNode cell) {
        return millis(cell, "/mean_at_least");
    }

    private static double millis(JsonNode cell, String path) {
        return cell.requiredAt("/instance_latency_ns" + path).asDouble() / 1e6;
    }

    private static double[] numbers(String text) {
        return Pattern.compile("[0-9]+")
                .matcher(text)
                .results()
                .mapToDouble(number -> Double.parseDouble(number.group()))
                .toArray();
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }
}
