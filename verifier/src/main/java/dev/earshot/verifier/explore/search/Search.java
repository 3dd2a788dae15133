package dev.earshot.verifier.explore.search;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.answer.Counts;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.hearing.DoneProducts;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.SenderOrder;
import dev.earshot.verifier.explore.state.Visited;
import dev.earshot.verifier.explore.symmetry.InitialStates;
import dev.earshot.verifier.explore.symmetry.Orbits;
import dev.earshot.verifier.explore.symmetry.ValueSymmetry;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * A breadth-first search, round by round, with a fixed state representation.
 *
 * @param <P> the process
 */
public final class Search<P extends RoundProcess<?, ?>> {
    /** A frontier is shared among threads in pieces of this size. */
    private static final int PIECE = 64;
    /** So many rounds are searched after all claims are decided, for code that throws and for the counts. */
    private static final int MORE_ROUNDS = 30;

    private final SearchSpace<P> plan;
    private final Setup<P> setup;
    private final ExplorationOptions options;
    private final Findings findings;
    private final Visited visited;
    private final Visited counted;
    private final Visited met;
    private final DoneProducts done;
    private final List<SearchContext<P>> workers = new ArrayList<>();
    private final List<Long> byRound = new ArrayList<>();
    private boolean bounded;
    /** The classes of initial states are known to be fine enough for so many rounds. */
    private int stableRounds;
    /** States whose successors are all known. */
    private final AtomicLong followed = new AtomicLong();

    Search(SearchSpace<P> plan) {
        this.plan = plan;
        this.setup = plan.setup();
        this.options = setup.options();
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
            if (plan.order() == SenderOrder.ANY) {
                refuseRefuted();
            }
            if (frontier.size() == 0) {
                return Optional.empty();
            }
            byRound.add((long) frontier.size());
            if (depth - 1 == plan.rounds().bound()) {
                bounded = true;
                return Optional.empty();
            }
            options.progress().accept(new ExplorationOptions.Progress(depth - 1, visited.size(), frontier.size()));
            Optional<String> stopped;
            try {
                stopped = expand(frontier, depth, crew);
            } catch (ProtocolException e) {
                // a claim may have been given an initial state of another run
                requireStableClasses();
                throw e;
            }
            requireStableClasses();
            stableRounds = depth;
            if (stopped.isPresent()) {
                return stopped;
            }
            if (decided(depth)) {
                return Optional.of("every claim asked for is decided");
            }
        }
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
     * Senders in any order show that a claim holds of runs, not that it is false.
     *
     * @throws Refinement if a claim was found false
     */
    void refuseRefuted() {
        for (int i = 0; i < setup.claims().size(); i++) {
            Claim<P> claim = setup.claims().get(i);
            if (claim.kind() != Claim.Kind.REACHABLE && findings.depth(i) != Findings.NEVER) {
                throw RunsOfAnyOrder.falseInSomeOrder(claim.name());
            }
        }
        if (findings.undefinedDepth() != Findings.NEVER) {
            throw RunsOfAnyOrder.falseInSomeOrder(Violation.DEFINEDNESS);
        }
    }

    /** Thrown when initial states that were one class must be told apart, for the local states found since. */
    static final class Refine extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Refine() {
            super(null, null, false, false);
        }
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
            work.add(() -> work(worker, frontier, depth, next));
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
                worker.expand(frontier, i, depth);
                followed.incrementAndGet();
            }
            worker.weigh();
            Optional<String> stop = exhausted();
            if (stop.isPresent()) {
                next.set(frontier.size());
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
        return bounded;
    }

    /** The greatest depth at which a new state was found. */
    public int rounds() {
        return byRound.size() - 1;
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
        BigInteger states = BigInteger.valueOf(visited.size());
        long orbits = visited.size();
        if (met != null) {
            states = workers.stream().map(SearchContext::states).reduce(BigInteger.ZERO, BigInteger::add);
            orbits = workers.stream().mapToLong(SearchContext::orbits).sum();
        } else if (counted != null || plan.symmetric() || plan.permutesValues()) {
            Orbits<P> counting = new Orbits<>(plan);
            visited.each(counting);
            orbits = counting.orbits();
            states = counting.states();
        }
        return new Counts(
                states,
                orbits,
                workers.stream().mapToLong(SearchContext::transitions).sum(),
                visited.size(),
                byRound,
                localStates());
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
        visited.each(consumer);
    }
}
