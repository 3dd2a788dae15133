package dev.earshot.experiments.latency;

import dev.earshot.runtime.faults.Delay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A text saved as the file {@code d} and read back. In the text, {@code ¶} ends a line and {@code →} is a tab. */
final class SavedDelayFile {
    private static final int DRAWS = 4000;

    private SavedDelayFile() {}

    static DelayFile open(Path folder, String form, String text, String options) {
        try {
            Files.writeString(folder.resolve("d"), text.replace('¶', '\n').replace('→', '\t'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return DelayFile.open(form + "(d" + (options.isEmpty() ? "" : ", " + options) + ")", folder);
    }

    static DelayFile.Reading list(Path folder, String text, String options) {
        return open(folder, "measured", text, options).read().apply(3);
    }

    static DelayFile.Reading matrix(Path folder, String text, String options, int n) {
        return open(folder, "matrix", text, options).read().apply(n);
    }

    /** The share of the draws that each delay in ms has. */
    static Map<Double, Double> shares(DelayFile.Reading reading) {
        Delay delay = reading.links().between(0, 1);
        SplittableRandom random = new SplittableRandom(1);
        Map<Double, Double> shares = new TreeMap<>();
        for (int i = 0; i < DRAWS; i++) {
            shares.merge(delay.nanos(random) / 1e6, 1.0 / DRAWS, Double::sum);
        }
        return shares;
    }

    /** The delays in ms, row by row, without the diagonal. */
    static List<Double> links(DelayFile.Reading reading, int n) {
        List<Double> all = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            for (int q = 0; q < n; q++) {
                if (p != q) {
                    all.add(reading.links().between(p, q).nanos(new SplittableRandom(1)) / 1e6);
                }
            }
        }
        return all;
    }

    static List<Double> numbers(String text) {
        return List.of(text.split(" ", -1)).stream().map(Double::valueOf).toList();
    }
}
