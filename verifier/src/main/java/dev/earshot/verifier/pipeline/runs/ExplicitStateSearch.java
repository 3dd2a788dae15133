package dev.earshot.verifier.pipeline.runs;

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
import dev.earshot.verifier.explore.question.UnreachabilitySpec;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.refute.Instances;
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
import java.util.stream.IntStream;

/**
 * The first phases of runs among few processes, explored on the real code before anything is proved: most mistakes show
 * there.
 *
 * @param <P> the processes
 */
final class ExplicitStateSearch<P extends RoundProcess<?, ?>> implements RunSearchEngine {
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

    private final Instances<P> instances;
    private final Optional<Layout> input;
    private final RunSearchFindings findings;
    private final BooleanSupplier cancelled;

    /** By number of processes, how many rounds the last search covered, if its budget ended it. */
    private final Map<Integer, Integer> cut = new TreeMap<>();

    /**
     * An engine that records in the findings which runs it has excluded.
     *
     * @param input what processes start with, as it was read
     * @param cancelled asked whether to stop soon
     */
    ExplicitStateSearch(
            Instances<P> instances, Optional<Layout> input, RunSearchFindings findings, BooleanSupplier cancelled) {
        this.instances = instances;
        this.input = input;
        this.findings = findings;
        this.cancelled = cancelled;
    }

    @Override
    public Coverage search(RunSearchQuery query, BiConsumer<String, Trace> found) {
        RunSearchQuery.Bounds bounds = query.bounds();
        long states = query.budget().given(findings);
        switch (query.goal()) {
            case BREAK -> {
                breaking(query, found);
                return new Coverage(0, cut.keySet().stream().mapToInt(n -> n).min(), cuts());
            }
            case STALL ->
                IntStream.rangeClosed(bounds.fewest(), bounds.most())
                        .boxed()
                        .flatMap(n -> stalling(query.claim(), n, bounds.longest(), states).stream())
                        .findFirst()
                        .ifPresent(run -> found.accept(query.claim(), run));
            case REACH -> reaching(query.claim(), bounds, states).ifPresent(run -> found.accept(query.claim(), run));
            case THROW, START, ESCAPE -> throw new IllegalArgumentException("exploration has no goal " + query.goal());
        }
        return Coverage.NONE;
    }

    /**
     * Looks for a shortest run that breaks each claim, among as few processes as possible. Where a smaller group has
     * more states than may be looked at, nothing is said of the claims that are open there.
     *
     * @param told is given the name of each claim that is broken, with the run, before larger groups are looked at
     */
    private void breaking(RunSearchQuery query, BiConsumer<String, Trace> told) {
        Set<String> open = new LinkedHashSet<>(query.claims());
        int rounds = query.bounds().longest();
        for (int n = query.bounds().fewest();
                n <= query.bounds().most() && !open.isEmpty() && !cancelled.getAsBoolean();
                n++) {
            Set<String> undecided = new LinkedHashSet<>();
            int complete = rounds;
            Map<String, Trace> among = new LinkedHashMap<>();
            ExplorationOptions options = ExplorationOptions.of(n).withValues(VALUES);
            List<Protocol<P>> allowed = instances.among(n);
            long states = share(query.budget().given(findings), allowed);
            for (Protocol<P> protocol : allowed) {
                Optional<Exploration> explored = explored(protocol, options, open, rounds, states);
                complete = Math.min(
                        complete,
                        explored.filter(any -> Explorer.triesEveryLie(protocol, options))
                                .map(it -> complete(it, rounds))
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
            if (triesEveryStart(n)) {
                for (String claim : open) {
                    findings.exclude(claim, n, complete);
                }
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

    private static long share(long states, List<?> allowed) {
        return Math.max(1, states * INSTANCES / Math.max(INSTANCES, allowed.size()));
    }

    /** For each group whose search for runs that break claims was not finished, a sentence that says how far it came. */
    private List<String> cuts() {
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
    private Optional<Trace> stalling(String termination, int n, int rounds, long states) {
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
    private Optional<Trace> reaching(String name, RunSearchQuery.Bounds bounds, long states) {
        for (int n = bounds.fewest(); n <= bounds.most() && !cancelled.getAsBoolean(); n++) {
            List<Protocol<P>> allowed = instances.among(n);
            for (Protocol<P> protocol : allowed) {
                Protocol<P> opposite = protocol.withClaims(UnreachabilitySpec.of(protocol.spec(), name));
                Map<String, Trace> found = new HashMap<>();
                explored(
                                opposite,
                                ExplorationOptions.of(n).withValues(VALUES),
                                Set.of(name),
                                bounds.longest(),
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
    private static int complete(Exploration explored, int rounds) {
        boolean stopped = explored.summary().claims().stream()
                .anyMatch(claim -> claim.outcome() == ClaimResult.Outcome.UNDECIDED);
        // of the last round not all states may be known, and what follows from them is not
        return stopped ? explored.summary().tally().byRound().size() - 2 : rounds;
    }

    /** Whether there is no parameter, and all inputs are tried, or one per process if the code only compares them. */
    private boolean triesEveryStart(int n) {
        return instances.parameters().isEmpty()
                && input.map(each -> isCovered(each, n)).orElse(true);
    }

    private static boolean isCovered(Layout input, int n) {
        if (!(input instanceof Layout.Plain plain)) {
            return false;
        }
        Sort sort = plain.function().result();
        return sort == Sort.BOOL
                || (sort instanceof Sort.Enumeration enumeration
                        && enumeration.constants().size() <= VALUES)
                || ((sort instanceof Sort.Values || sort instanceof Sort.Opaque) && n <= VALUES);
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
            return Optional.of(Explorer.exploreWithoutTelling(
                    protocol,
                    group.withClaims(claims.toArray(String[]::new))
                            .withRounds(length)
                            .withThreads(1)
                            .withBudget(new Budget(states, MEMORY, Optional.empty(), STEPS * states))
                            .watchedBy(cancelled, progress -> {})));
        } catch (ProtocolException e) {
            findings.suspect(e);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
