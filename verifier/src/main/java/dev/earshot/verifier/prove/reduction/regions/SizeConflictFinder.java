package dev.earshot.verifier.prove.reduction.regions;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;

/**
 * Decides whether n processes can be spread over the regions of a diagram so that the sizes of its sets meet some
 * bounds. Fractions of processes are allowed.
 *
 * <p>If they cannot, Farkas' lemma gives a weight for each set, by which the bounds ask more of the average process than
 * any region has. The weights are those of the cheapest sum of bounds that is too much for the regions found so far. A
 * heavier region is then searched, and so on until there is none.
 *
 * <p>Say that L holds the decision, H is heard, and of these B sent the decision and C another value. The bounds
 * {@code 3|L| > 2n}, {@code 3|H| > 2n} and {@code |C| >= |B|} give {@code 2|L| + |H| + |C| - |B| > 2n}. But no region
 * has a weight above 2.
 */
public final class SizeConflictFinder {
    /**
     * No region is heavier than {@code most}, but the bounds say that the weighted sizes exceed {@code most * n}.
     *
     * @param weights one for each set, and mostly 0
     * @param facts the indices of the diagram's facts that exclude the heavier regions
     */
    public record Conflict(List<Long> weights, long most, List<Integer> facts) {}

    /** A sum of more sets is seldom a conflict, and takes long to rule out. */
    private static final int MOST_SETS = 6;

    private static final int MOST_REGIONS = 150;
    private static final int LARGEST_WEIGHT = 100;

    /** What a bound without sizes costs, where each size costs its factor. */
    private static final double OF_PARAMETERS = 0.01;

    private static final double ROUNDING = 1e-5;

    private final List<Term> sizes;
    private final List<LinearBound> bounds;
    private final VennDiagram diagram;
    private final DualSimplex multipliers;

    /** By set, and last for n, its factor in each bound. */
    private final List<double[]> factors = new ArrayList<>();

    /** By set, whether the bounds want it large. A region in many such sets answers many sums at once. */
    private final double[] leanings;

    /** @param sizes the terms by which the bounds speak of the diagram's sets, in their order */
    public SizeConflictFinder(List<Term> sizes, List<LinearBound> bounds, VennDiagram diagram) {
        this.sizes = sizes;
        this.bounds = bounds;
        this.diagram = diagram;
        sizes.forEach(size -> factors.add(each(bound -> bound.factor(size))));
        double[] costs = each(any -> OF_PARAMETERS);
        factors.forEach(ofSet -> Arrays.setAll(costs, k -> costs[k] + Math.abs(ofSet[k])));
        this.leanings =
                factors.stream().mapToDouble(it -> Arrays.stream(it).sum()).toArray();
        factors.add(each(bound -> bound.factor(Terms.n())));
        this.multipliers = new DualSimplex(costs);
    }

    /** The conflict; empty if the sizes fit, or if the search gave up. */
    public Optional<Conflict> find() {
        Set<Term> others = new LinkedHashSet<>();
        bounds.forEach(bound -> others.addAll(bound.factors().keySet()));
        sizes.forEach(others::remove);
        others.remove(Terms.n());
        for (Term other : others) {
            multipliers.require(each(bound -> bound.factor(other)), 0);
            multipliers.require(each(bound -> -bound.factor(other)), 0);
        }
        multipliers.require(each(bound -> -bound.constant()), -1);
        for (int regions = 0; regions < MOST_REGIONS && multipliers.solve(); regions++) {
            double[] weights = new double[sizes.size()];
            Arrays.setAll(weights, this::weight);
            if (Arrays.stream(weights).filter(it -> it != 0).count() > MOST_SETS) {
                break;
            }
            double most = -weight(sizes.size());
            Optional<boolean[]> heavier = diagram.heavierThan(weights, most + ROUNDING, leanings);
            if (heavier.isEmpty()) {
                return integral(weights, most);
            }
            admit(heavier.get());
        }
        return Optional.empty();
    }

    /** The work so far: about how many rows and conditions were touched. */
    public long steps() {
        return multipliers.steps() + diagram.steps();
    }

    private double weight(int set) {
        double sum = 0;
        for (int k = 0; k < bounds.size(); k++) {
            sum += multipliers.value(k) * factors.get(set)[k];
        }
        return Math.abs(sum) < DualSimplex.TOLERANCE ? 0 : sum;
    }

    /** Later weights must not make this region heavier than the average. */
    private void admit(boolean[] region) {
        double[] room = new double[bounds.size()];
        for (int set = 0; set <= region.length; set++) {
            for (int k = 0; (set == region.length || region[set]) && k < room.length; k++) {
                room[k] -= factors.get(set)[k];
            }
        }
        multipliers.require(room, 0);
    }

    private Optional<Conflict> integral(double[] weights, double most) {
        double largest = Arrays.stream(weights).map(Math::abs).max().orElse(0);
        for (int wanted = 1; wanted <= LARGEST_WEIGHT && largest > 0; wanted++) {
            double scale = wanted / largest;
            if (Arrays.stream(weights).allMatch(it -> Math.abs(it * scale - Math.rint(it * scale)) < ROUNDING)) {
                double[] whole =
                        Arrays.stream(weights).map(it -> Math.rint(it * scale)).toArray();
                long bound = (long) Math.floor(most * scale + ROUNDING);
                return diagram.heavierThan(whole, bound + ROUNDING, leanings).isPresent() || diagram.isGivenUp()
                        ? Optional.empty()
                        : Optional.of(new Conflict(
                                Arrays.stream(whole).mapToObj(Math::round).toList(), bound, diagram.usedFacts()));
            }
        }
        return Optional.empty();
    }

    private double[] each(ToDoubleFunction<LinearBound> entry) {
        double[] row = new double[bounds.size()];
        Arrays.setAll(row, k -> entry.applyAsDouble(bounds.get(k)));
        return row;
    }
}
