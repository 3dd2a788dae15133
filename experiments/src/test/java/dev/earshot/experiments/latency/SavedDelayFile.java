package dev.earshot.experiments.latency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.faults.Network;
import dev.earshot.specs.Pid;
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
        return read(folder, "measured", text, options, 3);
    }

    static DelayFile.Reading matrix(Path folder, String text, String options, int n) {
        return read(folder, "matrix", text, options, n);
    }

    /** Answers the question for the direction, if it is asked, with {@code one way}. {@link DirectionTest} has that question. */
    private static DelayFile.Reading oneWayIfAsked(Path folder, String form, String text, String options, int n) {
        try {
            return open(folder, form, text, options).read().apply(n);
        } catch (IllegalArgumentException e) {
            if (!String.valueOf(e.getMessage()).contains("whether its numbers are round trips")) {
                throw e;
            }
            return open(folder, form, text, options.isEmpty() ? "one way" : options + ", one way")
                    .read()
                    .apply(n);
        }
    }

    /** Also checks, for every file of the tests, that the printed options give the same reading. */
    static DelayFile.Reading read(Path folder, String form, String text, String options, int n) {
        DelayFile.Reading reading = oneWayIfAsked(folder, form, text, options, n);
        DelayFile.Reading again;
        try {
            again = open(folder, form, text, reading.options()).read().apply(n);
        } catch (IllegalArgumentException e) {
            throw new AssertionError(text + " is refused with " + reading.options(), e);
        }
        assertThat(again.options()).as(text).isEqualTo(reading.options());
        assertThat(again.summary()).as(text).isEqualTo(reading.summary());
        assertThat(draws(again, n)).as("%s with %s", text, reading.options()).isEqualTo(draws(reading, n));
        return reading;
    }

    /** The delays of messages on all links during two seconds. */
    private static List<Long> draws(DelayFile.Reading reading, int n) {
        Faults faults = Faults.seeded(1).network(Network.FAULTLESS.withLinks(reading.links()));
        List<Long> all = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            Faults.Sender sender = faults.from(Pid.of(p), n);
            for (int message = 0; message < 100; message++) {
                all.add(sender.fate(message % n, 0, message * 20_000_000L));
            }
        }
        return all;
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
