package dev.earshot.verifier;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.Explored;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.ExplorationOptions.Budget;
import dev.earshot.verifier.explore.question.ExplorationOptions.Coordination;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.session.Workers;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Cross-checks proved claims against the explorer's runs of few processes. The explorer runs the real code.
 *
 * @param <P> the processes
 */
final class Meeting<P extends RoundProcess<?, ?>> {
    private static final long MEMORY = 1L << 28;
    /** The budget of steps for each state of the budget; one state may have millions of successors and lies. */
    private static final long STEPS = 20_000;
    /** How many phases are explored first; states of later ones can stand for each other. */
    private static final int PHASES = 2;

    /** By the number of processes, the number of input values. */
    private static final Map<Integer, Integer> GROUPS = new TreeMap<>(Map.of(2, 3, 3, 2));

    /** Of so many processes there are seldom too many states. */
    private static final int SMALLEST = 2;

    private final Instances<P> instances;
    private final Budget budget;
    private final BooleanSupplier cancelled;

    /**
     * @param states the effort for one group: so many, as they are met round by round
     * @param cancelled asked whether to stop soon
     */
    Meeting(Instances<P> instances, long states, BooleanSupplier cancelled) {
        this.instances = instances;
        this.budget = new Budget(states, MEMORY, Optional.empty(), STEPS * states);
        this.cancelled = cancelled;
    }

    /**
     * What was explored; nothing if nothing was proved.
     *
     * @throws Disagreement if a run breaks what was proved
     */
    List<Explored> of(List<ClaimReport> claims, Workers workers) {
        if (claims.stream().noneMatch(Meeting::isProved)) {
            return List.of();
        }
        List<Supplier<Explored>> covered = new ArrayList<>();
        for (int n : GROUPS.keySet()) {
            if (cancelled.getAsBoolean()) {
                break;
            }
            List<Protocol<P>> groups = groups(n);
            if (groups.isEmpty()) {
                covered.add(() -> nothing(n, Map.of(), "the constraints exclude it", "n=" + n + " (nothing, for "));
            }
            for (Protocol<P> instance : groups) {
                covered.add(() -> explored(claims, n, instance));
            }
        }
        return workers.all(covered, any -> "runs beside the proofs", Supplier::get);
    }

    /** What was explored, as a note for a report; empty if nothing was to be. */
    static Optional<String> note(List<Explored> explored) {
        if (explored.isEmpty()) {
            return Optional.empty();
        }
        String groups = explored.stream().map(Explored::text).collect(Collectors.joining(", "));
        return Optional.of(
                explored.stream().allMatch(group -> group.states() == 0)
                        ? "no run was explored beside the proofs: " + groups
                        : "explored " + groups + " as well: no executed run breaks what is proved");
    }

    private static Explored nothing(int n, Map<String, Integer> group, String why, String text) {
        return new Explored(n, group, 0, 0, false, 0, text + why + ")");
    }

    private static boolean isProved(ClaimReport claim) {
        return claim.verdict() instanceof Verdict.Proved;
    }

    /** The protocol with the least and with the greatest of the small parameters that the constraints allow, if any. */
    private List<Protocol<P>> groups(int n) {
        List<Protocol<P>> allowed = instances.among(n);
        return allowed.size() < 2 ? allowed : List.of(allowed.get(0), allowed.get(allowed.size() - 1));
    }

    private Explored explored(List<ClaimReport> claims, int n, Protocol<P> instance) {
        Map<String, Integer> group = instance.parameters();
        StringBuilder text = new StringBuilder("n=" + n);
        group.forEach((name, value) -> text.append(' ').append(name).append('=').append(value));
        if (!instance.inputs().isKnown()) {
            return nothing(n, group, "no input values are known", text + " (nothing, for ");
        }
        Exploration found;
        try {
            found = explored(instance, n);
        } catch (ProtocolException | IllegalArgumentException e) {
            return nothing(n, group, e.getMessage(), text + " (nothing: ");
        }
        if (found instanceof Exploration.Exhausted exhausted
                && found.summary().tally().byRound().isEmpty()) {
            return nothing(n, group, exhausted.why(), text + " (nothing: ");
        }
        if (found instanceof Exploration.Refuted refuted) {
            refuted.counterexamples().forEach(counterexample -> compare(instance, claims, counterexample));
        }
        String strength = found.strength().substring(found.strength().indexOf(" values="));
        int rounds = found.summary().tally().byRound().size() - 1;
        if (found instanceof Exploration.Exhausted) {
            // how far it came is told instead
            strength = strength.replace(" rounds=" + first(instance), "");
        }
        boolean ended = !(found instanceof Exploration.Exhausted || found instanceof Exploration.Refuted);
        text.append(strength).append(ended ? "" : " up to round " + rounds);
        text.append(Explorer.triesEveryLie(instance, ExplorationOptions.of(n)) ? "" : " with a few lies");
        boolean whole = ended && !(found instanceof Exploration.NotRefuted);
        long states = found.summary().tally().orbits();
        return new Explored(n, group, GROUPS.get(n), states, whole, rounds, text.toString());
    }

    private Exploration explored(Protocol<P> instance, int n) {
        ExplorationOptions options = ExplorationOptions.of(n)
                .withValues(GROUPS.get(n))
                .withThreads(1)
                .withBudget(budget)
                .watchedBy(cancelled, progress -> {});
        try {
            if (n > SMALLEST) {
                // where the first phases have too many states already, nothing need be found out about the later ones
                Exploration first = Explorer.explore(instance, options.withRounds(first(instance)));
                if (first instanceof Exploration.Exhausted) {
                    return first;
                }
            }
            return Explorer.explore(instance, options);
        } catch (ProtocolException e) {
            // it may ask for coordinators of which not every choice can be explored
            return Explorer.explore(instance, options.withCoordination(Coordination.TAKING_TURNS));
        }
    }

    private static int first(Protocol<?> instance) {
        return PHASES * instance.rounds().size();
    }

    private static boolean isLinkOf(Protocol<?> instance, String termination, String name) {
        return instance.spec().terminations().stream()
                .filter(phases -> phases.name().equals(termination))
                .flatMap(phases -> phases.links().stream())
                .anyMatch(link -> name.equals(termination + ": " + link.reached()));
    }

    private static void compare(Protocol<?> instance, List<ClaimReport> claims, Counterexample broken) {
        if (broken.claim().equals(Violation.DEFINEDNESS)) {
            boolean known =
                    claims.stream().anyMatch(claim -> claim.name().equals(Obligations.DEFINEDNESS) && !isProved(claim));
            if (!known) {
                throw new Disagreement(instance, Obligations.DEFINEDNESS, broken.trace());
            }
            return;
        }
        for (ClaimReport claim : claims) {
            boolean same = broken.claim().equals(claim.name()) || isLinkOf(instance, claim.name(), broken.claim());
            if (same && isProved(claim)) {
                throw new Disagreement(instance, claim.name(), broken.trace());
            }
        }
    }
}
