package dev.earshot.verifier.explore.search;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.answer.Counts;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.hearing.DoneProducts;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.Visited;
import dev.earshot.verifier.explore.symmetry.InitialStates;
import dev.earshot.verifier.explore.symmetry.Orbits;
import dev.earshot.verifier.explore.symmetry.ValueSymmetry;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A breadth-first search, round by round, with a fixed state representation.
 *
 * @param <P> the process
 */
public final class Search<P extends RoundProcess<?, ?>> {
    private static final String TOO_MANY_STATES = " can be ordered in so many ways that each phase adds states";

    /** A frontier is shared among threads in pieces of this size. */
    private static final int PIECE = 64;
    /** So many rounds are searched after all claims are decided, for code that throws and for the counts. */
    private static final int MORE_ROUNDS = 30;
    /** A field that has grown in so many phases may grow for ever. One phase less will do while the states double. */
    private static final int GROWING_PHASES = 3;
    /** In so many rounds the states multiply also where they soon end. */
    private static final int FIRST_ROUNDS = 6;

    private final SearchSpace<P> plan;
    private final Setup<P> setup;
    private final ExplorationOptions options;
    private final SearchScale scale;
    private final Predicate<Search<P>> isOutgrown;
    private final Findings findings;
    private final Visited visited;
    private final Visited counted;
    private final Visited met;
    private final DoneProducts done;
    private final List<SearchContext<P>> workers = new ArrayList<>();
    private final List<Long> byRound = new ArrayList<>();
    /** The last round of which all runs were followed, if runs go on after it; else -1. */
    private int bound = -1;
    /** Null unless the search may choose a bound. */
    private final GrowingFields growth;
    /** Why the search has ended before its plan did; else null. */
    private String whyCut;
    /** The effort after which the current round is given up. */
    private long affordable = Long.MAX_VALUE;

    /** Whether the trial of timestamps has left out some states. */
    private boolean samples;
    /** The classes of initial states are known to be fine enough for so many rounds. */
    private int stableRounds;
    /** States whose successors are all known. */
    private final AtomicLong followed = new AtomicLong();

    /** A search that follows its plan to the end. */
    Search(SearchSpace<P> plan, SearchScale scale) {
        this(plan, scale, null);
    }

    /**
     * A search that chooses a bound if it would not end, unless the options say when to stop.
     *
     * @param isOutgrown asked between rounds whether to give way to a search with another plan
     */
    Search(SearchSpace<P> plan, SearchScale scale, Predicate<Search<P>> isOutgrown) {
        this.plan = plan;
        this.scale = scale;
        this.isOutgrown = isOutgrown;
        this.setup = plan.setup();
        this.options = setup.options();
        ExplorationOptions.Budget budget = options.budget();
        boolean isLimited = options.rounds().isPresent()
                || budget.time().isPresent()
                || Math.min(budget.states(), budget.steps()) < Long.MAX_VALUE;
        this.growth = isOutgrown == null || isLimited ? null : new GrowingFields(plan);
        this.findings = new Findings(setup.claims().size());
        this.visited = new Visited(plan.packing(plan.layout()), options.fingerprints());
        this.counted = plan.layout().keepsInitial()
                ? new Visited(plan.packing(plan.layout().withoutInitials()), options.fingerprints())
                : null;
        this.done = new DoneProducts(plan.layout());
        this.met =
                options.fingerprints() ? new Visited(plan.packing(plan.layout().withoutInitials()), true) : null;
    }

    /** Searches everything; gives the reason if it had to stop before. */
    Optional<String> run() {
        addWorker();
        InitialStates.each(plan, workers.get(0).step, workers.get(0)::start);
        try (SearchThreads crew = new SearchThreads(options.threads())) {
            return rounds(crew);
        }
    }

    private SearchContext<P> addWorker() {
        SearchContext<P> worker = new SearchContext<>(plan, setup.assumptions(), visited, counted, met, done, findings);
        workers.add(worker);
        return worker;
    }

    private Optional<String> rounds(SearchThreads crew) {
        for (int depth = 1; ; depth++) {
            Visited.Frontier frontier = visited.advance();
            if (met != null) {
                met.advance();
            }
            if (plan.overApproximates()) {
                refuseRefuted();
            }
            if (frontier.size() == 0) {
                return Optional.empty();
            }
            byRound.add((long) frontier.size());
            Optional<String> endless = endless();
            if (rounds() == plan.rounds().bound()) {
                bound = rounds();
                return Optional.empty();
            }
            if (endless.isPresent() && effort() > scale.successors() / 2) {
                return cut(endless.get());
            }
            affordable = endless.isPresent() && rounds() > 0 ? scale.successors() : Long.MAX_VALUE;
            if (isOutgrown != null && isOutgrown.test(this)) {
                throw new Outgrown();
            }
            // a search that starts again has already stored as many states as make it large
            samples = visited.size() + (plan.isLarge() ? scale.abstracted() : 0) > scale.sampled();
            options.progress().accept(new ExplorationOptions.Progress(depth - 1, visited.size(), frontier.size()));
            long states = visited.size();
            Optional<String> stopped;
            try {
                stopped = expand(frontier, depth, crew);
            } catch (ProtocolException | Refinement e) {
                // a claim may have been given an initial state of another run
                requireStableClasses();
                throw e;
            }
            requireStableClasses();
            stableRounds = depth;
            if (stopped.isPresent()) {
                return stopped;
            }
            if (endless.isPresent() && followed.get() < states) {
                return cut(endless.get());
            }
            if (decided(depth)) {
                return Optional.of("every claim asked for is decided");
            }
        }
    }

    /** Why the search may choose a bound, if it may. */
    private Optional<String> endless() {
        if (growth == null) {
            return Optional.empty();
        }
        if (plan.rounds().bound() >= 0) {
            return Optional.of("later rounds have too many states, and "
                    + plan.kept().why().get(Refinement.What.ROUND_NUMBER));
        }
        if (plan.ballots() != null) {
            return Optional.of("the ballots in " + namesOf(plan.ballots()) + TOO_MANY_STATES);
        }
        growth.look(rounds());
        boolean doubles = stillDoubles();
        List<String> growing = growth.after(rounds(), doubles ? GROWING_PHASES - 1 : GROWING_PHASES);
        if (!growing.isEmpty()) {
            return Optional.of("the values of " + growing + " keep growing, so the states may never end");
        }
        return doubles && plan.clocks() != null && !plan.clocks().fields().isEmpty()
                ? Optional.of("the timestamps in " + namesOf(plan.clocks()) + TOO_MANY_STATES)
                : Optional.empty();
    }

    /** Whether the last phase has found more states than all rounds before it. Then the end is far, if there is one. */
    boolean stillDoubles() {
        int perPhase = plan.rounds().perPhase();
        return rounds() >= Math.max(FIRST_ROUNDS, perPhase)
                && storedWithin(rounds()) > 2 * storedWithin(rounds() - perPhase);
    }

    private List<String> namesOf(TimestampAbstraction fields) {
        return Arrays.stream(fields.indices())
                .mapToObj(setup.protocol().fields().names()::get)
                .toList();
    }

    /** The number of states that runs of at most so many rounds reach. */
    private long storedWithin(int rounds) {
        return byRound.stream().limit(rounds + 1).mapToLong(Long::longValue).sum();
    }

    private Optional<String> cut(String why) {
        bound = rounds();
        whyCut = why;
        return Optional.empty();
    }

    /**
     * The work so far, in successors. Threads repeat each other's updates. That must not cost a search its complete
     * answer, so one that may cover all rounds counts only the updates of the busiest thread.
     */
    long effort() {
        LongSummaryStatistics updates =
                workers.stream().mapToLong(SearchContext::effortOfUpdates).summaryStatistics();
        return workers.stream().mapToLong(SearchContext::effort).sum()
                + (plan.rounds().bound() < 0 ? updates.getMax() : updates.getSum());
    }

    private void requireStableClasses() {
        if (plan.classes() != null && !plan.classes().isStable()) {
            throw new Refine();
        }
    }

    /**
     * Whether the finding against the claim with this index may be spurious: the search stopped within that round,
     * before it checked the classes of initial states.
     */
    public boolean isTentative(int claim) {
        Claim<P> it = setup.claims().get(claim);
        return plan.classes() != null
                && it instanceof Claim.OfPair<P>
                && it.kind() != Claim.Kind.STEP
                && findings.depth(claim) > stableRounds;
    }

    /**
     * A search with more states than runs reach shows that a claim holds of runs, not that it is false.
     *
     * @throws Refinement if a claim was found false
     */
    void refuseRefuted() {
        for (int i = 0; i < setup.claims().size(); i++) {
            Claim<P> claim = setup.claims().get(i);
            if (claim.kind() != Claim.Kind.REACHABLE && findings.depth(i) != Findings.NEVER) {
                throw RunsOfAnyOrder.falseBeyondRuns(plan, claim.name());
            }
        }
        if (findings.undefinedDepth() != Findings.NEVER) {
            throw RunsOfAnyOrder.falseBeyondRuns(plan, Violation.DEFINEDNESS);
        }
    }

    /** Thrown when initial states that were one class must be told apart, for the local states found since. */
    static final class Refine extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refine() {
            super(null, null, false, false);
        }
    }

    /** Thrown when a search has grown so large that another plan is worth a new start. */
    static final class Outgrown extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Outgrown() {
            super(null, null, false, false);
        }
    }

    /** Whether the budget, and the bound on rounds, leave room for so many times the states. */
    boolean mayGrowBy(int factor) {
        int last = plan.rounds().bound();
        return options.budget().states() / factor >= size()
                && (last < 0 || last - rounds() > plan.rounds().perPhase());
    }

    /**
     * Whether each claim has been found false, or, if reachable, true: at once where particular claims were asked for,
     * else after some more rounds, since there may be no end of states.
     */
    private boolean decided(int depth) {
        if (!setup.terminations().isEmpty()) {
            return false;
        }
        if (setup.origin().isPresent() && setup.claims().isEmpty()) {
            return findings.undefinedDepth() != Findings.NEVER;
        }
        boolean refuted = false;
        int last = 0;
        for (int i = 0; i < setup.claims().size(); i++) {
            last = Math.max(last, findings.depth(i));
            refuted |= setup.claims().get(i).kind() != Claim.Kind.REACHABLE;
        }
        return refuted && last != Findings.NEVER && (!options.claims().isEmpty() || depth - MORE_ROUNDS > last);
    }

    private Optional<String> expand(Visited.Frontier frontier, int depth, SearchThreads crew) {
        AtomicInteger next = new AtomicInteger();
        int hands = frontier.size() < 4 * PIECE ? 1 : options.threads();
        List<Callable<Optional<String>>> work = new ArrayList<>();
        for (int t = 0; t < hands; t++) {
            SearchContext<P> worker = t < workers.size() ? workers.get(t) : addWorker();
            work.add(() -> {
                try {
                    return work(worker, frontier, depth, next);
                } finally {
                    // if this thread has failed, the others need not go on
                    next.set(frontier.size());
                }
            });
        }
        return crew.all(work).stream().flatMap(Optional::stream).findFirst();
    }

    private Optional<String> work(SearchContext<P> worker, Visited.Frontier frontier, int depth, AtomicInteger next) {
        while (true) {
            int from = next.getAndAdd(PIECE);
            if (from >= frontier.size()) {
                return Optional.empty();
            }
            int end = Math.min(frontier.size(), from + PIECE);
            for (int i = from; i < end; i++) {
                worker.expand(frontier, i, depth, samples);
                followed.incrementAndGet();
            }
            worker.weigh();
            Optional<String> stop = exhausted();
            if (stop.isPresent() || effort() > affordable) {
                return stop;
            }
        }
    }

    private Optional<String> exhausted() {
        ExplorationOptions.Budget budget = options.budget();
        if (visited.size() > budget.states()) {
            return Optional.of("more than " + budget.states() + " states");
        }
        if (bytes() > budget.bytes()) {
            return Optional.of("more than " + budget.bytes() + " bytes of states");
        }
        return plan.deadline().passed();
    }

    /** The memory used by global states, local states and their caches. */
    private long bytes() {
        return visited.bytes()
                + (counted == null ? 0 : counted.bytes())
                + (met == null ? 0 : met.bytes())
                + plan.locals().bytes()
                + workers.stream().mapToLong(SearchContext::bytes).sum();
    }

    public Findings findings() {
        return findings;
    }

    /** Whether the search ended because of the bound on rounds. */
    public boolean bounded() {
        return bound >= 0;
    }

    /** The last round of which all runs were followed, if the search is {@linkplain #bounded bounded}. */
    public int bound() {
        return bound;
    }

    /** Why the search has chosen a bound before that of its plan, if it has. */
    public Optional<String> whyCut() {
        return Optional.ofNullable(whyCut);
    }

    /** The greatest depth at which a new state was found. */
    public int rounds() {
        return byRound.size() - 1;
    }

    SearchSpace<P> plan() {
        return plan;
    }

    SearchScale scale() {
        return scale;
    }

    /** Whether the trial of timestamps was sampled, and so has left out some states. */
    public boolean samples() {
        return samples;
    }

    /** The outcome transitions of the states that were followed. */
    long transitions() {
        return workers.stream().mapToLong(SearchContext::transitions).sum();
    }

    /** The number of states stored. */
    public long size() {
        return visited.size();
    }

    /** The states whose successors are not all known. */
    public long frontierLeft() {
        return visited.size() - followed.get();
    }

    public Counts tally() {
        long stored = whyCut == null ? visited.size() : storedWithin(bound);
        BigInteger states = BigInteger.valueOf(stored);
        long orbits = stored;
        if (met != null) {
            states = workers.stream().map(SearchContext::states).reduce(BigInteger.ZERO, BigInteger::add);
            orbits = workers.stream().mapToLong(SearchContext::orbits).sum();
        } else if (counted != null || plan.symmetric() || plan.permutesValues() || plan.permutesNames()) {
            Orbits<P> counting = new Orbits<>(plan);
            eachState(counting);
            orbits = counting.orbits();
            states = counting.states();
        }
        return new Counts(states, orbits, transitions(), stored, byRound, localStates());
    }

    /** The distinct local states of what was visited. */
    private int localStates() {
        if (options.fingerprints()) {
            return plan.locals().size();
        }
        BitSet used = new BitSet();
        int from = plan.layout().locals();
        ValueSymmetry<P> values = ValueSymmetry.of(plan, plan.layout().withoutInitials());
        eachState(state -> {
            for (int p = 0; p < setup.n(); p++) {
                used.set(state[from + p]);
                for (int k = 0; values != null && k < values.size(); k++) {
                    used.set(values.local(k, state[from + p]));
                }
            }
        });
        return used.cardinality();
    }

    /** Gives every state to the consumer, in an array that is reused; there are no fingerprints. */
    public void eachState(Consumer<int[]> consumer) {
        if (whyCut == null) {
            visited.each(consumer);
        } else {
            // the round after the bound may have been begun
            visited.eachUpToFrontier(consumer);
        }
    }
}
