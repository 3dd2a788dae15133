package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.answer.FairCycle;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.answer.StateGraph;
import dev.earshot.verifier.explore.claims.ClockTrial;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.claims.ToldClaims;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.independence.ConditionFacts;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Fairness;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.BeyondLimits;
import dev.earshot.verifier.explore.state.Kept;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.Packing;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.step.GlobalView;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.ClaimedClasses;
import dev.earshot.verifier.explore.symmetry.InitialStates;
import dev.earshot.verifier.explore.symmetry.PhaseClocks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * Repeats the search with ever finer states, until the states hold everything that runs depend on.
 *
 * @param <P> the process
 */
public final class Searches<P extends RoundProcess<?, ?>> {
    private final Setup<P> setup;
    private final CodeFacts code;
    private final ConditionFacts conditions;
    private final SearchScale scale;
    private Abstractions<P> abstractions;
    private final Refiner refiner;

    private LocalStates known = new LocalStates(null);
    private boolean classes;
    private int bits = Packing.LEAST_BITS;
    private Deadline deadline;
    private TimestampAbstraction clocks;
    private int failedClocks;
    /** The fields whose ballots the search of all runs reduces to their order; else null. */
    private TimestampAbstraction ballots;
    /** What states kept when the clocks last passed their trial; a search that starts again need not repeat it. */
    private Kept triedWith;

    /**
     * A search that kept enough.
     *
     * @param findings what was found of the claims in runs
     * @param stopped why it did not end, if so
     * @param goodPhases what was found of termination; empty if the search did not end
     */
    public record Done<P extends RoundProcess<?, ?>>(
            SearchSpace<P> plan,
            Search<P> search,
            Findings findings,
            Optional<String> stopped,
            List<GoodPhaseSearch.Found<P>> goodPhases) {
        /** Stopped for this reason, with the search that had started. */
        private static <P extends RoundProcess<?, ?>> Done<P> stopped(
                SearchSpace<P> plan, Search<P> search, String why) {
            Findings findings =
                    plan.overApproximates() ? new Findings(plan.setup().claims().size()) : search.findings();
            return new Done<>(plan, search, findings, Optional.of(why), List.of());
        }
    }

    public Searches(Setup<P> setup) {
        this(setup, SearchScale.USUAL);
    }

    public Searches(Setup<P> setup, SearchScale scale) {
        this(setup, facts(setup), true, scale);
    }

    /** The facts of the code of a setup whose conditions are all of the specification. */
    public static CodeFacts facts(Setup<?> setup) {
        CodeFacts seen = CodeFacts.of(setup.protocol(), setup.conditions(), setup.domain());
        try {
            return setup.options().reductions() == ExplorationOptions.Reductions.NONE
                    ? seen
                    : seen.vouchedFor(
                            setup.protocol(),
                            setup.n(),
                            setup.conditions(),
                            setup.domain(),
                            new Deadline(setup.options())::check);
        } catch (Deadline.Passed e) {
            return seen;
        }
    }

    /**
     * Searches with these facts of the code.
     *
     * @param seesPhases whether all that depends on phases is among the claims and assumptions of the setup
     */
    public Searches(Setup<P> setup, CodeFacts code, boolean seesPhases) {
        this(setup, code, seesPhases, SearchScale.USUAL);
    }

    private Searches(Setup<P> setup, CodeFacts code, boolean seesPhases, SearchScale scale) {
        boolean forgets = setup.options().reductions() != ExplorationOptions.Reductions.NONE;
        this.setup = setup;
        this.code = forgets ? code : code.withoutTheRest();
        this.conditions = new ConditionFacts(setup.protocol(), setup.domain());
        this.scale = scale;

        this.deadline = new Deadline(setup.options());
        this.refiner = new Refiner(setup, this.code, seesPhases && forgets, deadline);
        this.abstractions = new Abstractions<>(setup, this.code, conditions, refiner, scale);
        this.classes = forgets && setup.origin().isEmpty() && !new ToldClaims<>(setup, conditions).readInitialState();
    }

    /** What is explored, with the real classes; a search may have run on copies of them. */
    public Setup<P> setup() {
        return setup;
    }

    public Done<P> run() {
        ballots = wantsAllRounds() ? refiner.useBallots().orElse(null) : null;
        Kept kept = refiner.firstOfRuns(Kept.nothing(setup.speaksOfInitialState()));
        while (true) {
            try {
                Done<P> done = searched(kept);
                if (!abstractions.retracts(done)) {
                    return done;
                }
            } catch (RuntimeException | LinkageError e) {
                // whatever follows a stale read, which the author's code may have caught, means nothing
                kept = abstractions.correctsStale() ? kept : refined(kept, e);
            }
        }
    }

    /** Whether all rounds are asked for, with all reductions and a budget in which they could end. */
    private boolean wantsAllRounds() {
        ExplorationOptions options = setup.options();
        return options.renames()
                && options.rounds().isEmpty()
                && setup.origin().isEmpty()
                && code.doubt().isEmpty()
                && options.budget().states() > scale.abstracted();
    }

    /** What the next search keeps after this has ended one; throws it again if no search can do better. */
    private Kept refined(Kept kept, Throwable end) {
        if (end instanceof Refinement need) {
            return abstractions.givesUpNames(need)
                    ? kept
                    : need.what() == Refinement.What.BALLOTS ? withoutBallots(need) : and(kept, need);
        }
        if (end instanceof ProtocolException && ballots != null) {
            // the state may be of no run
            return withoutBallots(
                    new Refinement(Refinement.What.BALLOTS, "with their order alone, a claim or an assumption fails"));
        }
        if (end instanceof Refinement.Bits) {
            bits *= 2;
        } else if (end instanceof PhaseClocks.NotAClock) {
            failedClocks++;
        } else if (end instanceof GlobalView.Unanswered) {
            classes = false;
        } else if (end instanceof Search.Outgrown) {
            // to run out of bits late would repeat a long search
            bits = Math.max(bits, Short.SIZE);
        } else if (!(end instanceof Search.Refine || abstractions.retractsFailure())) {
            if (end instanceof LinkageError error) {
                throw error;
            }
            throw (RuntimeException) end;
        }
        return kept;
    }

    /** Starts afresh, since all that was kept so far rests on the analysis of ballots. */
    private Kept withoutBallots(Refinement why) {
        ballots = null;
        refiner.dropBallots();
        known = new LocalStates(null);
        abstractions = new Abstractions<>(setup, code, conditions, refiner, scale);
        return refiner.firstOfRuns(Kept.nothing(setup.speaksOfInitialState())).and(why);
    }

    private Done<P> searched(Kept kept) {
        SearchSpace<P> plan = numbered(kept);
        Search<P> search = null;
        try {
            plan = classified(abstractions.applied(clocked(plan).withBallots(ballots)));
            refiner.requireInTime();
            search = new Search<>(plan, scale, abstractions::isOutgrown);
            Optional<String> stopped = search.run();
            if (plan.overApproximates()) {
                search.refuseRefuted();
            }
            if (stopped.isPresent()) {
                return Done.stopped(plan, search, stopped.get());
            }
            List<GoodPhaseSearch.Found<P>> goodPhases = follow(plan, search);
            return plan.overApproximates()
                    ? new RunsOfAnyOrder<>(plan, search, goodPhases).done()
                    : new Done<>(plan, search, search.findings(), stopped, goodPhases);
        } catch (BeyondLimits | Deadline.Passed e) {
            // perhaps before there was anything to search
            return Done.stopped(plan, search == null ? new Search<>(plan, scale) : search, e.getMessage());
        } catch (OutOfMemoryError e) {
            // drop the search, to free memory for the report
            return Done.stopped(plan, new Search<>(plan, scale), outOfMemory());
        } catch (Search.Refine | Refinement.Bits e) {
            if (plan.trace() == null) {
                known = plan.locals();
            } else {
                abstractions.remember(plan.locals());
            }
            throw e;
        }
    }

    public static String outOfMemory() {
        return "more than the " + Runtime.getRuntime().maxMemory() + " bytes of memory that Java may use";
    }

    /** What is found of termination from the states of a search. */
    static <P extends RoundProcess<?, ?>> List<GoodPhaseSearch.Found<P>> follow(SearchSpace<P> plan, Search<P> search) {
        boolean follows = !plan.setup().terminations().isEmpty()
                && !plan.setup().options().fingerprints();
        return follows ? new GoodPhaseSearch<>(plan).run(search) : List.of();
    }

    /** A fresh plan that keeps this, as the last search had it but with all of the initial states, to look at runs. */
    public SearchSpace<P> plan(Kept kept) {
        SearchSpace<P> plan = numbered(kept).withValuesApart();
        return clocks == null || !canHaveClocks(plan) ? plan : plan.withClocks(clocks);
    }

    /** Restarts the deadline, so that later searches get the full budget again. */
    public void startAgain() {
        deadline = deadline.forShortest();
    }

    private SearchSpace<P> numbered(Kept kept) {
        return SearchSpace.of(setup, kept, code, conditions, bound(kept), new LocalStates(known), bits, deadline);
    }

    /** What an induction found, and its bound on rounds unless it covers all. */
    public record Inducted(Induction result, OptionalInt bound) {}

    /** Looks at every state over small domains. */
    public Inducted induction() {
        Kept kept = refiner.first(Kept.nothing(setup.speaksOfInitialState()));
        while (true) {
            SearchSpace<P> plan = numbered(kept);
            try {
                InductionSearch<P> search = new InductionSearch<>(
                        plan.plain(), canHaveClocks(plan) && clockFields().isPlain() ? clockFields() : null);
                return new Inducted(
                        search.run(), search.isBounded() ? setup.options().rounds() : OptionalInt.empty());
            } catch (PhaseClocks.NotAClock e) {
                failedClocks++;
            } catch (Refinement need) {
                kept = and(kept, need);
            }
            if (kept.several().isPresent()) {
                throw new ProtocolException(
                        setup.protocol().name()
                                + " asks for several coordinators at one time, and invariants are checked from every state for one only; let the coordinators take turns with --turns, or verify it");
            }
        }
    }

    /** What is kept when this was asked for, too. */
    public Kept and(Kept kept, Refinement need) {
        return refiner.and(kept, need);
    }

    /** Looks for runs that never reach the goal of good phases; processes are told apart. */
    public FairCycle cycle(GoodPhases<P> phases, Fairness<P> fairness) {
        return walkedTowards(
                phases,
                plan -> plan.doubt().isPresent()
                        ? new FairCycle.Undecided(
                                SearchSpace.DOUBTED + plan.doubt().orElseThrow(), List.of())
                        : plan.rounds().bound() >= 0
                                ? new FairCycle.Undecided(
                                        "no state comes back, since states keep the number of the round: "
                                                + plan.kept().why().get(Refinement.What.ROUND_NUMBER),
                                        List.of())
                                : new CycleSearch<>(plan, phases, fairness).run(),
                why -> new FairCycle.Undecided(why, List.of()));
    }

    /** These searches, for walks that give a result even if their budget ends them. Those need no bound on rounds. */
    Searches<P> toleratingCounters() {
        refiner.tolerateCounters();
        return this;
    }

    /** What a walk gives that tells processes apart, and evaluates the goal of good phases after every round. */
    <T> T walkedTowards(GoodPhases<P> phases, Function<SearchSpace<P>, T> walk, Function<String, T> stopped) {
        refiner.watch(
                setup.protocol(), phases.links().get(phases.links().size() - 1).claim());
        Kept kept = Kept.nothing(false)
                .and(new Refinement(Refinement.What.NO_SYMMETRY, "a cycle is looked for among states as they are"));
        return walked(kept, walk, stopped);
    }

    /**
     * The states that runs reach, and their transitions; empty if there are more states than this, or it takes too
     * long.
     */
    public Optional<StateGraph> graph(int most) {
        return walked(
                Kept.nothing(false), plan -> new GraphSearch<>(plan.inOrder(), most).run(), why -> Optional.empty());
    }

    /**
     * What walks give that have kept enough, with values as they are.
     *
     * @param stopped what it is if that could not be found out, for this reason
     */
    private <T> T walked(Kept first, Function<SearchSpace<P>, T> walk, Function<String, T> stopped) {
        Kept kept = refiner.firstOfRuns(first);
        while (true) {
            SearchSpace<P> plan = numbered(kept);
            try {
                plan = clocked(plan).withValuesApart();
                refiner.requireInTime();
                return walk.apply(plan);
            } catch (BeyondLimits | Deadline.Passed e) {
                return stopped.apply(e.getMessage());
            } catch (OutOfMemoryError e) {
                return stopped.apply(outOfMemory());
            } catch (PhaseClocks.NotAClock e) {
                known = plan.locals();
                failedClocks++;
            } catch (Refinement need) {
                kept = and(kept, need);
            }
        }
    }

    /** Whether the numbers of rounds matter, no bound was asked for, and some fields can be clocks. */
    private boolean canHaveClocks(SearchSpace<P> plan) {
        // an origin may hold numbers that no phase has given it
        return setup.origin().isEmpty()
                && setup.options().rounds().isEmpty()
                && failedClocks == 0
                && refiner.allowsClocks(plan.kept());
    }

    private TimestampAbstraction clockFields() {
        return refiner.phases().clocks();
    }

    private SearchSpace<P> clocked(SearchSpace<P> plan) {
        clocks = null;
        if (!canHaveClocks(plan)) {
            return plan;
        }
        TimestampAbstraction fields = clockFields();
        if ((triedWith == null || !plan.kept().holdsTheSame(triedWith)) && !passesTrial(plan.plain(), fields)) {
            failedClocks++;
            return plan;
        }
        triedWith = plan.kept();
        clocks = fields;
        return plan.withClocks(fields);
    }

    private boolean passesTrial(SearchSpace<P> plain, TimestampAbstraction fields) {
        List<int[]> initialStates = new ArrayList<>();
        InitialStates.each(plain, LocalStep.of(plain), state -> initialStates.add(state.clone()));
        return new ClockTrial<>(plain, fields, LocalStep.of(plain)).succeeds(initialStates, scale.trialSuccessors());
    }

    private SearchSpace<P> classified(SearchSpace<P> plan) {
        return kept(plan) ? plan.with(new ClaimedClasses<>(plan)) : plan;
    }

    private boolean kept(SearchSpace<P> plan) {
        return plan.kept().initial()
                && plan.remembersClaims()
                && classes
                && plan.kept().several().isEmpty();
    }

    /** The bound on rounds: the one asked for, or, where rounds are numbered, one that shows the first phases. */
    private int bound(Kept kept) {
        OptionalInt asked = setup.options().rounds();
        if (asked.isPresent()) {
            return asked.getAsInt();
        }
        return kept.roundNumber()
                ? setup.order().opening()
                        + Math.max(setup.n() + 2, (setup.origin().isPresent() ? 4 : 2) * setup.roundsPerPhase())
                : -1;
    }
}
