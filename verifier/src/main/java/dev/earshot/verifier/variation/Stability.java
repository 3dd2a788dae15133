package dev.earshot.verifier.variation;

import dev.earshot.verifier.Report;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * How the proofs of one algorithm fare with other seeds of the solver. A proof that depends on luck is right, but may
 * be lost by a harmless change of the code.
 *
 * @param obligations in the order of the reports
 */
public record Stability(List<Spread> obligations) {
    /** An obligation is brittle if one seed takes this many times the effort of another. */
    private static final int FACTOR = 10;
    /** Less effort than this, a third of what a first attempt may take, is of no concern. */
    private static final long NOTABLE = 1_000_000;

    /**
     * One obligation over all seeds.
     *
     * @param words what people read for it
     * @param efforts the solver's units, ascending, one for each seed
     * @param failing the seeds with which it was not proved
     */
    public record Spread(String words, List<Long> efforts, List<Integer> failing) {
        /** Copies the lists, and sorts the efforts. */
        public Spread {
            efforts = efforts.stream().sorted().toList();
            failing = List.copyOf(failing);
        }

        public long least() {
            return efforts.get(0);
        }

        public long median() {
            return efforts.get(efforts.size() / 2);
        }

        public long most() {
            return efforts.get(efforts.size() - 1);
        }

        /** Whether it was proved with some seeds and not with others. */
        public boolean flips() {
            return !failing.isEmpty() && failing.size() < efforts.size();
        }

        /** Whether its verdict flips, or its proof takes ten times as much with one seed as with another. */
        public boolean isBrittle() {
            return flips() || failing.isEmpty() && most() >= NOTABLE && most() >= FACTOR * least();
        }
    }

    /** Copies the list. */
    public Stability {
        obligations = List.copyOf(obligations);
    }

    /** Compares verifications of one algorithm, by seed, none of which took proofs from a cache. */
    public static Stability of(Map<Integer, Report> bySeed) {
        Map<String, List<Long>> efforts = new LinkedHashMap<>();
        Map<String, List<Integer>> failing = new HashMap<>();
        Map<String, String> words = new HashMap<>();
        bySeed.forEach((seed, report) -> report.claims().stream()
                .flatMap(claim -> claim.obligations().stream())
                .forEach(each -> {
                    words.put(each.name(), report.details().words(each.name()));
                    efforts.computeIfAbsent(each.name(), name -> new ArrayList<>())
                            .add(each.effort());
                    if (!each.verdict().isGood()) {
                        failing.computeIfAbsent(each.name(), name -> new ArrayList<>())
                                .add(seed);
                    }
                }));
        return new Stability(efforts.keySet().stream()
                .map(name -> new Spread(words.get(name), efforts.get(name), failing.getOrDefault(name, List.of())))
                .toList());
    }
}
