package dev.earshot.verifier.explore.symmetry;

import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.ExplorationOptions.Budget;
import dev.earshot.verifier.explore.state.BeyondLimits;
import dev.earshot.verifier.explore.state.CoordinatorTable;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.step.GlobalView;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.step.Permutations;
import dev.earshot.verifier.explore.step.Pool;
import dev.earshot.verifier.explore.step.ValuePermutations;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * All initial states: every assignment of inputs that satisfies the {@code given} conditions, for every coordinator of
 * phase 0 where it is chosen.
 */
public final class InitialStates {
    /** The states of so many last processes are few enough to be gone through whatever the time. */
    private static final int LAST_UNCHECKED = 12;

    /** With more initial states of a process than this, the last processes take long too. */
    private static final int FEW_STATES = 8;

    /** So many initial states take no time, whatever the budget. */
    private static final int ALWAYS_ENUMERATED = 1 << 12;

    private InitialStates() {}

    /**
     * Gives the consumer each initial state, inputs in lexicographic order, in an array that is reused.
     *
     * @throws BeyondLimits if none satisfies the {@code given} conditions
     */
    public static <P extends RoundProcess<?, ?>> void each(
            SearchSpace<P> plan, LocalStep<P> step, Consumer<int[]> consumer) {
        Protocol<P> protocol = plan.setup().protocol();
        if (plan.setup().origin().isPresent()) {
            ofOrigin(plan, step, plan.setup().origin().get(), consumer);
            return;
        }
        if (protocol.spec().given().isEmpty()) {
            all(plan, step, state -> consumer.accept(classified(plan, state)));
            return;
        }
        Pool<P> pool = new Pool<>(plan);
        GlobalView<P> snapshot = pool.snapshot();
        boolean[] found = new boolean[1];
        all(plan, step, state -> {
            pool.coordinated(0, plan.layout().coordinatorOf(state), -1);
            pool.fillInitial(snapshot, state, plan.layout().locals());
            boolean isGiven;
            try {
                isGiven = protocol.brokenGiven(snapshot).isEmpty();
            } finally {
                // a request for something that states do not keep arrives as an exception from the code
                pool.checkAsked();
                snapshot.checkAsked();
            }
            if (isGiven) {
                found[0] = true;
                consumer.accept(classified(plan, state));
            }
        });
        if (!found[0]) {
            throw new BeyondLimits(
                    "no inputs that were tried with n=" + plan.setup().n() + " satisfy the preconditions: "
                            + protocol.spec().given().stream()
                                    .map(given -> '"' + given.name() + '"')
                                    .collect(Collectors.joining(", ")));
        }
    }

    /** The state of the origin, with each choice of the coordinators that it leaves open. */
    private static <P extends RoundProcess<?, ?>> void ofOrigin(
            SearchSpace<P> plan, LocalStep<P> step, Schedule origin, Consumer<int[]> consumer) {
        Moment start = origin.start().orElseThrow();
        StateLayout layout = plan.layout();
        int[] state = new int[layout.width()];
        int period = plan.rounds().period();
        state[StateLayout.ROUND] = period == 0 ? start.round() : start.round() % period;
        if (layout.alive() >= 0) {
            state[layout.alive()] = (int) start.alive().bits();
        }
        for (int p = 0; p < layout.n(); p++) {
            state[layout.locals() + p] = step.given(start.now().get(p));
            if (layout.initials() >= 0) {
                state[layout.initials() + p] = step.given(start.initial().get(p));
            }
        }
        if (layout.coordinator() < 0) {
            consumer.accept(state);
            return;
        }
        int phase = plan.rounds().phase(start.round());
        Optional<CoordinatorTable> several = plan.kept().several();
        List<Pid> staying = origin.coordinators();
        for (int c = 0; c < several.map(table -> table.choices(phase)).orElse(layout.n()); c++) {
            Map<Integer, Pid> chosen = several.isPresent()
                    ? several.get().chosen(phase, c)
                    : Map.of(plan.kept().onlyCoordinator().orElse(phase), Pid.of(c));
            if (chosen.entrySet().stream()
                    .allMatch(it -> it.getKey() >= staying.size()
                            || staying.get(it.getKey()).equals(it.getValue()))) {
                state[layout.coordinator()] = c;
                consumer.accept(state);
            }
        }
    }

    /** The state with its class written into it; only states that satisfy the {@code given} conditions have one. */
    private static int[] classified(SearchSpace<?> plan, int[] state) {
        StateLayout layout = plan.layout();
        if (layout.initialClass() >= 0) {
            state[layout.initialClass()] =
                    plan.classes().classOf(Arrays.copyOfRange(state, layout.locals(), layout.locals() + layout.n()));
        }
        return state;
    }

    private static <P extends RoundProcess<?, ?>> void all(
            SearchSpace<P> plan, LocalStep<P> step, Consumer<int[]> consumer) {
        int n = plan.setup().n();
        StateLayout layout = plan.layout();
        List<Object> domain = plan.setup().domain();
        int[] state = new int[layout.width()];
        if (layout.alive() >= 0) {
            state[layout.alive()] = (1 << n) - 1;
        }
        int choices = plan.kept().several().map(table -> table.choices(0)).orElse(layout.coordinator() >= 0 ? n : 1);
        int[] first = null;
        if (plan.permutesNames()) {
            tryNames(plan, step);
        }
        for (int c = 0; c < choices; c++) {
            if (layout.coordinator() >= 0) {
                state[layout.coordinator()] = c;
            }
            int[][] locals = new int[n][];
            List<List<Set<Integer>>> byInput = new ArrayList<>();
            for (int p = 0; p < n; p++) {
                plan.deadline().work((long) Deadline.EXECUTION * domain.size());
                List<Set<Integer>> own = new ArrayList<>();
                for (Object input : domain) {
                    own.add(step.initial(p, input, layout.coordinatorOf(state)).keySet());
                }
                byInput.add(own);
                locals[p] = own.stream()
                        .flatMap(Set::stream)
                        .mapToInt(Integer::intValue)
                        .toArray();
            }
            if (plan.symmetric()) {
                first = first == null ? locals[0] : first;
                refuseUnlike(locals, first);
            }
            tryValues(plan, byInput);
            // inputs that init does not tell apart give one state
            Arrays.setAll(locals, p -> Arrays.stream(locals[p]).distinct().toArray());
            requireWithinBudget(plan, locals);
            assign(plan, locals, state, 0, consumer);
        }
    }

    /**
     * Initial states are enumerated before a search looks at its budget, and inputs such as sets give very many.
     *
     * @throws BeyondLimits if they take more steps than the budget has, or are more states even up to renaming
     */
    private static void requireWithinBudget(SearchSpace<?> plan, int[][] locals) {
        Budget budget = plan.setup().options().budget();
        double states = 1;
        double renamings = 1;
        for (int p = 0; p < locals.length; p++) {
            states *= locals[p].length;
            renamings *= p + 1;
        }
        for (int v = plan.permutesValues() ? plan.setup().domain().size() : 1; v > 1; v--) {
            renamings *= v;
        }
        if (states > ALWAYS_ENUMERATED && (states > budget.steps() || states / renamings > budget.states())) {
            throw new BeyondLimits("more than the budget in initial states alone: each of " + locals.length
                    + " processes starts in one of " + locals[0].length + " states");
        }
    }

    private static void refuseUnlike(int[][] locals, int[] first) {
        for (int[] ofProcess : locals) {
            if (!Arrays.equals(ofProcess, first)) {
                throw new Refinement(Refinement.What.NO_SYMMETRY, "init treats processes differently");
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> void tryValues(
            SearchSpace<P> plan, List<List<Set<Integer>>> byInput) {
        ValuePermutations<P> values = plan.permutesValues() ? new ValuePermutations<>(plan) : null;
        for (int k = 0; values != null && k < values.size(); k++) {
            for (List<Set<Integer>> ofProcess : byInput) {
                for (int v = 0; v < ofProcess.size(); v++) {
                    Set<Integer> permuted = new HashSet<>();
                    for (int local : ofProcess.get(v)) {
                        permuted.add(values.local(k, local));
                    }
                    if (!permuted.equals(ofProcess.get(values.input(k, v)))) {
                        throw Refinement.valuesApart("init");
                    }
                }
            }
        }
    }

    /** Runs {@code init} with each two processes exchanged. That covers all renamings, since it starts from every name. */
    private static <P extends RoundProcess<?, ?>> void tryNames(SearchSpace<P> plan, LocalStep<P> step) {
        int n = plan.setup().n();
        Permutations names = Permutations.of(plan);
        for (int k = 0; k < names.size(); k++) {
            int permutation = k;
            if (IntStream.range(0, n)
                            .filter(p -> names.process(permutation, p) != p)
                            .count()
                    != 2) {
                continue;
            }
            for (int c = plan.layout().coordinator() < 0 ? -1 : 0;
                    c < (plan.layout().coordinator() < 0 ? 0 : n);
                    c++) {
                for (int p = 0; p < n; p++) {
                    tryName(plan, step, names, k, c, p);
                }
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> void tryName(
            SearchSpace<P> plan, LocalStep<P> step, Permutations names, int k, int coordinator, int p) {
        for (Object input : plan.setup().domain()) {
            Set<Integer> renamed = new HashSet<>();
            step.initial(p, input, coordinator).keySet().forEach(local -> renamed.add(names.local(k, local)));
            if (!renamed.equals(step.initial(names.process(k, p), input, names.process(k, coordinator))
                    .keySet())) {
                throw Refinement.valuesApart("init");
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> void assign(
            SearchSpace<P> plan, int[][] locals, int[] state, int p, Consumer<int[]> consumer) {
        StateLayout layout = plan.layout();
        if (p == layout.n()) {
            plan.deadline().work(Deadline.EXECUTION);
            consumer.accept(state);
            return;
        }
        if ((p > 0 && p == layout.n() - LAST_UNCHECKED) || locals[p].length > FEW_STATES) {
            plan.deadline().check();
        }
        for (int local : locals[p]) {
            state[layout.locals() + p] = local;
            if (layout.initials() >= 0) {
                state[layout.initials() + p] = local;
            }
            assign(plan, locals, state, p + 1, consumer);
        }
    }
}
