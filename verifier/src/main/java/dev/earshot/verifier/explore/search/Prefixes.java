package dev.earshot.verifier.explore.search;

import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.explore.claims.ClaimChecks;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.hearing.Schedules;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.state.Product;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.Canonical;
import dev.earshot.verifier.explore.symmetry.InitialStates;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * The states in which the network may turn good: those that arbitrary rounds reach at the start of a phase. They are
 * searched breadth-first within the budget, and others can be added.
 * A lasso from any of them is a real run, even if they are not all.
 *
 * @param <P> the process
 */
@NullMarked
final class Prefixes<P extends RoundProcess<?, ?>> {
    final SearchSpace<P> plan;
    final GoodPhases<P> phases;

    private final LocalStep<P> step;
    private final Expander<P> expander;
    private final Canonical<P> representative;
    private final ClaimChecks<P> checks;
    private final RoundGraph<P> reached;
    private final HeardOfAssignments<P> assumed;
    private final boolean areAll;
    private int[] starts;

    Prefixes(SearchSpace<P> plan, GoodPhases<P> phases) {
        this(plan, phases, Long.MAX_VALUE);
    }

    /** @param steps the search also ends when it has listed so many successors */
    Prefixes(SearchSpace<P> plan, GoodPhases<P> phases, long steps) {
        this.plan = plan;
        this.phases = phases;
        this.step = LocalStep.of(plan);
        this.expander = new Expander<>(plan, step, null);
        this.representative = new Canonical<>(plan, null);
        this.checks = new ClaimChecks<>(plan, new Findings(0));
        this.assumed = new HeardOfAssignments<>(plan, plan.setup().assumptions());
        this.reached = graph((state, position) -> assumed.of(state));
        this.areAll = search(steps);
        this.starts = IntStream.range(0, reached.size()).filter(this::isStart).toArray();
    }

    /** Whether it has found all reachable states. */
    private boolean search(long steps) {
        InitialStates.each(plan, step, initial -> reached.root(initial, 0));
        int bound = plan.rounds().bound();
        for (int node = 0; node < reached.size(); node++) {
            if (reached.steps() >= steps || isSpent(reached) || (bound >= 0 && reached.depth(node) >= bound)) {
                return false;
            }
            reached.expand(node);
        }
        return true;
    }

    /** Whether the good rounds may begin in the state with this number. */
    boolean isStart(int node) {
        int[] state = reached.state(node);
        return startsPhase(state)
                && phases.start()
                        .map(start -> checks.holds(start.name(), start.where(), start.claim(), state))
                        .orElse(true);
    }

    /** A graph without nodes. */
    RoundGraph<P> graph(RoundGraph.Network network) {
        return new RoundGraph<>(plan, expander, representative, network);
    }

    /** Whether the graph has used up its budget. */
    boolean isSpent(RoundGraph<P> graph) {
        return isSpent(graph.size(), graph.steps());
    }

    /** The same for so many states and successors. */
    boolean isSpent(long states, long steps) {
        plan.deadline().check();
        ExplorationOptions.Budget budget = plan.setup().options().budget();
        long bytes = Integer.BYTES * (steps + 4 * states * plan.layout().width());
        return states > budget.states() || steps > budget.steps() || bytes > budget.bytes();
    }

    /** Whether they lead to every reachable state. */
    boolean areAll() {
        return areAll;
    }

    /** The starts, those with the shortest prefix first unless some are preferred. Each is known by a number that is not negative. */
    int[] starts() {
        return starts;
    }

    /** Puts these starts before the others. */
    void prefer(int... first) {
        starts = IntStream.concat(IntStream.of(first), IntStream.of(starts))
                .distinct()
                .toArray();
    }

    /** The number of rounds that have led to the state. */
    int depth(int number) {
        return reached.depth(number);
    }

    /** Those of the heard-of assignments that the assumptions allow in the state. */
    List<Product> assumedAmong(int number, List<Product> wanted) {
        return plan.setup().assumptions().isEmpty()
                ? wanted
                : assumed.of(state(number)).stream()
                        .flatMap(allowed -> wanted.stream().flatMap(it -> allowed.and(it).stream()))
                        .toList();
    }

    /** The numbers of the states that one round leads to, which must keep the assumptions. */
    int[] successors(int number, List<Product> hearing) {
        return reached.expand(number, hearing);
    }

    /** The number of successors that were listed so far. */
    long steps() {
        return reached.steps();
    }

    /** The states that were reached are numbered below this. */
    int size() {
        return reached.size();
    }

    int[] state(int number) {
        return reached.state(number);
    }

    boolean startsPhase(int[] state) {
        return plan.rounds().order().startsPhase(state[StateLayout.ROUND]);
    }

    /** What the good round with this index satisfies; beyond the last one, what the rest of its phase does. */
    List<Assumption<P>> conditions(int link) {
        List<Assumption<P>> conditions = new ArrayList<>(plan.setup().assumptions());
        if (link < phases.links().size()) {
            conditions.addAll(phases.links().get(link).conditions());
        }
        return conditions;
    }

    boolean isGoal(int[] state) {
        return holds(phases.links().size() - 1, state);
    }

    /** Whether the goal holds of this view of the state. */
    boolean isGoal(int[] state, UnaryOperator<Global<P>> view) {
        GoodPhases.Link<P> goal = phases.links().get(phases.links().size() - 1);
        return holds(goal, all -> goal.claim().holds(view.apply(all)), state);
    }

    /** Whether the claim of a good round holds. */
    boolean holds(int link, int[] state) {
        return holds(phases.links().get(link), phases.links().get(link).claim(), state);
    }

    /** What the function gives for each process of the state. */
    <T> List<T> ofEach(int[] state, Function<P, T> function) {
        List<T> values = new ArrayList<>();
        StateClaim<P> asking = all -> {
            values.clear();
            PidSet.all(all.n()).forEach(p -> values.add(function.apply(all.at(p))));
            return true;
        };
        checks.holds(phases.name(), phases.where(), asking, state);
        return values;
    }

    /** The code of a claim may throw in states that the author did not mean it for. */
    private boolean holds(GoodPhases.Link<P> link, StateClaim<P> claim, int[] state) {
        try {
            return checks.holds(link.reached(), link.where(), claim, state);
        } catch (ProtocolException e) {
            return false;
        }
    }

    /** The run that reaches a node of a graph whose roots are starts. */
    Schedule runTo(RoundGraph<P> graph, int node) {
        return schedule(pathTo(graph, node));
    }

    /** The run that reaches the state with this number, and goes on with these rounds. */
    Schedule runFrom(int number, List<RoundGraph.Step> further) {
        List<RoundGraph.Step> rounds = new ArrayList<>(reached.pathTo(number));
        rounds.addAll(further);
        return schedule(rounds);
    }

    /** The lasso that reaches such a node, and then goes along the edges of a cycle. */
    ExecutedLasso<P> lasso(RoundGraph<P> graph, List<Graph.Edge> cycle) {
        List<RoundGraph.Step> rounds = pathTo(graph, cycle.get(0).from());
        int start = rounds.size();
        for (int lap = 0; lap < ExecutedLasso.LAPS; lap++) {
            cycle.forEach(edge -> rounds.add(graph.step(edge.from(), edge.to())));
        }
        return new ExecutedLasso<>(plan.setup().protocol(), phases, schedule(rounds), start);
    }

    private List<RoundGraph.Step> pathTo(RoundGraph<P> graph, int node) {
        List<RoundGraph.Step> rounds = new ArrayList<>(reached.pathTo(graph.origin(node)));
        rounds.addAll(graph.pathTo(node));
        return rounds;
    }

    private Schedule schedule(List<RoundGraph.Step> rounds) {
        return new Schedules<>(plan, step, expander)
                .of(
                        rounds.stream().map(RoundGraph.Step::from).toList(),
                        rounds.stream().map(this::move).toList(),
                        Schedules.identity(plan.setup().n()));
    }

    private Schedules.Move move(RoundGraph.Step round) {
        return FullestRound.of(plan, expander, round.from(), round.hearing(), successor -> {
            int[] canonical = successor.clone();
            representative.make(canonical, new int[plan.setup().n()]);
            return Arrays.equals(canonical, round.to());
        });
    }
}
