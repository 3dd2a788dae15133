package dev.earshot.cli.verify;

import dev.earshot.cli.console.Table;
import dev.earshot.cli.console.Words;
import dev.earshot.verifier.variation.Stability;
import dev.earshot.verifier.variation.Stability.Spread;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Tells which obligations depend on the seed of the solver, and which take most effort. */
final class StabilityText {
    private static final int DEAREST = 3;

    private StabilityText() {}

    static String of(String protocol, int seeds, Stability stability) {
        List<Spread> all = stability.obligations().stream()
                .sorted(Comparator.comparing(Spread::isBrittle)
                        .thenComparingLong(Spread::most)
                        .reversed())
                .toList();
        long brittle = all.stream().filter(Spread::isBrittle).count();
        List<List<String>> rows =
                new ArrayList<>(List.of(List.of("", "proved", "least", "median", "most effort", "obligation")));
        all.stream()
                .limit(brittle + DEAREST)
                .forEach(each -> rows.add(List.of(
                        each.isBrittle() ? "  brittle" : "",
                        (seeds - each.failing().size()) + " of " + seeds,
                        Long.toString(each.least()),
                        Long.toString(each.median()),
                        Long.toString(each.most()),
                        each.words()
                                + (each.flips()
                                        ? "; see --solver-seed "
                                                + each.failing().get(0)
                                        : ""))));
        return "STABILITY " + protocol + "   " + Words.count(seeds, "seed") + ", " + brittle + " of "
                + Words.count(all.size(), "obligation") + " brittle\n" + Table.of(rows);
    }
}
