package dev.earshot.verifier.proof;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ApiTypeFactory;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.counterexample.Counterexamples;
import dev.earshot.verifier.counterexample.Culprits;
import dev.earshot.verifier.obligation.ComposedObligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.proof.CounterexampleVerdicts.Shown;
import dev.earshot.verifier.proof.ObligationDecision.InSmallGroups;
import dev.earshot.verifier.session.BoundedObligationCheck;
import dev.earshot.verifier.session.Remainder;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.session.VerificationScheduler;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Prover.Patience;
import dev.earshot.verifier.smt.SmallGroups;
import dev.earshot.verifier.store.TaskResultCache;
import dev.earshot.verifier.transition.GuidedClaim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The tasks that decide obligations. After the {@link BoundedObligationCheck} each has a proof for all n, an executed counterexample
 * to induction, or neither.
 *
 * <p>This class orders the tasks, shares the budgets, and passes over what a run makes needless. {@link
 * SingleObligationProver} searches each proof.
 */
public final class ObligationProver {
    private final Session session;
    private final List<ProofObligation> obligations;
    private final Options options;
    private final boolean infers;
    private final VerificationScheduler scheduler;
    private final CounterexampleVerdicts counterexamples;
    private final BiConsumer<ProofObligation, ObligationReport> told;
    private final ProofsSoFar soFar;
    private final Remainder remainder;
    private final BoundedObligationCheck boundedCheck;
    private final StoredAttempts store;
    private final ObligationVerdicts verdicts;
    private final SingleObligationProver single;

    /** The obligations whose decision lacks the search of small groups, so that it is neither final nor stored. */
    private final Map<ProofObligation, Patience> provisional = new ConcurrentHashMap<>();

    /**
     * @param prover that of the session
     * @param infers whether the verification infers the invariants that open obligations lack
     * @param executors run the counterexamples; there is none for an obligation whose goal no code can evaluate
     * @param culprits which tell the part of a claim that is false
     * @param told is given each obligation as soon as it is decided
     * @param soFar is kept up to date with the attempts and the counterexamples
     */
    public ObligationProver(
            Session session,
            Prover prover,
            List<ProofObligation> obligations,
            Options options,
            boolean infers,
            TaskResultCache results,
            VerificationScheduler scheduler,
            Function<ProofObligation, Optional<Counterexamples<?>>> executors,
            Culprits culprits,
            String className,
            BiConsumer<ProofObligation, ObligationReport> told,
            ProofsSoFar soFar) {
        this.soFar = soFar;
        this.session = session;
        this.obligations = obligations;
        this.options = options;
        this.infers = infers;
        this.scheduler = scheduler;
        this.counterexamples = new CounterexampleVerdicts(prover, executors, culprits, className);
        this.told = told;
        this.remainder = new Remainder(session, scheduler.workers());
        this.boundedCheck = new BoundedObligationCheck(
                prover,
                scheduler,
                obligations,
                session.composed(),
                session.memory(),
                session.groups().least(),
                soFar::notInductive);
        this.store = new StoredAttempts(session, options, results, boundedCheck);
        this.verdicts = new ObligationVerdicts(session, className);
        this.single = new SingleObligationProver(
                session, prover, options, infers, boundedCheck, remainder, store, verdicts, counterexamples);
    }

    /** By obligation, the fewest processes in a counterexample, which may be no state that the code can be in. */
    public Map<ProofObligation, Integer> refuted() {
        return boundedCheck.refuted(any -> true);
    }

    /** The same for the wanted obligations. */
    public Map<ProofObligation, Integer> refuted(Predicate<ProofObligation> wanted) {
        Map<ProofObligation, Integer> refuted = boundedCheck.refuted(wanted);
        refuted.keySet().removeIf(wanted.negate());
        return refuted;
    }

    /** The same for the obligations that {@link #decide} searches beside these refuted claims. */
    public Map<ProofObligation, Integer> refuted(Set<String> broken) {
        return refuted(each -> refutedGoal(broken).isEmpty() || !isOfBroken(each, broken));
    }

    /** Whether a wanted obligation has a counterexample. That is often known without a further search. */
    public boolean refutesAny(Predicate<ProofObligation> wanted) {
        return boundedCheck.refutesAny(wanted);
    }

    /** The claims that are proved without those that fail. */
    public Set<String> remainder(Set<String> failing) {
        return options.quick() ? Set.of() : remainder.claims(failing);
    }

    /**
     * Decides the obligations as if no run broke a claim; empty if a small group refutes one.
     *
     * @param whenQueued runs once no further proof is needed
     * @param ifProved is given the decisions if all are proved, before the last small groups are searched
     */
    public Optional<ObligationDecisions> attempt(Runnable whenQueued, Consumer<ObligationDecisions> ifProved) {
        Set<ProofObligation> fresh = obligations.stream()
                .filter(each -> store.provedForm(each, Patience.WHOLE).isEmpty())
                .collect(Collectors.toSet());
        if (!boundedCheck.passes(fresh::contains)) {
            return Optional.empty();
        }
        Map<ProofObligation, ObligationDecision> decided = decide(Patience.WHOLE, Set.of(), whenQueued);
        if (decided.values().stream().allMatch(ObligationDecision::isProved)) {
            ifProved.accept(new ObligationDecisions(decided));
        }
        if (!boundedCheck.refuted(fresh::contains).isEmpty()) {
            return Optional.empty();
        }
        provisional.forEach((obligation, patience) -> {
            long start = System.nanoTime()
                    - Objects.requireNonNull(decided.get(obligation))
                            .report()
                            .time()
                            .toNanos();
            decided.put(obligation, single.prove(obligation, patience, new LongAttemptBudget(List.of()), start));
        });
        return Optional.of(new ObligationDecisions(decided));
    }

    /** Decides the obligations, and passes over those that these refuted claims make needless. */
    public ObligationDecisions decide(Set<String> broken) {
        Map<ProofObligation, Integer> refuted = refuted(broken);
        boolean isShaken = obligations.stream()
                .filter(ProofObligation::isFoundation)
                .anyMatch(each -> broken.contains(each.claim()) || refuted.containsKey(each));
        return new ObligationDecisions(decide(isShaken ? Patience.LITTLE : Patience.WHOLE, broken, () -> {}));
    }

    /**
     * A property or step that a run breaks, if that run takes the place of inference. Counterexamples to induction then
     * only show the invariants that are lacking, and the report drops them.
     */
    private Optional<String> refutedGoal(Set<String> broken) {
        return session.model().claims().stream()
                .filter(claim -> infers && !claim.isInvariant() && !claim.isLemma())
                .map(GuidedClaim::name)
                .filter(broken::contains)
                .findFirst();
    }

    /** Where code throws in one place, it may be right in all others. */
    private static boolean isOfBroken(ProofObligation obligation, Set<String> broken) {
        return broken.contains(obligation.claim()) && !obligation.claim().equals(Obligations.DEFINEDNESS);
    }

    /** Why a proof of the obligation would say nothing; empty if it would be useful. */
    private Optional<String> needless(ProofObligation obligation, Set<String> broken) {
        if (isOfBroken(obligation, broken)) {
            return Optional.of("no proof was attempted, since a run breaks \"" + obligation.claim() + "\"");
        }
        return session.model().claims().stream()
                .filter(claim -> (claim.isInvariant() || claim.isLemma()) && broken.contains(claim.name()))
                .filter(claim -> obligation.restsOnInvariants())
                .findFirst()
                .map(claim -> "no proof was attempted, since it rests on \"" + claim.name() + "\", which a run breaks");
    }

    private Map<ProofObligation, ObligationDecision> decide(
            Patience patience, Set<String> broken, Runnable whenQueued) {
        List<Future<Map<ProofObligation, ObligationDecision>>> tasks = new ArrayList<>();
        List<Future<Map<ProofObligation, ObligationDecision>>> foundations = new ArrayList<>();
        obligations.stream()
                .collect(Collectors.groupingBy(ObligationProver::budgetOf, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                // first what all rest on; then the largest, so that no thread is left with a long one at the end
                .sorted(Comparator.comparing((List<ProofObligation> sharing) -> !isFoundation(sharing))
                        .thenComparingInt(sharing -> -sharing.size()))
                .forEach(sharing -> {
                    LongAttemptBudget budget = new LongAttemptBudget(foundations);
                    Future<Map<ProofObligation, ObligationDecision>> task =
                            scheduler.first(budgetOf(sharing.get(0)), () -> inTurn(sharing, patience, budget, broken));
                    tasks.add(task);
                    if (isFoundation(sharing)) {
                        foundations.add(task);
                    }
                });
        whenQueued.run();
        Map<ProofObligation, ObligationDecision> decided = new LinkedHashMap<>();
        obligations.forEach(each -> decided.put(each, null));
        tasks.forEach(task -> decided.putAll(Workers.result(task)));
        return decided;
    }

    private static boolean isFoundation(List<ProofObligation> sharing) {
        return sharing.stream().anyMatch(ProofObligation::isFoundation);
    }

    /** The obligations of a claim share a budget. Operations that may throw have nothing to do with each other. */
    private static String budgetOf(ProofObligation obligation) {
        return obligation.claim().equals(Obligations.DEFINEDNESS) ? obligation.name() : obligation.claim();
    }

    /** Decides obligations that share a budget. One that stays open has used it up: the claim cannot be proved. */
    private Map<ProofObligation, ObligationDecision> inTurn(
            List<ProofObligation> sharing, Patience patience, LongAttemptBudget budget, Set<String> broken) {
        Map<ProofObligation, ObligationDecision> decided = new HashMap<>();
        Patience left = patience;
        for (ProofObligation obligation : sharing) {
            soFar.begin(obligation);
            ObligationDecision decision = decide(obligation, left, budget, broken);
            if (decision.report().verdict() instanceof Verdict.Unknown unknown
                    && !unknown.leaf().isEmpty()) {
                left = Patience.GLANCE;
            }
            if (!session.isCancelled()) {
                told.accept(obligation, decision.report());
            }
            soFar.end(obligation);
            decided.put(obligation, decision);
        }
        return decided;
    }

    private ObligationDecision decide(
            ProofObligation obligation, Patience patience, LongAttemptBudget budget, Set<String> broken) {
        long start = System.nanoTime() - boundedCheck.nanos(obligation);
        if (obligation.alternatives().isEmpty()) {
            ObligationReport report = verdicts.report(
                    obligation, ObligationVerdicts.unknown(verdicts.unread(obligation)), 0, start, false);
            return new ObligationDecision(
                    report, Optional.empty(), Optional.empty(), false, InSmallGroups.NOT_APPLICABLE);
        }
        Optional<String> needless = needless(obligation, broken);
        if (needless.isPresent()) {
            return besideRefutedGoal(obligation, broken, start)
                    .orElseGet(() -> passOver(obligation, needless.get(), true, start));
        }
        Patience asStored = options.quick() ? Patience.WHOLE : patience;
        Optional<ObligationDecision> known =
                store.provedForm(obligation, asStored).flatMap(form -> single.fromStore(form, asStored, budget, start));
        if (known.isPresent()) {
            return known.get();
        }
        Optional<Outcome.Proved> unchecked = boundedCheck.unchecked(obligation);
        if (unchecked.isPresent()) {
            provisional.put(obligation, patience);
            Outcome outcome = unchecked.get();
            return new ObligationDecision(
                    verdicts.report(
                            obligation,
                            verdicts.verdictIfPossible(obligation, outcome),
                            outcome.effort(),
                            start,
                            false),
                    Optional.of(obligation.alternatives().get(0)),
                    Optional.of(outcome),
                    false,
                    InSmallGroups.PENDING);
        }
        return options.quick()
                ? passOver(obligation, "a quick check only searches for counterexamples", false, start)
                : besideRefutedGoal(obligation, broken, start)
                        .orElseGet(() -> single.prove(obligation, patience, budget, start));
    }

    /**
     * Spares the costly counterexamples of whole phases once a goal is refuted: none is searched for a broken claim, and
     * that of another claim is not executed. Empty for every other obligation.
     */
    private Optional<ObligationDecision> besideRefutedGoal(ProofObligation obligation, Set<String> broken, long start) {
        Optional<String> goal = refutedGoal(broken).filter(any -> !options.quick());
        Optional<ComposedObligation> composed = goal.flatMap(any -> boundedCheck.composed(obligation));
        if (composed.isEmpty()) {
            return Optional.empty();
        }
        if (isOfBroken(obligation, broken)) {
            Verdict verdict =
                    ObligationVerdicts.unknown(needless(obligation, broken).orElseThrow());
            return Optional.of(new ObligationDecision(
                    verdicts.report(obligation, verdict, 0, start, false),
                    Optional.empty(),
                    Optional.empty(),
                    true,
                    InSmallGroups.NOT_APPLICABLE));
        }
        return boundedCheck
                .small(composed.get().composed())
                .flatMap(SmallGroups::refuted)
                .map(found -> {
                    Verdict verdict = ObligationVerdicts.unknown("the solver's counterexample for n=" + found.n()
                            + " was not executed, since a run breaks \"" + goal.orElseThrow() + "\"");
                    return new ObligationDecision(
                            verdicts.report(obligation, verdict, found.effort(), start, false),
                            Optional.empty(),
                            Optional.of(found),
                            false,
                            InSmallGroups.REFUTED,
                            composed);
                });
    }

    /** Tries no proof, and shows a small counterexample if there is one. */
    private ObligationDecision passOver(ProofObligation obligation, String why, boolean isNeedless, long start) {
        ObligationForm form = new ObligationForm(obligation, boundedCheck.composed(obligation));
        Optional<SmallGroups> small = boundedCheck.small(form.asked());
        Optional<Shown> refuted = small.flatMap(SmallGroups::refuted)
                .map(found -> counterexamples.of(obligation, form.composed(), found));
        Verdict verdict = refuted.map(Shown::verdict)
                .orElseGet(() -> new Verdict.Unknown(
                        why, small.flatMap(SmallGroups::held).map(ObligationVerdicts::held), ""));
        return new ObligationDecision(
                verdicts.report(
                        obligation, verdict, small.map(SmallGroups::effort).orElse(0L), start, false),
                Optional.empty(),
                refuted.map(Shown::model),
                isNeedless && refuted.isEmpty(),
                single.inSmallGroups(small),
                form.composed());
    }

    /** Which parts of the claim that the run breaks are false, as reports say it. */
    public static List<Verdict.FalsePart> parts(Culprits culprits, String className, Trace trace) {
        return culprits.of(trace).stream()
                .map(part -> new Verdict.FalsePart(
                        part.text(), ApiTypeFactory.place(className, part.where()), part.bindings()))
                .toList();
    }
}
