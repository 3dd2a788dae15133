package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.earshot.runtime.faults.Links;
import java.nio.file.Path;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A message and its reply take as long as the round trips of the file. */
@NullMarked
class RoundTripSplitTest {
    private static final int TRIPS = 100_000;

    private static double[] roundTrips(DelayFile.Reading reading) {
        Links links = reading.links();
        SplittableRandom random = new SplittableRandom(1);
        return DoubleStream.generate(() -> (double) (links.between(0, 1).nanos(random)
                                + links.between(1, 0).nanos(random))
                        / 1e6)
                .limit(TRIPS)
                .toArray();
    }

    private static double shareAbove(double millis, double[] trips) {
        return (double) DoubleStream.of(trips).filter(trip -> trip > millis).count() / trips.length;
    }

    static Stream<Arguments> spikes() {
        return Stream.of(
                Arguments.of("measured", "rtt_ms¶400¶" + "20¶".repeat(49), ""),
                Arguments.of("measured", "h : 400.0" + " 20.0".repeat(49), ""),
                Arguments.of("measured", "rtt_ms,count¶400,2¶20,98", "weights count"),
                Arguments.of("measured", "le,count¶20,98¶400,100¶+Inf,100", "ms, cumulative, round trip"),
                Arguments.of("matrix", "from,to,rtt_ms¶a,b,400¶" + "a,b,20¶".repeat(49), ""));
    }

    @ParameterizedTest
    @MethodSource("spikes")
    void every_kind_of_file_keeps_its_spikes_and_its_mean(
            String form, String text, String options, @TempDir Path folder) {
        double[] trips = roundTrips(SavedDelayFile.read(folder, form, text, options, 2));

        assertThat(shareAbove(399, trips)).isCloseTo(0.02, withinPercentage(7));
        assertThat(shareAbove(20, trips)).isEqualTo(shareAbove(399, trips));
        assertThat(DoubleStream.of(trips).average().orElseThrow()).isCloseTo(27.6, withinPercentage(2));
    }

    @Test
    void a_smooth_tail_keeps_its_weight(@TempDir Path folder) {
        SplittableRandom random = new SplittableRandom(2);
        double[] measured = DoubleStream.generate(() -> 40 * Math.exp(0.5 * random.nextGaussian()))
                .limit(2000)
                .sorted()
                .toArray();
        String text = DoubleStream.of(measured)
                .mapToObj(trip -> String.format(Locale.ROOT, "%.3f", trip))
                .collect(Collectors.joining("¶", "rtt_ms¶", ""));

        double[] trips = roundTrips(SavedDelayFile.list(folder, text, ""));

        assertThat(shareAbove(measured[1899], trips)).isCloseTo(0.05, withinPercentage(15));
        // both directions may be slow at once, which adds a little to the far tail
        assertThat(shareAbove(measured[1979], trips)).isBetween(0.01, 0.013);
    }

    @Test
    void jitter_without_spikes_is_only_halved(@TempDir Path folder) {
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, "rtt_ms¶18¶24¶16¶22¶20", "")))
                .containsOnlyKeys(8.0, 9.0, 10.0, 11.0, 12.0);
    }

    @Test
    void delays_of_one_way_are_drawn_as_they_are(@TempDir Path folder) {
        assertThat(SavedDelayFile.shares(SavedDelayFile.list(folder, "20¶20¶400", "ms, one way")))
                .containsOnlyKeys(20.0, 400.0);
    }
}
