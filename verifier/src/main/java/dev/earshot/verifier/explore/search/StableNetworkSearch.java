package dev.earshot.verifier.explore.search;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.search.CrashTolerance.Tolerated;
import dev.earshot.verifier.explore.state.Product;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for a run that blocks: after some prefix, every process hears exactly the live ones, all take turns as
 * coordinators, and the goal is never reached.
 *
 * <p>Only coins give such a network a choice. So a cycle blocks only if no edge leaves its strongly connected component;
 * from any other cycle, a fair coin escapes. A run that cannot go on has neither blocked nor reached the goal, so it
 * leaves the answer open.
 *
 * <p>Processes may crash only where the good rounds tolerate that, which {@link CrashTolerance} decides from the states of the
 * cycle. A crashed process still listens in the model, so {@link GoalAfterCrashes} judges the goal.
 *
 * @param <P> the process
 */
@NullMarked
final class StableNetworkSearch<P extends RoundProcess<?, ?>> {
    private final Prefixes<P> prefixes;
    private final SearchSpace<P> plan;
    private final int n;
    private final int everybody;
    private final int leastLive;
    private final HeardOfAssignments<P> assumed;
    private final CrashTolerance<P> tolerance;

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
            return hearing.within(assumed.of(state));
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

        /** Where one of the live processes has crashed in the prefix, another set of live ones stands for the state. */
        boolean standsFor(int[] state) {
            return (live & ~plan.layout().aliveOf(state)) == 0;
        }

        /** Why no round follows this state. */
        String whyStuck(int[] state) {
            if (!hearing(state, 0).isEmpty()) {
                return "a run of a stable network ends before the goal";
            }
            StringJoiner crashed = new StringJoiner(" and ");
            PidSet.ofBits(everybody & ~live).forEach(p -> crashed.add(p.toString()));
            return live == everybody
                    ? "the assumptions forbid a round in which all processes hear each other"
                    : "the assumptions forbid some round of a stable network after a crash of " + crashed;
        }
    }

    /** @param leastLive no more processes crash than leave so many */
    StableNetworkSearch(Prefixes<P> prefixes, int leastLive) {
        this.leastLive = leastLive;
        this.prefixes = prefixes;
        this.plan = prefixes.plan;
        this.n = plan.setup().n();
        this.everybody = (1 << n) - 1;
        this.assumed = new HeardOfAssignments<>(plan, plan.setup().assumptions());
        this.tolerance = new CrashTolerance<>(prefixes, assumed);
    }

    StableRuns run() {
        if (plan.kept().several().isPresent()) {
            return new StableRuns.Unknown("the code asks for the coordinators of several phases at once");
        }
        Optional<String> unknown = Optional.empty();
        boolean dependsOnCrashed = false;
        boolean sufficesWithoutCrash = false;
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
                Map<Integer, Tolerated> tolerated = new HashMap<>();
                IntPredicate isTrap = node -> !open.get(component[node])
                        && (live == everybody
                                || tolerated.computeIfAbsent(
                                                component[node],
                                                number ->
                                                        tolerance.from(states(closure.graph, component, number), live))
                                        == Tolerated.YES);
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
                            sufficesWithoutCrash);
                }
                dependsOnCrashed |= closure.cycle(whole, component, isTrap).isPresent();
                needsLuck |= closure.cycle(whole, component, node -> open.get(component[node]))
                        .isPresent();
                if (tolerated.containsValue(Tolerated.UNKNOWN)) {
                    unknown = unknown.or(() -> Optional.of("it is not known which crashes the good rounds tolerate"));
                }
            }
            Optional<Trace> growing = closure.endlessNode().flatMap(node -> growingLasso(closure, node, network));
            if (growing.isPresent()) {
                return new StableRuns.Block(growing.get(), PidSet.ofBits(everybody & ~live), sufficesWithoutCrash);
            }
            if (closure.graph.hasThrown()) {
                unknown = Optional.of("the code throws in a stable network");
            }
            unknown = unknown.or(() -> closure.deadEnds()
                            .mapToObj(closure.graph::state)
                            .filter(network::standsFor)
                            .findFirst()
                            .map(network::whyStuck))
                    .or(closure::endless);
            sufficesWithoutCrash |= live == everybody && unknown.isEmpty() && closure.isComplete() && prefixes.areAll();
            isOfAllStarts &= closure.isComplete();
            isOfSomeStart &= closure.isComplete() || closure.hasClosedAny();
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

    /** The lasso of a run in which no state comes back, if only numbers grow in it that make no difference any more. */
    private Optional<Trace> growingLasso(Closure<P> closure, int end, Stable network) {
        List<int[]> states =
                closure.graph.pathTo(end).stream().map(RoundGraph.Step::from).toList();
        Schedule run = prefixes.runTo(closure.graph, end);
        int prefix = run.rounds().size() - states.size();
        boolean blocks = !closure.graph.hasThrown()
                && run.coins().stream().allMatch(toss -> toss.round() >= Coins.INIT && toss.round() < prefix)
                && states.stream().allMatch(state -> network.goal(state) == GoalAfterCrashes.MISSED);
        if (!blocks) {
            return Optional.empty();
        }
        return LassoCheck.within(plan.setup().protocol(), prefixes.phases, run, prefix)
                .filter(lasso -> network.live == everybody
                        || tolerance.from(
                                        states.subList(lasso.loop().orElseThrow() - prefix, states.size()),
                                        network.live)
                                == Tolerated.YES);
    }

    /** All processes, and then the smaller sets that the good rounds may tolerate, the largest first. */
    private List<Integer> liveSets() {
        List<Integer> sets = new ArrayList<>(tolerance.candidates(leastLive));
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
}
