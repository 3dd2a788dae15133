package dev.earshot.specs.heavy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Divides parts into slices of similar duration, by a file of measured seconds. */
final class Slices {
    private static final long UNMEASURED_SECONDS = 20;

    private final Path file;
    private final Map<String, Long> seconds = new HashMap<>();

    Slices(Path file) throws IOException {
        this.file = file;
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] cells = line.split("\t", -1);
            seconds.put(cells[1], Long.parseLong(cells[0]));
        }
    }

    /** The recorded duration, if there is one. */
    Optional<Long> seconds(HeavyPart part) {
        return Optional.ofNullable(seconds.get(part.name()));
    }

    /** Longest first, each part joins the shortest slice. Unmeasured parts come last, so a new test moves no measured one. */
    List<List<HeavyPart>> divide(List<HeavyPart> parts, int count) {
        List<HeavyPart> sorted = new ArrayList<>(parts);
        sorted.sort(Comparator.comparing((HeavyPart part) -> -seconds.getOrDefault(part.name(), 0L))
                .thenComparing(HeavyPart::name));
        long[] totals = new long[count];
        List<List<HeavyPart>> slices =
                Stream.<List<HeavyPart>>generate(ArrayList::new).limit(count).toList();
        for (HeavyPart part : sorted) {
            int shortest = IntStream.range(0, count)
                    .boxed()
                    .min(Comparator.comparing(i -> totals[i]))
                    .orElseThrow();
            totals[shortest] += seconds.getOrDefault(part.name(), UNMEASURED_SECONDS);
            slices.get(shortest).add(part);
        }
        return slices;
    }

    /** Rewrites the file for these parts. One that has not passed retains its old duration. */
    void save(List<HeavyPart> parts, Results results) throws IOException {
        List<String> lines = new ArrayList<>();
        for (HeavyPart part : parts) {
            results.of(part)
                    .filter(entry -> entry.result() == Result.PASSED)
                    .map(entry -> Math.max(1, entry.seconds()))
                    .or(() -> seconds(part))
                    .ifPresent(time -> lines.add(time + "\t" + part.name()));
        }
        Files.write(file, lines);
    }
}
