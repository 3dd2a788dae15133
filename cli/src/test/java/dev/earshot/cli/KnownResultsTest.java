package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples in docs/examples/experiments/known reproduce results that were derived without Earshot. */
@Tag("medium")
class KnownResultsTest {
    @TempDir
    Path folder;

    @Tag("heavy")
    @Test
    void votes_split_as_often_as_ongaro_derived() throws IOException {
        Path classes = Javac.compiled(
                folder,
                "Election",
                Files.readString(Repository.root().resolve("docs/examples/experiments/known/Election.java")));
        List<JsonNode> cells = Figures.cells(folder, "known/split-votes", "--classpath", classes.toString());

        assertDecides(cells.get(0), 1 - 0.052);
        assertDecides(cells.get(1), 1 - 0.181);
    }

    @Test
    void quorums_on_lossy_links_are_binomial() {
        for (JsonNode cell : Figures.cells(folder, "known/lossy-round")) {
            double q = 1 - Double.parseDouble(FiguresTest.setting(cell, "loss"));
            assertDecides(cell, Math.pow(3 * q * q - 2 * q * q * q, 4));
        }
    }

    @Test
    void a_complete_round_lasts_as_long_as_its_slowest_message() {
        JsonNode cell = Figures.cells(folder, "known/slowest-link").get(0);
        double mean = IntStream.rangeClosed(1, 6).mapToDouble(k -> 10.0 / k).sum();
        double variance =
                IntStream.rangeClosed(1, 6).mapToDouble(k -> 100.0 / k / k).sum();

        assertThat(cell.at("/instance_latency_ns/mean/estimate").asDouble() / 1e6)
                .isCloseTo(
                        mean,
                        within(3 * Math.sqrt(variance / cell.get("instances").asDouble())));
    }

    private static void assertDecides(JsonNode cell, double share) {
        double instances = cell.get("instances").asDouble();
        assertThat(cell.get("broken").asInt()).isZero();
        assertThat(cell.get("decided").asDouble() / instances)
                .isCloseTo(share, within(3 * Math.sqrt(share * (1 - share) / instances)));
    }
}
