package dev.earshot.verifier;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.sampling.Shrinker;
import dev.earshot.verifier.counterexample.Counterexamples;
import dev.earshot.verifier.counterexample.Runs;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.session.SmallestGroups;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.SearchResult;
import dev.earshot.verifier.transition.GoodRounds;
import dev.earshot.verifier.transition.StatedClaim;
import dev.earshot.verifier.transition.TransitionSystem;
import dev.earshot.verifier.validation.JavaValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Searches runs from the initial states, by the number of processes and then of rounds, and executes what is found.
 *
 * @param <P> the processes
 */
final class Executions<P extends RoundProcess<?, ?>> {
    /** Where larger groups are the smallest that the constraints allow, their runs are not searched. */
    private static final int LARGEST_LEAST = 10;
    /** A first search for runs gets this fraction of the budget. */
    private static final int GLANCE = 20;

    /** Once a claim is broken, searches get this fraction of their budget. */
    private static final int AFTER_FIRST = 8;
    /** Building a formula is counted as so many units for each round and pair of processes; the solver counts none. */
    private static final int GROUNDING = 2_000;

    private final Prover prover;
    private final Options options;
    private final SmallestGroups groups;
    private final Protocol<P> protocol;
    private final Counterexamples.Loader<P> loader;
    private final TransitionSystem system;
    private final Runs runs;
    private final List<String> cuts = new ArrayList<>();
    private final Map<String, String> unscheduled = new HashMap<>();
    private boolean hasBroken;
    /** The effort that has gone into searches for smaller runs. */
    private long shortening;

    Executions(
            Prover prover,
            Options options,
            SmallestGroups groups,
            Protocol<P> protocol,
            Counterexamples.Loader<P> loader,
            TransitionSystem system) {
        this.prover = prover;
        this.options = options;
        this.groups = groups;
        this.protocol = protocol;
        this.loader = loader;
        this.system = system;
        this.runs = new Runs(system);
    }

    /** For each search that its budget has ended, a sentence that says where. */
    List<String> cuts() {
        return List.copyOf(cuts);
    }

    /** Why the run that the solver found for the claim cannot be executed, if that is for its coordinators. */
    Optional<String> unscheduled(String claim) {
        return Optional.ofNullable(unscheduled.get(claim));
    }

    /** Notes that a search has broken a claim, so that later searches are brief. */
    void noteBroken() {
        hasBroken = true;
    }

    private long left(long budget) {
        return hasBroken ? budget / AFTER_FIRST : budget;
    }

    private void cut(String what, int n, int rounds) {
        cuts.add("the solver's search for a run " + what + " reached its budget at n=" + n + " and " + rounds
                + (rounds == 1 ? " round" : " rounds"));
    }

    /** A smallest run that reaches what is claimed to be reachable. */
    Optional<Trace> reaching(StatedClaim claim) {
        return new Hunt(rounds -> runs.breaking(claim, rounds), schedule -> executed(claim, schedule))
                .from(1, "that reaches \"" + claim.name() + '"');
    }

    /** Whether all runs of this many processes and rounds are known, and break none of the claims. */
    interface Known {
        /** Whether they are. */
        boolean covers(int n, int rounds);
    }

    /**
     * Searches a smallest run that breaks each claim. The claims are asked for together, and share one budget.
     *
     * @param smallest the number of processes to begin with
     * @param known runs that need not be searched
     * @param told is given the name of each claim that is broken, with the run, as soon as it is found
     */
    void breaking(List<StatedClaim> claims, int smallest, Known known, BiConsumer<String, Trace> told) {
        breaking(claims, smallest, largest(), options.runningTogether(), known, told, true);
    }

    /** The same in one group, and with a small budget: it finds short runs. */
    void glance(List<StatedClaim> claims, int n, Known known, BiConsumer<String, Trace> told) {
        breaking(claims, n, n, options.runningTogether() / GLANCE, known, told, false);
    }

    private void breaking(
            List<StatedClaim> claims,
            int smallest,
            int last,
            long budget,
            Known known,
            BiConsumer<String, Trace> told,
            boolean isLast) {
        Set<String> broken = new HashSet<>();
        BiConsumer<String, Trace> found = (claim, trace) -> {
            broken.add(claim);
            told.accept(claim, trace);
        };
        long effort = 0;
        for (int n = Math.max(smallest, groups.least()); n <= Math.min(last, largest()); n++) {
            for (int rounds = 0; rounds <= longest() && broken.size() < claims.size(); rounds++) {
                if (effort > left(budget)) {
                    if (isLast && broken.isEmpty()) {
                        cut("that breaks a claim", n, rounds);
                    }
                    return;
                }
                if (!known.covers(n, rounds)) {
                    List<StatedClaim> open = claims.stream()
                            .filter(claim -> !broken.contains(claim.name()))
                            .toList();
                    effort += searchBoth(open, n, rounds, found);
                }
            }
        }
    }

    /** Searches runs of the size and length of this one that break other claims. */
    void beside(Schedule run, List<StatedClaim> claims, BiConsumer<String, Trace> told) {
        if (run.n() <= largest() && run.rounds().size() <= longest()) {
            shortening += searchBoth(claims, run.n(), run.rounds().size(), told);
        }
    }

    /**
     * Searches runs of the size of this one that last until the end of the next phase, and break other claims. The
     * parameters are free: sampling prefers their extremes, and a fault may need a value between them.
     */
    void beyond(Schedule run, List<StatedClaim> claims, BiConsumer<String, Trace> told) {
        int phase = system.rounds().size();
        int rounds = Math.min(longest(), ((run.rounds().size() + phase - 1) / phase + 1) * phase);
        if (run.n() <= largest()) {
            searchBoth(claims, run.n(), rounds, told);
        }
    }

    /**
     * A run that breaks the claim in fewer rounds than this one, and then among fewer processes, as far as there is one.
     * All such searches share one budget.
     *
     * @param smallest the fewest processes that may break the claim
     * @param known runs that need not be searched
     */
    Trace smallest(StatedClaim claim, Trace run, int smallest, Known known) {
        int n = run.schedule().n();
        Trace shortest =
                first(claim, n, n, run.schedule().rounds().size() - 1, known).orElse(run);
        Schedule found = shortest.schedule();
        return first(
                        claim,
                        Math.max(smallest, groups.least()),
                        found.n() - 1,
                        found.rounds().size(),
                        known)
                .orElse(shortest);
    }

    private Optional<Trace> first(StatedClaim claim, int from, int to, int length, Known known) {
        List<Trace> found = new ArrayList<>();
        for (int n = from; n <= Math.min(to, largest()); n++) {
            for (int rounds = 0; rounds <= Math.min(length, longest()) && found.isEmpty(); rounds++) {
                if (shortening < options.runningTogether() && !known.covers(n, rounds)) {
                    shortening += search(List.of(claim), n, rounds, (name, trace) -> found.add(trace));
                }
            }
        }
        return found.stream().findFirst();
    }

    private static long effort(SearchResult search, int n, int rounds) {
        return search.effort() + (long) GROUNDING * n * n * rounds;
    }

    /** The claims about states and those about steps need a formula each. */
    private long searchBoth(List<StatedClaim> claims, int n, int rounds, BiConsumer<String, Trace> told) {
        long effort = 0;
        for (boolean steps : new boolean[] {false, true}) {
            List<StatedClaim> some = claims.stream()
                    .filter(claim -> (claim.kind() == StatedClaim.Kind.STEP) == steps)
                    .toList();
            effort += some.isEmpty() ? 0 : search(some, n, rounds, told);
        }
        return effort;
    }

    /** Searches a run of this size that breaks any of the claims, and if there is one, one for each of them. */
    private long search(List<StatedClaim> claims, int n, int rounds, BiConsumer<String, Trace> told) {
        Optional<Sequent> any = runs.breaking(claims, rounds);
        if (any.isEmpty()) {
            return 0;
        }
        SearchResult search = prover.refute(any.get(), n);
        long effort = effort(search, n, rounds);
        if (search instanceof SearchResult.Found found && claims.size() == 1) {
            StatedClaim claim = claims.get(0);
            Optional<Trace> run = executed(found, rounds, schedule -> executed(claim, schedule));
            if (run.isEmpty() && system.rounds().stream().anyMatch(Counterexamples::chooses)) {
                SearchResult again = prover.refute(runs.choosingAsCode(any.get(), rounds), n);
                effort += effort(again, n, rounds);
                if (again instanceof SearchResult.Found exact) {
                    run = executed(exact, rounds, schedule -> executed(claim, schedule));
                }
            }
            run.ifPresent(trace -> told.accept(claim.name(), trace));
        } else if (search instanceof SearchResult.Found) {
            for (StatedClaim claim : claims) {
                effort += search(List.of(claim), n, rounds, told);
            }
        }
        return effort;
    }

    /**
     * A smallest run in whose last round an operation is not defined.
     *
     * @param smallest the number of processes to begin with
     */
    Optional<Trace> findUndefined(int smallest) {
        return new Hunt(runs::undefined, this::dying)
                .from(smallest, "that throws")
                .or(() -> new Hunt(runs::undefinedBeforeHearing, 1, this::dying)
                        .from(smallest, "that throws before it hears"));
    }

    /** A smallest run after which the state is one from which the good rounds start. */
    Optional<Trace> findStart(GoodRounds chain) {
        return new Hunt(rounds -> runs.starting(chain, rounds), schedule -> starting(chain, schedule))
                .from(1, "to the start of \"" + chain.name() + '"');
    }

    /** A smallest run that satisfies the enforced condition and violates the assumption. */
    Optional<Trace> findUnenforced(StatedClaim assumption) {
        return new Hunt(
                        rounds -> runs.unenforced(assumption, rounds),
                        1,
                        schedule ->
                                Unenforced.executed(loader.load(schedule.parameters()), schedule, assumption.name()))
                .from(1, "that breaks \"" + assumption.name() + '"');
    }

    private Optional<Trace> starting(GoodRounds chain, Schedule schedule) {
        Protocol<P> instance = loader.load(schedule.parameters());
        var run = schedule.start(instance);
        schedule.rounds().forEach(run::step);
        ClaimWatch<P> watch = new ClaimWatch<>(instance);
        return instance.spec().terminations().stream()
                .filter(phases -> phases.name().equals(chain.name()))
                .flatMap(phases -> phases.start().stream())
                .filter(start -> watch.check(start, run).isEmpty())
                .findFirst()
                .map(start -> Trace.execute(instance, schedule, ""));
    }

    private int longest() {
        return options.phases() * system.rounds().size();
    }

    private int largest() {
        return Math.max(options.largestRun(), Math.min(groups.least(), LARGEST_LEAST));
    }

    /**
     * The run that the solver found, as the real code does it; empty if the code does something else, or if it needs an
     * input or a parameter that cannot exist, such as an int beyond the largest.
     */
    private Optional<Trace> executed(
            SearchResult.Found found, int rounds, Function<Schedule, Optional<Trace>> execution) {
        Schedule schedule;
        try {
            schedule = runs.schedule(protocol.type(), found.structure(), rounds);
        } catch (JavaValues.Rejected | ArithmeticException e) {
            return Optional.empty();
        }
        try {
            return defined(() -> isAllowed(schedule) ? execution.apply(schedule) : Optional.empty());
        } catch (NotReproduced e) {
            unscheduled.putIfAbsent(e.claim, runs.unscheduled(found.structure()).orElseThrow(() -> e));
            return Optional.empty();
        }
    }

    /** Whether the code of the constraints and the given conditions accepts the start, as their formulas did. */
    private boolean isAllowed(Schedule schedule) {
        Protocol<P> instance = loader.load(schedule.parameters());
        return instance.brokenConstraint(schedule.n(), schedule.coordination()).isEmpty()
                && schedule.brokenAssumption(instance, List.of()).isEmpty();
    }

    /** The search for one run. */
    private final class Hunt {
        private final IntFunction<Optional<Sequent>> sequents;
        private final Function<Schedule, Optional<Trace>> execution;
        /** How many rounds of a schedule come after those that the sequent counts. */
        private final int further;

        private long effort;

        Hunt(IntFunction<Optional<Sequent>> sequents, Function<Schedule, Optional<Trace>> execution) {
            this(sequents, 0, execution);
        }

        Hunt(IntFunction<Optional<Sequent>> sequents, int further, Function<Schedule, Optional<Trace>> execution) {
            this.sequents = sequents;
            this.further = further;
            this.execution = execution;
        }

        Optional<Trace> from(int smallest, String what) {
            for (int n = Math.max(smallest, groups.least()); n <= largest(); n++) {
                for (int rounds = 0; rounds <= longest(); rounds++) {
                    if (effort > left(options.runningInAll())) {
                        cut(what, n, rounds);
                        return Optional.empty();
                    }
                    Optional<Trace> found = among(n, rounds);
                    if (found.isPresent()) {
                        return found;
                    }
                }
            }
            return Optional.empty();
        }

        private Optional<Trace> among(int n, int rounds) {
            Optional<Sequent> sequent = sequents.apply(rounds);
            if (sequent.isEmpty()) {
                return Optional.empty();
            }
            SearchResult search = prover.refute(sequent.get(), n);
            effort += effort(search, n, rounds);
            return search instanceof SearchResult.Found found
                    ? executed(found, rounds + further, execution)
                    : Optional.empty();
        }
    }

    /**
     * What came of an execution; nothing if the code of a claim throws on the way, which has an obligation of its own.
     */
    private static Optional<Trace> defined(Supplier<Optional<Trace>> execution) {
        try {
            return execution.get();
        } catch (ProtocolException e) {
            return Optional.empty();
        }
    }

    /** The run in whose last round the real code throws; empty if it does not. */
    private Optional<Trace> dying(Schedule schedule) {
        Protocol<P> instance = loader.load(schedule.parameters());
        Trace trace = Trace.execute(instance, schedule, Violation.DEFINEDNESS);
        return trace.violation().isPresent()
                ? Optional.of(Shrinker.of(instance).shrink(trace.schedule(), Violation.DEFINEDNESS))
                : Optional.empty();
    }

    /** The run as the real code does it; empty if it needs a choice that the code does not make. */
    private Optional<Trace> executed(StatedClaim claim, Schedule schedule) {
        Protocol<P> instance = loader.load(schedule.parameters());
        if (claim.kind() == StatedClaim.Kind.REACHABLE) {
            return reaches(instance, claim.name(), schedule)
                    ? Optional.of(Trace.execute(instance, schedule, ""))
                    : missed(claim, schedule);
        }
        Trace trace = Trace.execute(instance, schedule, claim.name());
        boolean broken =
                trace.violation().map(it -> it.claim().equals(claim.name())).orElse(false);
        return broken
                ? Optional.of(Shrinker.of(instance).shrink(trace.schedule(), claim.name()))
                : missed(claim, schedule);
    }

    private boolean reaches(Protocol<P> instance, String name, Schedule schedule) {
        var run = schedule.start(instance);
        schedule.rounds().forEach(run::step);
        ClaimWatch<P> watch = new ClaimWatch<>(instance);
        for (Claim<P> claim : instance.spec().claims()) {
            if (claim.name().equals(name)) {
                return watch.check(claim, run).isEmpty();
            }
        }
        throw new AssertionError("no claim \"" + name + "\" in " + instance.name());
    }

    private Optional<Trace> missed(StatedClaim claim, Schedule schedule) {
        if (system.rounds().stream().anyMatch(Counterexamples::chooses)) {
            return Optional.empty();
        }
        throw new NotReproduced(
                claim.name(),
                "the run found for \"" + claim.name() + "\" of " + protocol.name()
                        + " does not reproduce when the code is executed\n" + schedule);
    }

    private static final class NotReproduced extends AssertionError {
        private static final long serialVersionUID = 1L;

        private final String claim;

        NotReproduced(String claim, String message) {
            super(message);
            this.claim = claim;
        }
    }
}
