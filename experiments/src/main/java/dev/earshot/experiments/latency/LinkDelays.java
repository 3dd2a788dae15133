package dev.earshot.experiments.latency;

import dev.earshot.experiments.table.CellNumberParser;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Links;
import dev.earshot.runtime.notation.Nearest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Puts the processes of a group at the places of a matrix. */
record LinkDelays(DelayMatrix matrix, DelayFileOptions options) {
    /** The delays among the first n of the places that the option names, or else of those in the file. */
    DelayFile.Reading of(int n) {
        List<Integer> chosen = options.places()
                .map(this::find)
                .orElseGet(
                        () -> IntStream.range(0, matrix.places().size()).boxed().toList());
        if (chosen.size() < n) {
            throw new IllegalArgumentException(
                    (options.places().isPresent() ? "the option names " : options.file() + " has ")
                            + LabelMatcher.count(chosen.size(), "place") + " for " + n
                            + " processes; the option 'places' takes one for each process, and may repeat a place");
        }
        DelayConverter scale = new DelayConverter(options, matrix.numbers(), matrix.unit(), matrix.heading());
        Map<List<Integer>, long[]> samples = new LinkedHashMap<>();
        double sigma = options.sigma();
        Delay[][] delays = new Delay[n][n];
        for (int p = 0; p < n; p++) {
            for (int q = 0; q < n; q++) {
                delays[p][q] = p == q
                        ? Delay.none()
                        : delay(
                                samples.computeIfAbsent(
                                        List.of(chosen.get(p), chosen.get(q)),
                                        link -> nanos(link.get(0), link.get(1), scale)),
                                sigma);
            }
        }
        return options.reading(Links.matrix(delays), summary(chosen.subList(0, n), scale) + remark(samples));
    }

    private static String remark(Map<List<Integer>, long[]> samples) {
        int most =
                samples.values().stream().mapToInt(nanos -> nanos.length).max().orElse(0);
        return most > 1 ? "; each link draws from its samples, up to " + most : "";
    }

    private long[] nanos(int from, int to, DelayConverter scale) {
        DelayMatrix.Cell cell = matrix.cells().between(from, to);
        if (CellNumberParser.isMissing(cell.text()) && matrix.isMirrored()) {
            cell = matrix.cells().between(to, from);
        }
        LongStream.Builder nanos = LongStream.builder();
        for (DelayMatrix.Cell each = cell;
                each != null && !CellNumberParser.isMissing(each.text());
                each = each.previous()) {
            nanos.add(scale.nanos(each.text(), options.file(), each.line()));
        }
        // two processes at one place may be no time apart
        long[] all = nanos.build().toArray();
        long[] measured = LongStream.of(all)
                .filter(delay -> from == to || options.isMeasured(delay))
                .toArray();
        if (measured.length == 0) {
            throw new IllegalArgumentException(options.file() + (cell.line() > 0 ? ":" + cell.line() : "")
                    + " has no delay from " + name(from) + " to " + name(to)
                    + "; fill it in, or choose other places with the option 'places'");
        }
        options.noteLost(all.length - measured.length, measured.length);
        return measured;
    }

    private Delay delay(long[] samples, double sigma) {
        if (samples.length == 1) {
            return around(samples[0], sigma);
        }
        Delay drawn = options.ofMessage(random -> samples[random.nextInt(samples.length)]);
        return random -> around(drawn.nanos(random), sigma).nanos(random);
    }

    private static Delay around(long nanos, double sigma) {
        return sigma == 0 ? random -> nanos : Delay.logNormal(Duration.ofNanos(nanos), sigma);
    }

    private String summary(List<Integer> used, DelayConverter scale) {
        int size = matrix.places().size();
        return used.size() + " × " + used.size()
                + (used.size() == size ? "" : " of " + size + " × " + size)
                + (matrix.isMirrored() ? ", mirrored" : "") + ", " + scale.summary()
                + (matrix.isNamed() || options.places().isPresent()
                        ? ", at "
                                + LabelMatcher.list(
                                        used.stream().map(this::name).toList())
                        : "");
    }

    private String name(int place) {
        return CellNumberParser.shorten(matrix.places().get(place));
    }

    /** Names may have blanks, so the longest name that fits is taken; a bar always ends one. */
    private List<Integer> find(String text) {
        List<String> keys = matrix.places().stream().map(LabelMatcher::key).toList();
        Map<String, Integer> indices = byParts();
        IntStream.range(0, keys.size()).forEach(place -> indices.put(keys.get(place), place));
        List<Integer> found = new ArrayList<>();
        for (String part : text.split("\\||\"", -1)) {
            List<String> words = LabelMatcher.key(part).isEmpty()
                    ? List.of()
                    : List.of(part.strip().split("[\\s,;]+"));
            int from = 0;
            while (from < words.size()) {
                int to = Math.min(words.size(), from + 12);
                while (to > from && !indices.containsKey(LabelMatcher.key(String.join(" ", words.subList(from, to))))) {
                    to--;
                }
                if (to == from) {
                    throw unknown(words.get(from));
                }
                String key = LabelMatcher.key(String.join(" ", words.subList(from, to)));
                if (keys.indexOf(key) != keys.lastIndexOf(key)) {
                    throw new IllegalArgumentException(
                            options.file() + " has several places named " + name(keys.indexOf(key)) + "; rename them");
                }
                found.add(Objects.requireNonNull(indices.get(key)));
                from = to;
            }
        }
        return found;
    }

    /** {@code EU (Ireland) eu-west-1} is also {@code Ireland} and {@code eu-west-1}, unless another place is too. */
    private Map<String, Integer> byParts() {
        Map<String, Integer> parts = new HashMap<>();
        for (int place = 0; place < matrix.places().size(); place++) {
            for (String part : matrix.places().get(place).split("[()]", -1)) {
                parts.merge(LabelMatcher.key(part), place, (one, other) -> one.equals(other) ? one : -1);
            }
        }
        parts.remove("");
        parts.values().removeIf(place -> place < 0);
        return parts;
    }

    private IllegalArgumentException unknown(String word) {
        return new IllegalArgumentException(options.file() + " has no place '" + word + "'"
                + Nearest.question(
                        word,
                        matrix.places().stream().map(CellNumberParser::shorten).toList(),
                        "its places are ")
                + LabelMatcher.list(matrix.places()));
    }
}
