package dev.earshot.protocols.progress;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * How a group under load recovers from an outage in which no part has a majority. Times are seconds.
 *
 * @param ideal what the spare capacity needs for the backlog
 * @param taken from the end of the outage until at most two instances are open; infinity if that is far beyond the allowance
 */
@NullMarked
record OutageRecovery(double ideal, double taken) {
    private static final int BEGIN = 2;
    private static final double LARGEST_TIMEOUT = 2;

    /** @param share of the capacity that the load takes */
    static OutageRecovery of(String algorithm, int n, int seconds, double share, String... more) {
        String[] healthy = Stream.concat(Stream.of("delay: 1ms", "compute: 4ms"), Stream.of(more))
                .toArray(String[]::new);
        double capacity = LoadedGroup.capacity(Schedules.setting(algorithm, n, healthy));
        int end = BEGIN + seconds;
        String partition =
                "partition: " + names(0, n / 2) + " | " + names(n / 2, n - 1) + "@" + BEGIN + "s.." + end + "s";
        LoadedGroup<?> group = LoadedGroup.of(Schedules.setting(
                algorithm,
                n,
                Stream.concat(Stream.of(healthy), Stream.of(partition)).toArray(String[]::new)));

        group.load(share * capacity);
        group.runUntil(end);
        double ideal = group.open() / ((1 - share) * capacity);
        boolean isNormal = group.runUntil(() -> group.open() <= 2, end + 1.5 * allowed(ideal));
        return new OutageRecovery(ideal, isNormal ? group.now() - end : Double.POSITIVE_INFINITY);
    }

    private static String names(int from, int to) {
        return IntStream.range(from, to).mapToObj(p -> "p" + p).collect(Collectors.joining(" "));
    }

    private static double allowed(double ideal) {
        return 3 * ideal + 2 * LARGEST_TIMEOUT;
    }

    boolean isInTime() {
        return taken <= allowed(ideal);
    }
}
