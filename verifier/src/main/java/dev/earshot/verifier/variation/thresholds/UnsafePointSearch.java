package dev.earshot.verifier.variation.thresholds;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.blocks.BlockBounds;
import dev.earshot.verifier.refute.blocks.BlockSearch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds values of n and the parameters at which a run breaks a claim. It asks three blocks, and four if those have no run.
 *
 * <p>Among many rounds, each point without a run uses up a whole budget. So if the phases are long, short runs come first,
 * and random points are tried only with as many rounds as some run has needed.
 *
 * @param <P> the processes
 */
final class UnsafePointSearch<P extends RoundProcess<?, ?>> implements AutoCloseable {
    private static final int PHASES = 2;

    /** Runs of more rounds are searched only after those of 2, 4, 8 and so on. */
    private static final int MANY_ROUNDS = 9;

    private static final int LARGEST = 100;
    private static final long UNITS = 3_000_000;

    /** So many random points are tried under one condition. */
    private static final int SAMPLES = 24;

    /** The sample ends early after so many points without a run, which take longer. */
    private static final int SAFE_SAMPLES = 6;

    /** Those of three blocks by their rounds, and then one of four. */
    private final List<BlockSearch<P>> searches;

    private final List<Inequality> ranges;

    /** The parameters, and then n. */
    private final List<Term> variables;

    /** In a fixed random order. */
    private final List<int[]> untried;

    /** The index of the search that tries random points. */
    private int sampling;

    /** @param ranges bound the parameters, besides the system's constraints */
    UnsafePointSearch(
            Prover prover,
            Protocol<P> protocol,
            RoundSystem system,
            Set<String> claims,
            List<Inequality> ranges,
            PointGrid grid) {
        int rounds = system.places().opening() + PHASES * system.places().perPhase();
        int largest = Math.max(LARGEST, grid.largestValue());
        this.searches = Stream.concat(
                        lengths(rounds).mapToObj(length -> new BlockBounds(3, length, largest, UNITS)),
                        Stream.of(new BlockBounds(4, rounds, largest, UNITS)))
                .map(bounds -> new BlockSearch<>(prover, protocol, system, claims, bounds))
                .toList();
        this.ranges = new ArrayList<>(ranges);
        int largestGroup = Math.max(LARGEST, grid.largestGroup());
        if (largest > largestGroup) {
            // the bound was raised for a parameter, and a run among so many processes could not be executed
            List<Integer> factors =
                    new ArrayList<>(Collections.nCopies(system.parameters().size(), 0));
            factors.add(-1);
            this.ranges.add(new Inequality(factors, -largestGroup));
        }
        this.variables = Stream.concat(system.parameters().stream().map(it -> Terms.apply(it)), Stream.of(Terms.n()))
                .toList();
        this.untried = new ArrayList<>(grid.points());
        Collections.shuffle(untried, new Random(0));
    }

    private static IntStream lengths(int rounds) {
        IntStream shorter = IntStream.iterate(2, it -> rounds > MANY_ROUNDS && 2 * it <= rounds, it -> 2 * it);
        return IntStream.concat(shorter, IntStream.of(rounds));
    }

    /**
     * Some runs at points that the condition allows; none only if the search of all its points finds none. Left to itself, the
     * solver gives points in a corner, which rule out few other conditions. So random points are tried first.
     */
    List<Trace> runsUnder(List<Inequality> condition) {
        List<Trace> runs = new ArrayList<>();
        int safe = 0;
        Iterator<int[]> points = untried.iterator();
        while (points.hasNext() && runs.size() < SAMPLES && safe < SAFE_SAMPLES) {
            int[] point = points.next();
            if (condition.stream().allMatch(it -> it.allows(point))) {
                points.remove();
                Optional<BlockSearch.Refutation> found = searches.get(sampling).anyOfOneSize(exactly(point));
                found.ifPresent(it -> runs.add(it.run()));
                safe += found.isPresent() ? 0 : 1;
            }
        }
        return runs.isEmpty() ? anyRun(formula(condition)).stream().toList() : runs;
    }

    private Optional<Trace> anyRun(Term condition) {
        for (int i = sampling; i < searches.size(); i++) {
            Optional<BlockSearch.Refutation> found = searches.get(i).any(condition);
            if (found.isPresent()) {
                // four blocks cost too much for random points
                sampling = i == searches.size() - 1 ? sampling : i;
                return found.map(BlockSearch.Refutation::run);
            }
        }
        return Optional.empty();
    }

    /**
     * The smallest run in which one inequality of the condition fails by one, and the others hold. With a threshold of 0,
     * code often throws on an empty mailbox. That does not show why the inequality is needed, so a run against a claim with
     * positive parameters is preferred to it.
     */
    Optional<Trace> runIfWeakened(List<Inequality> condition, Inequality weakened) {
        Term others =
                formula(condition.stream().filter(it -> !it.equals(weakened)).toList());
        Term missed = Terms.and(others, weakened.justMissed(variables));
        Optional<Trace> smallest = first(search -> search.smallest(missed));
        if (smallest.filter(UnsafePointSearch::throwsInCode).isEmpty()) {
            return smallest;
        }
        Term positive = Terms.and(
                variables.stream().map(it -> Terms.ge(it, Terms.integer(1))).toList());
        return first(search -> search.smallest(Terms.and(missed, positive)))
                .filter(run -> !throwsInCode(run))
                .or(() -> smallest);
    }

    private static boolean throwsInCode(Trace run) {
        return run.violation().orElseThrow().claim().equals(Violation.DEFINEDNESS);
    }

    /** The solver's effort so far. */
    long effort() {
        return searches.stream().mapToLong(BlockSearch::effort).sum();
    }

    private Term exactly(int[] point) {
        return Terms.and(IntStream.range(0, point.length)
                .mapToObj(i -> Terms.eq(variables.get(i), Terms.integer(point[i])))
                .toList());
    }

    private Term formula(List<Inequality> condition) {
        return Terms.and(Stream.concat(ranges.stream(), condition.stream())
                .map(it -> it.formula(variables))
                .toList());
    }

    private Optional<Trace> first(Function<BlockSearch<P>, Optional<BlockSearch.Refutation>> question) {
        return searches.stream()
                .flatMap(search -> question.apply(search).stream())
                .map(BlockSearch.Refutation::run)
                .findFirst();
    }

    @Override
    public void close() {
        searches.forEach(BlockSearch::close);
    }
}
