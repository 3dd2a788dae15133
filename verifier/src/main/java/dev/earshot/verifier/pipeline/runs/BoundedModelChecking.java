package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.sampling.Shrinker;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.structure.MissingKeys;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.refute.Counterexamples;
import dev.earshot.verifier.refute.Runs;
import dev.earshot.verifier.validation.JavaValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;

/**
 * Asks the solver for runs, by the number of processes and then of rounds, and executes what is found.
 *
 * @param <P> the processes
 */
final class BoundedModelChecking<P extends RoundProcess<?, ?>> implements RunSearchEngine {
    /** Building a formula is counted as so many units for each round and pair of processes; the solver counts none. */
    private static final int GROUNDING = 2_000;

    private final Prover prover;
    private final RunSearchFindings findings;
    private final Protocol<P> protocol;
    private final Counterexamples.Loader<P> loader;
    private final RoundSystem system;
    private final Runs runs;
    private final Map<String, String> unscheduled = new HashMap<>();

    BoundedModelChecking(
            Prover prover,
            RunSearchFindings findings,
            Protocol<P> protocol,
            Counterexamples.Loader<P> loader,
            RoundSystem system) {
        this.prover = prover;
        this.findings = findings;
        this.protocol = protocol;
        this.loader = loader;
        this.system = system;
        this.runs = new Runs(system);
    }

    /** Why the run that the solver found for the claim cannot be executed, if that is for its coordinators. */
    Optional<String> unscheduled(String claim) {
        return Optional.ofNullable(unscheduled.get(claim));
    }

    @Override
    public Coverage search(RunSearchQuery query, BiConsumer<String, Trace> found) {
        Sweep sweep = new Sweep(query, found);
        switch (query.goal()) {
            case BREAK -> sweep.breaking();
            case THROW -> {
                sweep.solving("that throws", runs::undefined, 0, this::dying);
                sweep.solving("that throws before it hears", runs::undefinedBeforeHearing, 1, this::dying);
            }
            case REACH ->
                named(system.claims(), query.claims())
                        .forEach(claim -> sweep.solving(
                                "that reaches it",
                                rounds -> runs.breaking(claim, rounds),
                                0,
                                run -> executed(claim, run)));
            case START ->
                system.terminations().stream()
                        .filter(chain -> chain.name().equals(query.claim()))
                        .forEach(chain -> sweep.solving(
                                "to its start",
                                rounds -> runs.starting(chain, rounds),
                                0,
                                run -> starting(chain, run)));
            case ESCAPE ->
                named(system.assumptions(), query.claims())
                        .forEach(assumed -> sweep.solving(
                                "that breaks it",
                                rounds -> runs.unenforced(assumed, rounds),
                                1,
                                run -> UnenforcedAssumptionRuns.executed(
                                        loader.load(run.parameters()), run, assumed.name())));
            case STALL -> throw new IllegalArgumentException("bounded model checking has no goal " + query.goal());
        }
        return new Coverage(sweep.spent, sweep.cutAt, List.copyOf(sweep.limits));
    }

    private static List<GuidedClaim> named(List<GuidedClaim> all, Set<String> names) {
        return all.stream().filter(claim -> names.contains(claim.name())).toList();
    }

    /** Goes through the sizes of a query until each of its claims has a run. */
    private final class Sweep {
        private final RunSearchQuery query;
        private final BiConsumer<String, Trace> told;
        private final Set<String> open;
        private final List<String> limits = new ArrayList<>();
        private OptionalInt cutAt = OptionalInt.empty();
        private long spent;

        Sweep(RunSearchQuery query, BiConsumer<String, Trace> told) {
            this.query = query;
            this.told = told;
            this.open = new HashSet<>(query.claims());
        }

        /** The claims are asked for together, and share the budget. */
        void breaking() {
            sizes(
                    "that breaks a claim",
                    (n, rounds) -> findings.excludes(query.claims(), n, rounds)
                            ? 0
                            : searchBoth(named(system.claims(), open), n, rounds, this::found));
        }

        /**
         * Searches one run, with the whole budget.
         *
         * @param further how many rounds of a schedule come after those that the sequent counts
         */
        void solving(
                String what,
                IntFunction<Optional<Sequent>> sequents,
                int further,
                Function<Schedule, Optional<Trace>> execution) {
            sizes(what, (n, rounds) -> {
                Optional<Sequent> asked = sequents.apply(rounds);
                Optional<SearchResult> search = asked.map(sequent -> prover.refute(sequent, n));
                if (search.orElse(null) instanceof SearchResult.Found model) {
                    executed(asked.orElseThrow(), model, rounds + further, execution)
                            .ifPresent(run -> found(query.claim(), run));
                }
                return search.map(it -> effort(it, n, rounds)).orElse(0L);
            });
        }

        private void found(String claim, Trace run) {
            open.remove(claim);
            told.accept(claim, run);
        }

        private void sizes(String what, ToLongBiFunction<Integer, Integer> search) {
            RunSearchQuery.Bounds bounds = query.bounds();
            long before = spent;
            for (int n = bounds.fewest(); n <= bounds.most(); n++) {
                for (int rounds = bounds.shortest(); rounds <= bounds.longest() && !open.isEmpty(); rounds++) {
                    if (spent - before > query.budget().given(findings)) {
                        cutAt = OptionalInt.of(n);
                        limits.add("the solver's search for a run " + what + " reached its budget at n=" + n + " and "
                                + rounds + (rounds == 1 ? " round" : " rounds"));
                        return;
                    }
                    spent += search.applyAsLong(n, rounds);
                }
            }
        }
    }

    private static long effort(SearchResult search, int n, int rounds) {
        return search.effort() + (long) GROUNDING * n * n * rounds;
    }

    /** The claims about states and those about steps need a formula each. */
    private long searchBoth(List<GuidedClaim> claims, int n, int rounds, BiConsumer<String, Trace> told) {
        long effort = 0;
        for (boolean steps : new boolean[] {false, true}) {
            List<GuidedClaim> some = claims.stream()
                    .filter(claim -> (claim.kind() == GuidedClaim.Kind.STEP) == steps)
                    .toList();
            effort += some.isEmpty() ? 0 : searchAny(some, n, rounds, told);
        }
        return effort;
    }

    /** Searches a run of this size that breaks any of the claims, and if there is one, one for each of them. */
    private long searchAny(List<GuidedClaim> claims, int n, int rounds, BiConsumer<String, Trace> told) {
        Optional<Sequent> any = runs.breaking(claims, rounds);
        if (any.isEmpty()) {
            return 0;
        }
        SearchResult search = prover.refute(any.get(), n);
        long effort = effort(search, n, rounds);
        if (search instanceof SearchResult.Found found && claims.size() == 1) {
            GuidedClaim claim = claims.get(0);
            Optional<Trace> run = executed(any.get(), found, rounds, schedule -> executed(claim, schedule));
            if (run.isEmpty() && system.rounds().stream().anyMatch(RoundRelation::chooses)) {
                SearchResult again = prover.refute(runs.choosingAsCode(any.get(), rounds), n);
                effort += effort(again, n, rounds);
                if (again instanceof SearchResult.Found exact) {
                    run = executed(any.get(), exact, rounds, schedule -> executed(claim, schedule));
                }
            }
            run.ifPresent(trace -> told.accept(claim.name(), trace));
        } else if (search instanceof SearchResult.Found) {
            for (GuidedClaim claim : claims) {
                effort += searchAny(List.of(claim), n, rounds, told);
            }
        }
        return effort;
    }

    private Optional<Trace> starting(GoodRoundChain chain, Schedule schedule) {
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

    /**
     * The run that the solver found, as the real code does it; empty if the code does something else, or if it needs an
     * input or a parameter that cannot exist, such as an int beyond the largest.
     */
    private Optional<Trace> executed(
            Sequent sequent, SearchResult.Found found, int rounds, Function<Schedule, Optional<Trace>> execution) {
        Schedule schedule;
        try {
            schedule = runs.schedule(protocol.type(), found.structure(), rounds);
        } catch (JavaValues.Rejected | ArithmeticException e) {
            return Optional.empty();
        }
        try {
            return defined(() -> isAllowed(schedule) ? execution.apply(schedule) : Optional.empty());
        } catch (NotReproduced e) {
            Optional<String> why = runs.unscheduled(found.structure());
            if (why.isEmpty() && MissingKeys.of(sequent, found.structure()).isEmpty()) {
                throw e;
            }
            why.ifPresent(it -> unscheduled.putIfAbsent(e.claim, it));
            return Optional.empty();
        }
    }

    /** Whether the code of the constraints and the given conditions accepts the start, as their formulas did. */
    private boolean isAllowed(Schedule schedule) {
        Protocol<P> instance = loader.load(schedule.parameters());
        return instance.brokenConstraint(schedule.n(), schedule.coordination()).isEmpty()
                && schedule.brokenAssumption(instance, List.of()).isEmpty();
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
    private Optional<Trace> executed(GuidedClaim claim, Schedule schedule) {
        Protocol<P> instance = loader.load(schedule.parameters());
        if (claim.kind() == GuidedClaim.Kind.REACHABLE) {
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

    private Optional<Trace> missed(GuidedClaim claim, Schedule schedule) {
        if (system.rounds().stream().anyMatch(RoundRelation::chooses)) {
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
