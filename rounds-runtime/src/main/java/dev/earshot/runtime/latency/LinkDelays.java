package dev.earshot.runtime.latency;

import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Links;
import dev.earshot.runtime.latency.Options.Direction;
import dev.earshot.runtime.notation.Nearest;
import dev.earshot.runtime.table.Numbers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/** Puts the processes of a group at the places of a matrix. */
record LinkDelays(Matrix matrix, Options options) {
    /** The delays among the first n of the places that the option names, or else of those in the file. */
    DelayFile.Reading of(int n) {
        List<Integer> chosen = options.places()
                .map(this::find)
                .orElseGet(
                        () -> IntStream.range(0, matrix.places().size()).boxed().toList());
        if (chosen.size() < n) {
            throw new IllegalArgumentException(
                    (options.places().isPresent() ? "the option names " : options.file() + " has ")
                            + Names.count(chosen.size(), "place") + " for " + n
                            + " processes; the option 'places' takes one for each process, and may repeat a place");
        }
        Scale scale = new Scale(options, matrix.numbers(), matrix.unit(), matrix.heading(), Direction.ONE_WAY);
        long[][] nanos = new long[n][n];
        for (int p = 0; p < n; p++) {
            for (int q = 0; q < n; q++) {
                if (p != q) {
                    nanos[p][q] = nanos(chosen.get(p), chosen.get(q), scale);
                }
            }
        }
        return new DelayFile.Reading(links(nanos, options.sigma()), summary(chosen.subList(0, n), scale));
    }

    private long nanos(int from, int to, Scale scale) {
        Matrix.Cell cell = matrix.cells().between(from, to);
        if (Numbers.isMissing(cell.text()) && matrix.isMirrored()) {
            cell = matrix.cells().between(to, from);
        }
        if (Numbers.isMissing(cell.text())) {
            throw new IllegalArgumentException(options.file() + (cell.line() > 0 ? ":" + cell.line() : "")
                    + " has no delay from " + name(from) + " to " + name(to)
                    + "; fill it in, or choose other places with the option 'places'");
        }
        return scale.nanos(cell.text(), options.file(), cell.line());
    }

    private static Links links(long[][] nanos, double sigma) {
        Delay[][] delays = new Delay[nanos.length][nanos.length];
        for (int p = 0; p < nanos.length; p++) {
            for (int q = 0; q < nanos.length; q++) {
                Duration median = Duration.ofNanos(nanos[p][q]);
                delays[p][q] = sigma == 0 ? Delay.of(median) : Delay.logNormal(median, sigma);
            }
        }
        return Links.matrix(delays);
    }

    private String summary(List<Integer> used, Scale scale) {
        int size = matrix.places().size();
        return used.size() + " × " + used.size()
                + (used.size() == size ? "" : " of " + size + " × " + size)
                + (matrix.isMirrored() ? ", mirrored" : "") + ", " + scale.summary()
                + (matrix.isNamed() || options.places().isPresent()
                        ? ", at " + Names.list(used.stream().map(this::name).toList())
                        : "")
                + scale.hint();
    }

    private String name(int place) {
        return Numbers.shorten(matrix.places().get(place));
    }

    /** Names may have blanks, so the longest name that fits is taken; a bar always ends one. */
    private List<Integer> find(String text) {
        List<String> keys = matrix.places().stream().map(Names::key).toList();
        Map<String, Integer> indices = byParts();
        IntStream.range(0, keys.size()).forEach(place -> indices.put(keys.get(place), place));
        List<Integer> found = new ArrayList<>();
        for (String part : text.split("\\||\"", -1)) {
            List<String> words =
                    Names.key(part).isEmpty() ? List.of() : List.of(part.strip().split("[\\s,;]+"));
            int from = 0;
            while (from < words.size()) {
                int to = Math.min(words.size(), from + 12);
                while (to > from && !indices.containsKey(Names.key(String.join(" ", words.subList(from, to))))) {
                    to--;
                }
                if (to == from) {
                    throw unknown(words.get(from));
                }
                String key = Names.key(String.join(" ", words.subList(from, to)));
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
                parts.merge(Names.key(part), place, (one, other) -> one.equals(other) ? one : -1);
            }
        }
        parts.remove("");
        parts.values().removeIf(place -> place < 0);
        return parts;
    }

    private IllegalArgumentException unknown(String word) {
        return new IllegalArgumentException(options.file() + " has no place '" + word + "'"
                + Nearest.question(
                        word, matrix.places().stream().map(Numbers::shorten).toList())
                + "; its places are " + Names.list(matrix.places()));
    }
}
