package dev.earshot.verifier.counterexample.runs;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Instances;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.attempts.AttemptTrace;
import dev.earshot.verifier.counterexample.blocks.BlockBounds.Restriction;
import dev.earshot.verifier.counterexample.runs.RunSearchPlanEntry.Stage;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.session.SmallestGroups;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.transition.GoodRoundChain;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * Searches runs from the initial states, in stages of rising cost, and collects those that break claims. For one thread
 * at a time.
 *
 * @param <P> the processes
 */
public final class RunSearches<P extends RoundProcess<?, ?>> {
    /** A sign that inference works on a false claim. */
    public enum Suspicion {
        /** A lemma is false only in a large group, which points to a wrong threshold. */
        FALSE_LEMMA,
        /** The search takes long, as it does where only a long run breaks a claim. */
        LONG_INFERENCE
    }

    private final Protocol<P> protocol;
    private final BooleanSupplier cancelled;
    private final AttemptTrace attempts;
    private final RunSearchFindings findings;
    private final OpenClaims doubts;
    private final RunSearchQueries queries;
    private final ExplicitStateSearch<P> explicit;
    private final BoundedModelChecking<P> bounded;
    private final BiFunction<Integer, Restriction, RunSearchEngine> blocks;

    /**
     * Searches that have not begun.
     *
     * @param cancelled asked whether to stop soon
     * @param told is given each claim that is broken, with the run, as soon as it is found
     */
    public RunSearches(
            Protocol<P> protocol,
            Instances<P> instances,
            RoundSystem system,
            SmallestGroups groups,
            Options options,
            Prover searcher,
            BooleanSupplier cancelled,
            BiConsumer<String, Trace> told) {
        this.protocol = protocol;
        this.cancelled = cancelled;
        this.attempts = searcher.attempts().cancelledBy(cancelled);
        this.findings = new RunSearchFindings(told);
        this.doubts = new OpenClaims(system, findings);
        this.queries = new RunSearchQueries(system, options, groups.least(), findings, doubts);
        this.explicit = new ExplicitStateSearch<>(instances, system.initial().input(), findings, cancelled);
        this.bounded = new BoundedModelChecking<>(searcher, findings, protocol, instances.loader(), system);
        this.blocks = (count, restriction) -> new BlockSearchEngine<>(searcher, protocol, system, count, restriction);
    }

    /** By claim, a run that breaks it. */
    public Map<String, Trace> broken() {
        return findings.broken();
    }

    /** What was searched in vain, and which searches their budget ended. */
    public List<String> notes() {
        return queries.notes();
    }

    /** The names of the claims that a run may break, as far as is known. */
    public Set<String> open() {
        return doubts.open(any -> true);
    }

    /** Begins the first exploration, with the groups of up to so many processes. {@link #first} goes on from there. */
    public void exploreUpTo(Set<String> claims, int largest) {
        queries.about(claims, largest);
        run(Stage.FIRST, () -> false);
    }

    /**
     * The first exploration, which every verification makes.
     *
     * @param largest a bound on the explored groups
     * @return the largest group that the budget let the exploration enter
     */
    public int first(Set<String> claims, int largest) {
        exploreUpTo(claims, largest);
        return queries.entered();
    }

    /** Whether a run breaks a property or a step. */
    public boolean hasRefutedGoal() {
        return doubts.isGoalRefuted();
    }

    /**
     * Inference follows the proofs, unless a run is found. The cheap searches for one are made now, and sampling and the
     * deep explorations wait for inference.
     *
     * @param stalling by obligation of a termination, the fewest processes in a counterexample to it
     */
    public void expectInference(List<ProofObligation> obligations, Map<ProofObligation, Integer> stalling) {
        doubts.afterScreening(obligations, stalling, failing -> Set.of());
        queries.postpone();
        run(Stage.NOT_INDUCTIVE, () -> false);
    }

    /** Inference has taken its time, so {@link #last} gets smaller budgets. */
    public void afterInference() {
        queries.afterInference();
    }

    /** A claim that resists the short attempts at a proof is often false in a large group. */
    public void beforeLongProofs() {
        run(Stage.RESISTING, () -> false);
    }

    /**
     * Looks for runs against the claims that small groups put in doubt, before the obligations are decided.
     *
     * @param refuted by obligation, the fewest processes in a counterexample to it
     * @param remainder given the claims that fail, finds those that are proved all the same
     */
    public void afterBoundedCheck(
            List<ProofObligation> obligations,
            Map<ProofObligation, Integer> refuted,
            UnaryOperator<Set<String>> remainder) {
        doubts.afterScreening(obligations, refuted, remainder);
        run(Stage.SCREENED, () -> false);
    }

    /**
     * The cheap searches for the claims that the proofs have left open.
     *
     * @param failed the obligations that have a counterexample, or whose proof failed
     * @param remainder given the claims that fail, finds those that are proved all the same
     */
    public void afterProofs(Map<ProofObligation, ObligationReport> failed, UnaryOperator<Set<String>> remainder) {
        doubts.afterProofs(failed, remainder);
        run(Stage.UNPROVED, () -> false);
    }

    /**
     * Makes the searches that a sign from inference calls for, the first time that it is seen.
     *
     * @return whether a run breaks a claim
     */
    public boolean refutesAfter(Suspicion suspicion) {
        run(suspicion == Suspicion.FALSE_LEMMA ? Stage.FALSE_LEMMA : Stage.LONG_INFERENCE, () -> false);
        return findings.isRefuted();
    }

    /** Replaces sampled runs by smaller ones, where that is cheap, and gives all runs. {@link #last} may shrink the others. */
    public Map<String, Trace> minimised() {
        run(Stage.SAMPLED, () -> false);
        return findings.broken();
    }

    /** Whether a run may break a claim, and none was found. */
    public boolean isUndecided() {
        return doubts.isInDoubt() && !findings.isRefuted();
    }

    /**
     * The costly searches for the open claims, and for smaller runs.
     *
     * @param needless asked between their steps whether to stop
     */
    public void last(BooleanSupplier needless) {
        List.of(Stage.LAST, Stage.SAMPLED, Stage.UNMINIMISED).forEach(stage -> run(stage, needless));
    }

    /**
     * A run that satisfies a reachability claim.
     *
     * @param isThorough whether the costly searches follow the cheap ones
     */
    public Optional<Trace> reaching(GuidedClaim claim, boolean isThorough) {
        Optional<Trace> found = witness(Stage.REACH, claim.name());
        return isThorough ? witness(Stage.REACH_LAST, claim.name()) : found;
    }

    /** A run to a state from which the good rounds start. */
    public Optional<Trace> starting(GoodRoundChain chain) {
        return witness(Stage.START, chain.name());
    }

    /** A run that satisfies the enforced condition and violates the assumption. */
    public Optional<Trace> unenforced(GuidedClaim assumption) {
        return witness(Stage.ESCAPE, assumption.name());
    }

    private Optional<Trace> witness(Stage stage, String claim) {
        queries.about(Set.of(claim), Integer.MAX_VALUE);
        run(stage, () -> findings.witness(claim).isPresent());
        return findings.witness(claim);
    }

    private void run(Stage stage, BooleanSupplier needless) {
        for (RunSearchPlanEntry row : RunSearchPlanEntry.TABLE) {
            if (row.stage() == stage && !needless.getAsBoolean()) {
                RunSearchEngine engine = switch (row.engine()) {
                    case EXPLICIT -> explicit;
                    case BOUNDED -> bounded.until(needless);
                    case THREE_BLOCKS -> blocks.apply(3, Restriction.NONE);
                    case COORDINATOR_AND_THREE_BLOCKS -> blocks.apply(4, Restriction.ONE_COORDINATOR);
                    case FOUR_BLOCKS -> blocks.apply(4, Restriction.NONE);
                    case SINGLE_PROCESSES ->
                        (query, found) -> blocks.apply(query.bounds().most(), Restriction.SINGLE_PROCESSES)
                                .search(query, found);
                    case SAMPLING ->
                        new RandomSamplingEngine(protocol, () -> cancelled.getAsBoolean() || needless.getAsBoolean());
                };
                row.queries()
                        .accept(
                                queries,
                                query -> engine.traced(
                                        attempts,
                                        row.name(),
                                        query,
                                        (claim, run) -> findings.add(row.quality(), claim, run)));
            }
        }
    }

    /** No invariant helps an open claim if the solver has a run against it, even one that cannot be executed. */
    public ClaimReport withUnscheduled(ClaimReport claim) {
        return bounded.unscheduled(claim.name())
                .filter(any ->
                        claim.verdict() instanceof Verdict.Unknown || claim.verdict() instanceof Verdict.NotInductive)
                .map(why -> new Verdict.Unknown(
                        "the solver's run against it " + why,
                        Optional.empty(),
                        "",
                        "number the coordinators from 0, or use inTurn(k) for a fixed order"))
                .map(verdict -> new ClaimReport(
                        claim.name(),
                        claim.kind(),
                        claim.where(),
                        verdict,
                        claim.scope(),
                        claim.obligations().stream()
                                .map(it -> it.verdict().isGood()
                                        ? it
                                        : new ObligationReport(
                                                it.name(), it.where(), verdict, it.effort(), it.time(), it.cached()))
                                .toList()))
                .orElse(claim);
    }
}
