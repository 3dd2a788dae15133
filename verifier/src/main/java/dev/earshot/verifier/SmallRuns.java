package dev.earshot.verifier;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.ExplorationOptions.Budget;
import dev.earshot.verifier.explore.question.NeverReached;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.transition.Layout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * The first phases of runs among few processes, explored on the real code before anything is proved: most mistakes show
 * there.
 *
 * @param <P> the processes
 */
final class SmallRuns<P extends RoundProcess<?, ?>> {
    private static final long MEMORY = 1L << 30;
    private static final int VALUES = 2;
    /** Up to this many processes, inputs that the code computes with are tried with one value more. */
    private static final int FEW = 2;
    /** That search gets this fraction of the states. */
    private static final int FEWER_STATES = 10;
    /** The most searches for a run against one termination. */
    private static final int MOST_SEARCHES = 20;
    /** The budget of successors per budgeted state; anything with more is too costly for a first check. */
    private static final int STEPS = 20;

    /** The values of the parameters share this many times the budget of one group. */
    private static final int INSTANCES = 3;
    /** Once a claim is broken, a group gets no more states than this. */
    private static final long AFTER_FIRST = 10_000;

    private final Instances<P> instances;
    private final Optional<Layout> input;
    private final int rounds;
    private final BooleanSupplier cancelled;

    /** By claim and number of processes, the number of rounds up to which all runs are known. */
    private final Map<Searched, Integer> known = new HashMap<>();

    /** By number of processes, how many rounds the last search covered, if its budget ended it. */
    private final Map<Integer, Integer> cut = new TreeMap<>();

    /** Whether a claim was broken; the report then has its cause, and the other claims get less. */
    private boolean hasBroken;

    private record Searched(String claim, int n) {}

    /**
     * @param input what processes start with, as it was read
     * @param rounds how many rounds the runs have at most
     * @param cancelled asked whether to stop soon
     */
    SmallRuns(Instances<P> instances, Optional<Layout> input, int rounds, BooleanSupplier cancelled) {
        this.instances = instances;
        this.input = input;
        this.rounds = rounds;
        this.cancelled = cancelled;
    }

    /**
     * Looks for a shortest run that breaks each claim, among as few processes as possible. Where a smaller group has
     * more states than may be looked at, nothing is said of the claims that are open there.
     *
     * @param claims their names
     * @param from the smallest group
     * @param to the largest group
     * @param budget the most states to explore in each group; its values of the parameters share a few times that
     * @param told is given the name of each claim that is broken, with the run, before larger groups are looked at
     */
    void breaking(Set<String> claims, int from, int to, long budget, BiConsumer<String, Trace> told) {
        Set<String> open = new LinkedHashSet<>(claims);
        for (int n = from; n <= to && !open.isEmpty() && !cancelled.getAsBoolean(); n++) {
            Set<String> undecided = new LinkedHashSet<>();
            int complete = rounds;
            Map<String, Trace> among = new LinkedHashMap<>();
            ExplorationOptions options = ExplorationOptions.of(n).withValues(VALUES);
            List<Protocol<P>> allowed = instances.among(n);
            long states = share(hasBroken ? Math.min(budget, AFTER_FIRST) : budget, allowed);
            for (Protocol<P> protocol : allowed) {
                Optional<Exploration> explored = explored(protocol, options, open, rounds, states);
                complete = Math.min(
                        complete,
                        explored.filter(any -> Explorer.triesEveryLie(protocol, options))
                                .map(this::complete)
                                .orElse(-1));
                if (explored.isEmpty()) {
                    undecided.addAll(open);
                } else {
                    shortest(explored.get(), among);
                    explored.get().summary().claims().stream()
                            .filter(claim -> claim.outcome() == ClaimResult.Outcome.UNDECIDED)
                            .forEach(claim -> undecided.add(claim.claim()));
                }
            }
            for (String claim : open) {
                known.merge(new Searched(claim, n), complete, Math::max);
            }
            if (n <= FEW && !input.map(each -> isCovered(each, FEW)).orElse(true)) {
                for (Protocol<P> protocol : allowed) {
                    explored(protocol, options.withValues(VALUES + 1), open, rounds, states / FEWER_STATES)
                            .ifPresent(explored -> shortest(explored, among));
                }
            }
            // what the code does in every larger group as well, it was seen to do in a smaller one
            among.forEach(told);
            open.removeAll(among.keySet());
            cut.remove(n);
            if (open.removeAll(undecided)) {
                cut.put(n, complete);
            }
        }
    }

    /** Notes that a search has broken a claim, so that later searches for the others are brief. */
    void noteBroken() {
        hasBroken = true;
    }

    private static long share(long states, List<?> allowed) {
        return Math.max(1, states * INSTANCES / Math.max(INSTANCES, allowed.size()));
    }

    /** The smallest group whose search for runs that break claims was not finished. */
    Optional<Integer> smallestCut() {
        return cut.keySet().stream().findFirst();
    }

    /** For each group whose search for runs that break claims was not finished, a sentence that says how far it came. */
    List<String> cuts() {
        return cut.entrySet().stream()
                .map(group -> "the exploration of n=" + group.getKey()
                        + (group.getValue() <= 0
                                ? " covered no round in full, within its budget and the inputs and lies that it can list"
                                : " reached its budget after " + group.getValue()
                                        + (group.getValue() == 1 ? " round" : " rounds")))
                .toList();
    }

    /**
     * A run whose good rounds do not lead to what the termination claims. Good rounds are followed only from a search
     * that has ended, so short runs are searched before longer ones.
     *
     * @param n the number of processes
     * @param states for all searches together
     */
    Optional<Trace> stalling(String termination, int n, long states) {
        ExplorationOptions options = ExplorationOptions.of(n).withValues(VALUES);
        List<Protocol<P>> open = new ArrayList<>(instances.among(n));
        long left = states;
        for (int phases = 1; !open.isEmpty(); phases++) {
            for (Iterator<Protocol<P>> each = open.iterator(); each.hasNext(); ) {
                if (left <= 0 || cancelled.getAsBoolean()) {
                    return Optional.empty();
                }
                Protocol<P> protocol = each.next();
                int length = phases * protocol.rounds().size();
                Optional<Exploration> explored = explored(protocol, options, Set.of(termination), length, left);
                if (explored.orElse(null) instanceof Exploration.Refuted refuted) {
                    Optional<Trace> run = refuted.counterexamples().stream()
                            .filter(it -> !it.claim().equals(Violation.DEFINEDNESS))
                            .map(Counterexample::trace)
                            .min(Comparator.comparingInt(
                                    it -> it.schedule().rounds().size()));
                    if (run.isPresent()) {
                        return run;
                    }
                }
                left -= states / MOST_SEARCHES
                        + explored.map(it -> it.summary().tally().nodes()).orElse(0L);
                if (length >= rounds || explored.isEmpty() || explored.get() instanceof Exploration.Exhausted) {
                    each.remove();
                }
            }
        }
        return Optional.empty();
    }

    /**
     * A run that satisfies a reachability claim, found as a counterexample to its negation.
     *
     * @param name that of the claim
     */
    Optional<Trace> reaching(String name, int from, int to, long states) {
        for (int n = from; n <= to && !cancelled.getAsBoolean(); n++) {
            List<Protocol<P>> allowed = instances.among(n);
            for (Protocol<P> protocol : allowed) {
                Protocol<P> opposite = protocol.withClaims(NeverReached.of(protocol.spec(), name));
                Map<String, Trace> found = new HashMap<>();
                explored(
                                opposite,
                                ExplorationOptions.of(n).withValues(VALUES),
                                Set.of(name),
                                rounds,
                                share(states, allowed))
                        .ifPresent(explored -> shortest(explored, found));
                if (found.containsKey(name)) {
                    return Optional.of(Trace.execute(protocol, found.get(name).schedule(), ""));
                }
            }
        }
        return Optional.empty();
    }

    /** How many rounds all runs were followed for. */
    private int complete(Exploration explored) {
        boolean stopped = explored.summary().claims().stream()
                .anyMatch(claim -> claim.outcome() == ClaimResult.Outcome.UNDECIDED);
        // of the last round not all states may be known, and what follows from them is not
        return stopped ? explored.summary().tally().byRound().size() - 2 : rounds;
    }

    /**
     * Whether all runs of so many processes and rounds were seen, and break none of the claims: with
     * nothing that an operator chooses, and all inputs, or as many as there are processes where the code can only
     * compare them.
     */
    boolean covers(Set<String> claims, int n, int length) {
        return instances.parameters().isEmpty()
                && input.map(each -> isCovered(each, n)).orElse(true)
                && claims.stream().allMatch(claim -> known.getOrDefault(new Searched(claim, n), -1) >= length);
    }

    private static boolean isCovered(Layout input, int n) {
        if (!(input instanceof Layout.Plain plain)) {
            return false;
        }
        Sort sort = plain.function().result();
        return sort == Sort.BOOL
                || sort instanceof Sort.Enumeration enumeration
                        && enumeration.constants().size() <= VALUES
                || (sort instanceof Sort.Values || sort instanceof Sort.Opaque) && n <= VALUES;
    }

    private static void shortest(Exploration explored, Map<String, Trace> among) {
        if (explored instanceof Exploration.Refuted refuted) {
            for (Counterexample each : refuted.counterexamples()) {
                among.merge(
                        each.claim(),
                        each.trace(),
                        (a, b) -> b.schedule().rounds().size()
                                        < a.schedule().rounds().size()
                                ? b
                                : a);
            }
        }
    }

    /** Empty if nothing can be explored: the code of a claim throws, or no inputs can be made up. */
    private Optional<Exploration> explored(
            Protocol<P> protocol, ExplorationOptions group, Set<String> claims, int length, long states) {
        if (!protocol.inputs().isKnown()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Explorer.explore(
                    protocol,
                    group.withClaims(claims.toArray(String[]::new))
                            .withRounds(length)
                            .withThreads(1)
                            .withBudget(new Budget(states, MEMORY, Optional.empty(), STEPS * states))
                            .watchedBy(cancelled, progress -> {})));
        } catch (ProtocolException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
