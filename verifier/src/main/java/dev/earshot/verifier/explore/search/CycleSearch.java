package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StateKey;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.answer.FairCycle;
import dev.earshot.verifier.explore.claims.ClaimChecks;
import dev.earshot.verifier.explore.claims.ClockTrial;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.hearing.Schedules;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Fairness;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.VectorTable;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.Canonical;
import dev.earshot.verifier.explore.symmetry.InitialStates;
import dev.earshot.verifier.explore.symmetry.PhaseClocks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Looks for a run that never reaches a goal though the network is fair. Such a run eventually stays in a strongly
 * connected component of non-goal states. It exists if each recurrent condition can hold within the component. On one
 * thread; processes are told apart.
 *
 * @param <P> the process
 */
final class CycleSearch<P extends RoundProcess<?, ?>> {
    private static final int UNTIL_CHECKED = 256;

    private final SearchSpace<P> plan;
    private final GoodPhases.Link<P> goal;
    private final Fairness<P> fairness;
    private final LocalStep<P> step;
    private final Expander<P> expander;
    private final Canonical<P> representative;
    private final ClockTrial<P> clocks;
    private final ClaimChecks<P> checks;
    /** First that of all rounds, then those of rounds in which a recurrent predicate holds. */
    private final List<HeardOfAssignments<P>> hearings = new ArrayList<>();

    private final VectorTable states;
    private final Graph graph = new Graph();
    /** By state, the one from which it was found first; -1 for initial ones. */
    private int[] parents = new int[64];

    /** Why runs may end without the goal, though none goes on for ever without it; null if none was seen to. */
    private String unfinished;

    private final int[] canonical;
    private final int[] names;

    CycleSearch(SearchSpace<P> plan, GoodPhases<P> phases, Fairness<P> fairness) {
        this.plan = plan;
        this.goal = phases.links().get(phases.links().size() - 1);
        this.fairness = fairness;
        this.step = LocalStep.of(plan);
        this.expander = new Expander<>(plan, step, null);
        this.representative = new Canonical<>(plan, null);
        this.clocks = plan.clocks() == null ? null : new ClockTrial<>(plan, plan.clocks(), step);
        this.checks = new ClaimChecks<>(plan, new Findings(plan.setup().claims().size()));
        this.states = new VectorTable(plan.layout().width());
        this.canonical = new int[plan.layout().width()];
        this.names = new int[plan.setup().n()];
        List<Assumption<P>> always = new ArrayList<>(plan.setup().assumptions());
        fairness.always().forEach(predicate -> always.add(assumption(predicate)));
        hearings.add(new HeardOfAssignments<>(plan, always));
        for (RoundPredicate<P> predicate : fairness.recurrent()) {
            List<Assumption<P>> here = new ArrayList<>(always);
            here.add(assumption(predicate));
            hearings.add(new HeardOfAssignments<>(plan, here));
        }
    }

    private Assumption<P> assumption(RoundPredicate<P> predicate) {
        return new Assumption<>(predicate.name(), predicate.claim(), Optional.of(predicate), goal.where());
    }

    FairCycle run() {
        InitialStates.each(plan, step, initial -> number(initial, -1));
        for (int i = 0; i < states.size(); i++) {
            expand(i);
            Optional<String> stop = stopped(i);
            if (stop.isPresent()) {
                return new FairCycle.Undecided(stop.get(), notes());
            }
        }
        int[] component = graph.components();
        int[] inside = graph.labelsInside(component);
        int all = (1 << fairness.recurrent().size()) - 1;
        for (int i = 0; i < graph.size(); i++) {
            if (inside[component[i]] == all) {
                return found(i, component);
            }
        }
        return Optional.ofNullable(unfinished)
                .or(() -> new FairRunSearch<>(plan, step, expander, representative, hearings).whyNone())
                .<FairCycle>map(why -> new FairCycle.Undecided(why, notes()))
                .orElseGet(() -> new FairCycle.None(states.size(), graph.edges(), notes()));
    }

    private Optional<String> stopped(int done) {
        ExplorationOptions.Budget budget = plan.setup().options().budget();
        if (states.size() > budget.states()) {
            return Optional.of("more than " + budget.states() + " states");
        }
        long bytes = Long.BYTES
                * (graph.edges() + (long) states.size() * plan.layout().width());
        if (bytes > budget.bytes()) {
            return Optional.of("more than " + budget.bytes() + " bytes of states and transitions");
        }
        return done % UNTIL_CHECKED == 0 ? plan.deadline().passed() : Optional.empty();
    }

    /** The number of a state in which the goal does not hold; -1 if it holds. */
    private int number(int[] state, int parent) {
        System.arraycopy(state, 0, canonical, 0, canonical.length);
        representative.make(canonical, names);
        if (checks.holds(goal.reached(), goal.where(), goal.claim(), canonical)) {
            return -1;
        }
        int added = states.add(canonical);
        if (added < 0) {
            return ~added;
        }
        if (added == parents.length) {
            parents = Arrays.copyOf(parents, 2 * added);
        }
        parents[added] = parent;
        return added;
    }

    /** Takes the successors of one state, and marks them. */
    private final class Successors implements Expander.Sink {
        private final int from;
        private int[] marks = new int[16];
        private int[] found = new int[16];
        private int size;
        private int mark;
        private boolean moves;

        Successors(int from) {
            this.from = from;
        }

        @Override
        public void next(int[] successor, int changed) {
            moves = true;
            int to = number(successor, from);
            if (to < 0) {
                return;
            }
            int at = 0;
            while (at < size && found[at] != to) {
                at++;
            }
            if (at == size) {
                if (size == found.length) {
                    found = Arrays.copyOf(found, 2 * size);
                    marks = Arrays.copyOf(marks, 2 * size);
                }
                found[size] = to;
                marks[size++] = 0;
            }
            marks[at] |= mark;
        }

        @Override
        public void undefined() {
            moves = true;
            unfinished = "in some run the code of a round throws before the goal is reached;"
                    + " explore it without conditions to see where";
        }
    }

    private void expand(int index) {
        int[] state = new int[plan.layout().width()];
        states.get(index, state);
        Successors successors = new Successors(index);
        for (int h = 0; h < hearings.size(); h++) {
            successors.mark = h == 0 ? 0 : 1 << h - 1;
            expander.expand(state, hearings.get(h).of(state), successors);
            if (!successors.moves) {
                unfinished = "in some state before the goal, no heard-of sets satisfy the conditions on every round,"
                        + " so runs end there";
            }
        }
        if (!checks.hasOutput(state)) {
            unfinished =
                    "in some run output() throws before the goal is reached; explore it without conditions to see where";
        }
        if (clocks != null && !clocks.holdsFor(state)) {
            throw new PhaseClocks.NotAClock();
        }
        graph.add(Arrays.copyOf(successors.found, successors.size), Arrays.copyOf(successors.marks, successors.size));
    }

    private FairCycle found(int entry, int[] component) {
        List<Graph.Edge> edges = new ArrayList<>();
        for (int at = entry; parents[at] >= 0; at = parents[at]) {
            edges.add(0, new Graph.Edge(parents[at], at, -1));
        }
        int start = edges.size();
        int at = entry;
        for (int label = 0; label < fairness.recurrent().size(); label++) {
            edges.addAll(graph.path(at, label, to -> component[to] == component[entry], to -> true));
            at = edges.get(edges.size() - 1).to();
        }
        if (at != entry || edges.size() == start) {
            edges.addAll(graph.path(at, -1, to -> component[to] == component[entry], to -> to == entry));
        }
        return new FairCycle.Found(executed(edges, start).withLoop(start), start, notes());
    }

    private Trace executed(List<Graph.Edge> edges, int start) {
        List<int[]> before = new ArrayList<>();
        List<Schedules.Move> moves = new ArrayList<>();
        for (Graph.Edge edge : edges) {
            int[] state = new int[plan.layout().width()];
            states.get(edge.from(), state);
            before.add(state);
            moves.add(move(state, edge));
        }
        Schedule schedule = new Schedules<>(plan, step, expander)
                .of(before, moves, Schedules.identity(plan.setup().n()));
        Trace trace = Trace.execute(plan.setup().protocol(), schedule, goal.reached() + " never holds");
        boolean closed = clocks != null
                || contents(trace.states().get(start))
                        .equals(contents(trace.states().get(edges.size())));
        if (!closed) {
            plan.refuseDoubtful("a run that leads back to a state did not when it was executed again");
            throw new AssertionError("executing a cycle of " + (edges.size() - start) + " rounds after " + start
                    + " does not lead back:\n" + trace.table());
        }
        return trace;
    }

    private static List<Object> contents(List<List<Object>> state) {
        return state.stream()
                .<Object>map(process -> StateKey.of(process.toArray()))
                .toList();
    }

    private Schedules.Move move(int[] state, Graph.Edge edge) {
        return FullestRound.of(
                plan,
                expander,
                state,
                hearings.get(edge.label() + 1).of(state),
                successor -> number(successor, edge.from()) == edge.to());
    }

    private List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (plan.clocks() != null) {
            notes.add("phases are reduced to their order: a cycle comes back to a state of a later" + " phase");
        }
        if (plan.kept().coordinator() && plan.setup().everyChoice()) {
            notes.add("every choice of coordinator was tried");
        }
        return notes;
    }
}
