package dev.earshot.verifier.explore.search;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.state.Product;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for a run that blocks: after some prefix, every process hears exactly the live ones, all take turns as
 * coordinators, and the goal is never reached.
 *
 * <p>Only coins give such a network a choice. So a cycle blocks only if no edge leaves its strongly connected component;
 * from any other cycle, a fair coin escapes.
 *
 * <p>Processes may crash only where the good rounds tolerate that: for each good round, some round of the cycle satisfies
 * its conditions although no other process hears them. A crashed process still listens in the model, so {@link GoalAfterCrashes}
 * judges the goal.
 *
 * @param <P> the process
 */
@NullMarked
final class StableNetworkSearch<P extends RoundProcess<?, ?>> {
    private final Prefixes<P> prefixes;
    private final SearchSpace<P> plan;
    private final int n;
    private final int everybody;
    private final HeardOfAssignments<P> assumed;
    private final List<HeardOfAssignments<P>> goodRounds;

    /** Whether the assumptions have forbidden a round in which all hear each other. */
    private boolean isForbidden;

    /** What the assumptions allow in a state, and what a good round does. */
    private record Allowed(List<Product> assumed, List<Product> good) {}

    /** Only these processes are heard by others. */
    private final class Stable implements RoundGraph.Network {
        private final int live;
        private final StableHearing hearing;

        Stable(int live) {
            this.live = live;
            this.hearing = new StableHearing(n, live);
        }

        @Override
        public List<Product> hearing(int[] state, int position) {
            List<Product> allowed = hearing.within(assumed.of(state));
            // where processes have crashed already, another set of live ones stands for the state
            isForbidden |=
                    allowed.isEmpty() && live == everybody && plan.layout().aliveOf(state) == everybody;
            return allowed;
        }

        /** As when the algorithm runs, a crashed process has its turns too. */
        @Override
        public boolean chooses(int[] from, int[] to) {
            StateLayout layout = plan.layout();
            return layout.coordinator() < 0
                    || plan.kept().hasOneCoordinator()
                    || !plan.rounds().endsPhase(from[StateLayout.ROUND])
                    || layout.coordinatorOf(to) == (layout.coordinatorOf(from) + 1) % n;
        }

        GoalAfterCrashes goal(int[] state) {
            return GoalAfterCrashes.of(prefixes, PidSet.ofBits(live), state);
        }
    }

    StableNetworkSearch(Prefixes<P> prefixes) {
        this.prefixes = prefixes;
        this.plan = prefixes.plan;
        this.n = plan.setup().n();
        this.everybody = (1 << n) - 1;
        this.assumed = new HeardOfAssignments<>(plan, plan.setup().assumptions());
        this.goodRounds = IntStream.range(0, prefixes.phases.links().size())
                .mapToObj(link -> new HeardOfAssignments<>(plan, prefixes.conditions(link)))
                .toList();
    }

    StableRuns run() {
        if (plan.kept().several().isPresent()) {
            return new StableRuns.Unknown("the code asks for the coordinators of several phases at once");
        }
        Optional<String> unknown = Optional.empty();
        boolean dependsOnCrashed = false;
        boolean needsLuck = false;
        boolean isOfAllStarts = true;
        boolean isOfSomeStart = true;
        List<Integer> liveSets = liveSets();
        for (int live : liveSets) {
            Stable network = new Stable(live);
            Closure<P> closure =
                    new Closure<>(prefixes, network, state -> network.goal(state) == GoalAfterCrashes.REACHED);
            while (closure.grow()) {
                Graph whole = closure.whole();
                int[] component = whole.components();
                BitSet open = whole.left(component);
                Map<Integer, Boolean> tolerates = new HashMap<>();
                IntPredicate isTrap = node -> !open.get(component[node])
                        && tolerates.computeIfAbsent(
                                component[node], number -> tolerates(live, states(closure.graph, component, number)));
                Map<Integer, Boolean> misses = new HashMap<>();
                IntPredicate isMissed = node -> misses.computeIfAbsent(
                        component[node],
                        number -> states(closure.graph, component, number).stream()
                                .allMatch(state -> network.goal(state) == GoalAfterCrashes.MISSED));
                Optional<List<Graph.Edge>> cycle = closure.cycle(whole, component, isTrap.and(isMissed));
                if (cycle.isPresent() && !closure.graph.hasThrown()) {
                    return new StableRuns.Block(
                            prefixes.lasso(closure.graph, cycle.get())
                                    .checked(any -> plan.setup().assumptions()),
                            PidSet.ofBits(everybody & ~live),
                            live != everybody
                                    && !isForbidden
                                    && unknown.isEmpty()
                                    && isOfAllStarts
                                    && prefixes.areAll());
                }
                dependsOnCrashed |= closure.cycle(whole, component, isTrap).isPresent();
                needsLuck |= closure.cycle(whole, component, node -> open.get(component[node]))
                        .isPresent();
            }
            if (closure.graph.hasThrown()) {
                unknown = Optional.of("the code throws in a stable network");
            }
            unknown = unknown.or(closure::endless);
            isOfAllStarts &= closure.isComplete();
            isOfSomeStart &= closure.isComplete() || closure.hasClosedAny();
        }
        if (isForbidden) {
            return new StableRuns.Unknown("the assumptions forbid a round in which all processes hear each other");
        }
        if (unknown.isPresent()) {
            return new StableRuns.Unknown(unknown.get());
        }
        if (dependsOnCrashed) {
            return new StableRuns.Unknown(
                    "whether the goal is reached after a crash depends on how it counts the crashed processes");
        }
        return isOfSomeStart
                ? new StableRuns.End(needsLuck, isOfAllStarts, liveSets.size() > 1)
                : new StableRuns.OutOfBudget();
    }

    /** All processes, and then the smaller sets with which each good round is possible in some reachable state. */
    private List<Integer> liveSets() {
        List<Integer> sets =
                new ArrayList<>(IntStream.range(1, everybody).boxed().toList());
        for (int link = 0; link < goodRounds.size() && !sets.isEmpty(); link++) {
            Set<Allowed> possible = new HashSet<>();
            for (int number = 0; number < prefixes.size(); number++) {
                int[] state = prefixes.state(number);
                if (isPlaceOf(link, state)) {
                    possible.add(allowed(link, state));
                }
            }
            sets.removeIf(live -> possible.stream().noneMatch(allowed -> isGood(allowed, live)));
        }
        sets.sort(Comparator.comparingInt(Integer::bitCount).reversed());
        sets.add(0, everybody);
        return sets;
    }

    private List<int[]> states(RoundGraph<P> graph, int[] component, int number) {
        return IntStream.range(0, component.length)
                .filter(node -> component[node] == number)
                .mapToObj(graph::state)
                .toList();
    }

    private boolean tolerates(int live, List<int[]> states) {
        return live == everybody
                || IntStream.range(0, goodRounds.size())
                        .allMatch(link -> states.stream()
                                .anyMatch(state -> isPlaceOf(link, state) && isGood(allowed(link, state), live)));
    }

    private boolean isPlaceOf(int link, int[] state) {
        return plan.rounds().order().place(state[StateLayout.ROUND])
                == plan.rounds().order().inPhases(link);
    }

    private Allowed allowed(int link, int[] state) {
        return new Allowed(assumed.of(state), goodRounds.get(link).of(state));
    }

    private boolean isGood(Allowed allowed, int live) {
        return new StableHearing(n, live).meets(allowed.assumed(), allowed.good());
    }
}
