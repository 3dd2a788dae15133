package dev.earshot.verifier.explore;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.answer.AssumptionNeed;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.answer.FairCycle;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.answer.StateGraph;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Fairness;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.GoodPhaseSearch;
import dev.earshot.verifier.explore.search.SearchScale;
import dev.earshot.verifier.explore.search.Searches;
import dev.earshot.verifier.verdict.ReportNotes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/** Explores every run of an algorithm's real code among few processes: the front door of this package. */
public final class Explorer {
    private Explorer() {}

    /**
     * Explores all runs that the options ask for and checks every claim on them. Where results are told, the
     * claims are checked on told results too.
     *
     * @throws IllegalArgumentException if the options name unknown claims or assumptions, or break a constraint of the
     *     algorithm
     * @throws dev.earshot.specs.ProtocolException if the code of a claim, of an assumption or of {@code init} throws
     */
    public static Exploration explore(Protocol<?> protocol, ExplorationOptions options) {
        return explore(protocol, options, SearchScale.USUAL);
    }

    /**
     * The same, with the claims checked only on the results that processes compute.
     *
     * @hidden
     */
    @Internal
    public static Exploration exploreWithoutTelling(Protocol<?> protocol, ExplorationOptions options) {
        return explore(Setup.of(protocol, options), SearchScale.USUAL);
    }

    /**
     * Explores without each assumption in turn: one that no claim needs for these processes and values is perhaps not
     * needed at all.
     *
     * @return by assumption, in the order stated
     */
    public static List<AssumptionNeed> need(Protocol<?> protocol, ExplorationOptions options) {
        List<AssumptionNeed> needs = new ArrayList<>();
        for (Assumption<?> assumption : protocol.spec().assumptions()) {
            needs.add(new AssumptionNeed(
                    assumption.name(),
                    assumption.where(),
                    explore(protocol, options.withoutAssumptions(assumption.name()))));
        }
        return needs;
    }

    /**
     * Checks the invariants by induction. They must hold initially. In every state over small domains that
     * satisfies them, the properties must hold and each round must preserve the invariants. Numbers are tried up to 2.
     * If that succeeds, runs are explored as well, for terminations, reachability claims and dead ends.
     *
     * @throws IllegalArgumentException as {@link #explore}, and if no small domain is known for a state field
     * @throws dev.earshot.specs.ProtocolException as {@link #explore}
     */
    public static Induction induct(Protocol<?> protocol, ExplorationOptions options) {
        long started = System.nanoTime();
        Searches.Inducted found = new Searches<>(withEveryLie(Setup.of(protocol, options))).induction();
        if (!(found.result() instanceof Induction.Kept kept)) {
            return found.result();
        }
        Duration used = Duration.ofNanos(System.nanoTime() - started);
        return PostInductionExploration.completed(
                kept.summary(), explore(protocol, PostInductionExploration.options(options, found.bound(), used)));
    }

    /**
     * Looks for a run that never reaches the goal of a termination claim though the network is fair, whoever
     * coordinates and however coins fall. {@link #explore} checks consecutive good phases; here the good rounds need
     * not be consecutive.
     *
     * @param termination the name of the claim of good phases whose last claim is the goal
     * @throws IllegalArgumentException as {@link #explore}, if there is no such claim, or if rounds are bounded
     * @throws dev.earshot.specs.ProtocolException as {@link #explore}
     */
    public static <P extends RoundProcess<?, ?>> FairCycle cycle(
            Protocol<P> protocol, ExplorationOptions options, String termination, Fairness<P> fairness) {
        if (options.rounds().isPresent()) {
            throw new IllegalArgumentException(
                    "rounds = " + options.rounds().getAsInt() + "; a search for cycles takes no bound on rounds");
        }
        Setup<P> setup = withEveryLie(Setup.of(protocol, options.withClaims(termination)));
        GoodPhases<P> phases = setup.terminations().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "claim \"" + termination + "\" is not a termination claim, so it has no goal"));
        CodeFacts code = fairness.lookAtHeardOfSets()
                ? Searches.facts(setup)
                : CodeFacts.of(setup.protocol(), setup.conditions(), setup.domain())
                        .withoutTheRest();
        return new Searches<>(setup.withoutClaims(), code, fairness.lookAtHeardOfSets()).cycle(phases, fairness);
    }

    /**
     * The states and transitions of a small space, regardless of the claims. This is a separate search, so it costs
     * nothing unless requested. Permutations of values are not reduced.
     *
     * @param most the most states that it may have
     * @return empty if there are more, or the time of the options is over
     * @throws IllegalArgumentException as {@link #explore}
     * @throws dev.earshot.specs.ProtocolException as {@link #explore}
     */
    public static Optional<StateGraph> graph(Protocol<?> protocol, ExplorationOptions options, int most) {
        return graphOf(Setup.of(protocol, options), most);
    }

    /** Whether every altered message can be tried. Of numbers, maps and trees only some are. */
    public static boolean triesEveryLie(Protocol<?> protocol, ExplorationOptions options) {
        Setup<?> setup = Setup.of(protocol, options);
        return !setup.altersLeaves() && !setup.altersNumbers();
    }

    /** The same setup, for a question whose answer speaks of all altered messages. */
    private static <P extends RoundProcess<?, ?>> Setup<P> withEveryLie(Setup<P> setup) {
        if (!triesEveryLie(setup.protocol(), setup.options())) {
            throw new IllegalArgumentException("messages of " + setup.protocol().name() + " hold "
                    + (setup.altersLeaves() ? "maps or trees" : "numbers or other objects")
                    + ", so not every altered message can be tried; explore its runs, or sample them");
        }
        return setup;
    }

    private static <P extends RoundProcess<?, ?>> Optional<StateGraph> graphOf(Setup<P> setup, int most) {
        CodeFacts code = CodeFacts.of(setup.protocol(), setup.conditions(), setup.domain());
        return new Searches<>(setup.withoutClaims(), code, true).graph(most);
    }

    static <P extends RoundProcess<?, ?>> Exploration explore(
            Protocol<P> protocol, ExplorationOptions options, SearchScale scale) {
        return explore(Setup.of(protocol, options).telling(protocol.telling().mightHappen()), scale);
    }

    private static <P extends RoundProcess<?, ?>> Exploration explore(Setup<P> setup, SearchScale scale) {
        long started = System.nanoTime();
        Searches<P> searches = new Searches<>(setup, scale);
        Searches.Done<P> done = searches.run();
        Refutations<P> refutations = new Refutations<>(searches, done);
        List<ClaimResult> results = new ArrayList<>();
        List<Counterexample> counterexamples = new ArrayList<>();
        Findings findings = done.findings();
        for (int i = 0; i < setup.claims().size(); i++) {
            results.add(result(done, done.plan().setup().claims().get(i), findings.depth(i)));
            if (results.get(i).outcome() == ClaimResult.Outcome.REFUTED) {
                results.set(i, refuted(results.get(i), refutations.ofClaim(i, findings.depth(i)), counterexamples));
            }
        }
        for (GoodPhaseSearch.Found<P> found : done.goodPhases()) {
            ClaimResult result = result(done, found);
            results.add(
                    found.holds()
                            ? result
                            : refuted(refutations, result, counterexamples, it -> it.ofGoodPhases(found)));
        }
        if (done.goodPhases().isEmpty()) {
            setup.terminations().forEach(phases -> results.add(undecided(phases)));
        }
        ClaimResult definedness = definedness(done);
        results.add(
                findings.undefinedDepth() == Findings.NEVER
                        ? definedness
                        : refuted(
                                refutations,
                                definedness,
                                counterexamples,
                                it -> it.ofDefinedness(findings.undefinedDepth())));
        ReportNotes notes = Notes.of(done).and(refutations.unshown());
        Exploration.Summary summary = new Exploration.Summary(
                setup.protocol().name(),
                Notes.strength(done),
                done.search().bounded() ? OptionalInt.of(done.search().bound()) : OptionalInt.empty(),
                done.search().tally(),
                results,
                notes.all(),
                notes.ofSelfChecks(),
                Duration.ofNanos(System.nanoTime() - started));
        return verdict(done, refutations.unshown(), summary, counterexamples);
    }

    /**
     * The same result if a run shows it, which is added to the others; undecided if there was no time or room to find
     * one.
     */
    private static <P extends RoundProcess<?, ?>> ClaimResult refuted(
            Refutations<P> refutations,
            ClaimResult result,
            List<Counterexample> counterexamples,
            Function<Refutations<P>, Counterexample> search) {
        return refuted(result, refutations.shown(result.claim(), search), counterexamples);
    }

    private static ClaimResult refuted(
            ClaimResult result, Optional<Counterexample> shown, List<Counterexample> counterexamples) {
        shown.ifPresent(counterexamples::add);
        return shown.isPresent()
                ? result
                : new ClaimResult(result.claim(), result.where(), ClaimResult.Outcome.UNDECIDED, OptionalInt.empty());
    }

    private static Exploration verdict(
            Searches.Done<?> done,
            List<String> unshown,
            Exploration.Summary summary,
            List<Counterexample> counterexamples) {
        if (!counterexamples.isEmpty()) {
            return new Exploration.Refuted(summary, counterexamples);
        }
        if (summary.claims().stream().anyMatch(result -> result.outcome() == ClaimResult.Outcome.UNDECIDED)) {
            return new Exploration.Exhausted(
                    summary,
                    done.stopped()
                            .or(() -> unshown.stream().findFirst())
                            .orElse("fingerprints do not tell the states from which good phases start"),
                    done.search().frontierLeft(),
                    done.plan()
                            .locals()
                            .widestField(done.plan().setup().protocol().fields()));
        }
        if (summary.claims().stream().anyMatch(result -> result.outcome() == ClaimResult.Outcome.NOT_REFUTED)) {
            return new Exploration.NotRefuted(summary, ExplorationGaps.all(done));
        }
        List<String> unreached = summary.claims().stream()
                .filter(result -> result.outcome() == ClaimResult.Outcome.NOT_REACHED)
                .map(ClaimResult::claim)
                .toList();
        return unreached.isEmpty() ? new Exploration.Holds(summary) : new Exploration.Unreached(summary, unreached);
    }

    private static <P extends RoundProcess<?, ?>> ClaimResult result(Searches.Done<P> done, Claim<P> claim, int depth) {
        boolean reachable = claim.kind() == Claim.Kind.REACHABLE;
        ClaimResult.Outcome unbroken = ExplorationGaps.isBeyondBound(done, claim)
                ? ClaimResult.Outcome.NOT_REFUTED
                : ClaimResult.Outcome.HOLDS;
        return result(
                done,
                claim.name(),
                claim.where(),
                depth,
                reachable ? ClaimResult.Outcome.REACHED : ClaimResult.Outcome.REFUTED,
                reachable ? ClaimResult.Outcome.NOT_REACHED : unbroken);
    }

    private static ClaimResult definedness(Searches.Done<?> done) {
        return result(
                done,
                Violation.DEFINEDNESS,
                null,
                done.findings().undefinedDepth(),
                ClaimResult.Outcome.REFUTED,
                ClaimResult.Outcome.HOLDS);
    }

    private static ClaimResult result(
            Searches.Done<?> done,
            String name,
            StackTraceElement where,
            int depth,
            ClaimResult.Outcome found,
            ClaimResult.Outcome not) {
        if (depth != Findings.NEVER) {
            return new ClaimResult(name, where, found, OptionalInt.of(depth));
        }
        return new ClaimResult(name, where, limited(done, not), OptionalInt.empty());
    }

    /** What is known of a claim that was not found false. */
    private static ClaimResult.Outcome limited(Searches.Done<?> done, ClaimResult.Outcome outcome) {
        if (done.stopped().isPresent()) {
            return ClaimResult.Outcome.UNDECIDED;
        }
        boolean limited = done.findings().undefinedDepth() != Findings.NEVER
                || !ExplorationGaps.common(done).isEmpty();
        return outcome == ClaimResult.Outcome.HOLDS && limited ? ClaimResult.Outcome.NOT_REFUTED : outcome;
    }

    private static <P extends RoundProcess<?, ?>> ClaimResult result(
            Searches.Done<P> done, GoodPhaseSearch.Found<P> found) {
        ClaimResult.Outcome unbroken = found.met() ? ClaimResult.Outcome.HOLDS : ClaimResult.Outcome.NOT_REACHED;
        ClaimResult.Outcome outcome = !found.holds()
                ? ClaimResult.Outcome.REFUTED
                : limited(done, found.threw() ? ClaimResult.Outcome.NOT_REFUTED : unbroken);
        return new ClaimResult(
                found.name(), found.phases().links().get(found.link()).where(), outcome, OptionalInt.empty());
    }

    private static ClaimResult undecided(GoodPhases<?> phases) {
        return new ClaimResult(phases.name(), phases.where(), ClaimResult.Outcome.UNDECIDED, OptionalInt.empty());
    }
}
