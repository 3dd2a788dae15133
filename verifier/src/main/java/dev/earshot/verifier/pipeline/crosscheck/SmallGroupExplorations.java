package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Disagreement;
import dev.earshot.verifier.Report.Explored;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.ExplorationOptions.Budget;
import dev.earshot.verifier.explore.question.ExplorationOptions.Coordination;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.BeyondLimits;
import dev.earshot.verifier.pipeline.proof.AllowedGroups;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.verdict.ReportNotes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The explorer's tasks for proved claims: one for each of the smallest groups. The explorer runs the real code.
 *
 * @param <P> the processes
 */
final class SmallGroupExplorations<P extends RoundProcess<?, ?>> {
    private static final long MEMORY = 1L << 28;
    /** The budget of steps for each state of the budget; one state may have millions of successors and lies. */
    private static final long STEPS = 20_000;
    /** How many phases are explored first; states of later ones can stand for each other. */
    private static final int PHASES = 2;

    /** These sizes are explored, or else the smallest one that the constraints allow. */
    private static final List<Integer> SIZES = List.of(2, 3);

    /** Of so many processes there are seldom too many states. */
    private static final int SMALLEST = 2;

    /** Of more processes, the first round alone uses up the budget. */
    private static final int LARGEST = 5;

    private final ProvedClaims proved;
    private final Budget budget;
    private final TaskResultCache results;
    private final Supplier<List<?>> inputs;
    private final VerificationScheduler scheduler;
    private final List<Future<Explored>> tasks = new ArrayList<>();

    /**
     * Queues a task for each group.
     *
     * @param states the effort for one group: so many, as they are met round by round
     * @param inputs the code of the algorithm and of all claims, and what was read of it
     */
    SmallGroupExplorations(
            AllowedGroups<P> groups,
            ProvedClaims proved,
            long states,
            TaskResultCache results,
            Supplier<List<?>> inputs,
            VerificationScheduler scheduler) {
        this.proved = proved;
        this.budget = new Budget(states, MEMORY, Optional.empty(), STEPS * states);
        this.results = results;
        this.inputs = inputs;
        this.scheduler = scheduler;
        boolean isAllowed = false;
        for (int n : SIZES) {
            isAllowed |= queue(n, groups.extremes(n));
        }
        if (!isAllowed) {
            groups.smallest().stream()
                    .filter(n -> !SIZES.contains(n) && n <= LARGEST)
                    .limit(1)
                    .forEach(n -> queue(n, groups.extremes(n)));
        }
    }

    private boolean queue(int n, List<Protocol<P>> instances) {
        if (instances.isEmpty()) {
            tasks.add(CompletableFuture.completedFuture(
                    nothing(n, Map.of(), "the constraints exclude it", "n=" + n + " (nothing, for ")));
        }
        for (Protocol<P> instance : instances) {
            tasks.add(scheduler.later("runs beside the proofs", () -> stored(n, instance)));
        }
        return !instances.isEmpty();
    }

    /**
     * What was explored.
     *
     * @throws Disagreement if a run breaks what was proved
     * @throws ProtocolException if the explorer refuses a run
     */
    List<Explored> await() {
        return tasks.stream().map(Workers::result).toList();
    }

    /** Only an exploration that took place is stored. */
    private Explored stored(int n, Protocol<P> instance) {
        TaskResultCache.Entry<Explored> entry = results.of(
                Explored.class, () -> List.of(inputs.get(), proved, n, instance.parameters(), budget.states()));
        return entry.find().orElseGet(() -> {
            Explored found = ProvedClaims.running(instance, n, () -> explored(n, instance));
            return found.states() > 0 ? entry.keep(found) : found;
        });
    }

    /** What was explored, as a note for a report. That nothing was concerns the author. */
    static ReportNotes notes(List<Explored> explored) {
        String groups = explored.stream().map(Explored::text).collect(Collectors.joining(", "));
        return explored.stream().allMatch(group -> group.states() == 0)
                ? ReportNotes.of(List.of("the proofs were not cross-checked by exploration: " + groups))
                : ReportNotes.NONE.andSelfChecks(
                        List.of("explored " + groups + " as well: no executed run breaks what is proved"));
    }

    private static Explored nothing(int n, Map<String, Integer> group, String why, String text) {
        return new Explored(n, group, 0, 0, false, 0, text + why + ")");
    }

    private Explored explored(int n, Protocol<P> instance) {
        int values = n <= SMALLEST ? 3 : 2;
        Map<String, Integer> group = instance.parameters();
        StringBuilder text = new StringBuilder(AllowedGroups.name(n, instance));
        if (!instance.inputs().isKnown()) {
            return nothing(n, group, "no input values are known", text + " (nothing, for ");
        }
        try {
            instance.inputs().domain(values, n);
        } catch (IllegalArgumentException tooMany) {
            return nothing(n, group, String.valueOf(tooMany.getMessage()), text + " (nothing: ");
        }
        ExplorationOptions options = ExplorationOptions.of(n)
                .withValues(values)
                .withClaims(proved.asked(instance))
                .withThreads(1)
                .withBudget(budget)
                .watchedBy(scheduler::isCancelled, progress -> {});
        Exploration found;
        try {
            try {
                found = explored(instance, options);
            } catch (ProtocolException e) {
                // it may ask for coordinators of which not every choice can be explored
                requireLimit(e);
                options = options.withCoordination(Coordination.TAKING_TURNS);
                found = Explorer.exploreWithoutTelling(instance, options);
            }
        } catch (ProtocolException e) {
            requireLimit(e);
            return nothing(n, group, String.valueOf(e.getMessage()), text + " (nothing: ");
        }
        if (found instanceof Exploration.Exhausted exhausted
                && found.summary().tally().byRound().isEmpty()) {
            return nothing(n, group, exhausted.why(), text + " (nothing: ");
        }
        if (found instanceof Exploration.Refuted refuted) {
            proved.contradict(instance, refuted.counterexamples().get(0).trace());
        }
        Setup<P> setup = Setup.of(instance, options);
        text.append(" values=").append(setup.domain().size());
        OptionalInt bound = found.summary().bound();
        // of the first phases it is told how far it came instead
        if (bound.isPresent() && !(found instanceof Exploration.Exhausted && bound.getAsInt() == first(instance))) {
            text.append(" rounds=").append(bound.getAsInt());
        }
        text.append(setup.everyChoice() ? "" : " coordinators=turns");
        int rounds = found.summary().tally().byRound().size() - 1;
        boolean ended = !(found instanceof Exploration.Exhausted);
        text.append(ended ? "" : " up to round " + rounds);
        text.append(Explorer.triesEveryLie(instance, ExplorationOptions.of(n)) ? "" : " with a few lies");
        boolean whole = ended && !(found instanceof Exploration.NotRefuted);
        long states = found.summary().tally().orbits();
        return new Explored(n, group, values, states, whole, rounds, text.toString());
    }

    /** Throws the error again, unless it tells of a limit of the explorer. */
    private static void requireLimit(ProtocolException error) {
        if (!(error.getCause() instanceof BeyondLimits)) {
            throw error;
        }
    }

    private static Exploration explored(Protocol<?> instance, ExplorationOptions options) {
        if (options.n() > SMALLEST) {
            // where the first phases have too many states already, nothing need be found out about the later ones
            Exploration first = Explorer.exploreWithoutTelling(instance, options.withRounds(first(instance)));
            if (first instanceof Exploration.Exhausted) {
                return first;
            }
        }
        return Explorer.exploreWithoutTelling(instance, options);
    }

    private static int first(Protocol<?> instance) {
        return PHASES * instance.rounds().size();
    }
}
