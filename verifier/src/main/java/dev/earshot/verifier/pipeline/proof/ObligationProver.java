package dev.earshot.verifier.pipeline.proof;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.pipeline.proof.CounterexampleVerdicts.Shown;
import dev.earshot.verifier.pipeline.proof.ObligationDecision.InSmallGroups;
import dev.earshot.verifier.pipeline.proof.ShortAttempts.ShortProof;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.OptionalStep;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Prover.Patience;
import dev.earshot.verifier.prove.smt.SmallGroups;
import dev.earshot.verifier.refute.Culprits;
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
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The tasks that decide obligations. Each gets a proof for all n, an executed counterexample to induction, or neither.
 *
 * <p>This class orders the tasks, shares the budgets, and passes over what a run makes needless. {@link
 * ShortAttempts} settles most obligations, and {@link SingleObligationProver} searches the other proofs.
 */
public final class ObligationProver {
    /**
     * One pass over the obligations.
     *
     * @param broken the claims that a run breaks
     * @param kept the decisions of an earlier pass that stay
     */
    private record Pass(
            Patience patience,
            Set<String> broken,
            boolean postponesLong,
            Map<ProofObligation, ObligationDecision> kept) {}

    private final Session session;
    private final List<ProofObligation> obligations;
    private final boolean triesProofs;

    /** Whether the verification infers the invariants that open obligations lack. */
    private final boolean infers;

    private final VerificationScheduler scheduler;
    private final CounterexampleVerdicts counterexamples;
    private final BiConsumer<ProofObligation, ObligationReport> told;

    private final ShortAttempts shortAttempts;
    private final StoredAttempts store;
    private final ObligationVerdicts verdicts;
    private final SingleObligationProver single;

    /** The obligations whose decision lacks the search of small groups, so that it is not final. */
    private final Map<ProofObligation, Patience> provisional = new ConcurrentHashMap<>();

    /**
     * @param obligations those of the problem that are to be decided
     * @param told is given each obligation as soon as it is decided
     */
    public ObligationProver(
            ProofProblem<?> problem,
            VerificationServices services,
            List<ProofObligation> obligations,
            BiConsumer<ProofObligation, ObligationReport> told) {
        Prover prover = problem.prover();
        Options options = services.options();
        TaskResultCache results = services.results();
        this.session = problem.session().about(problem.system(), prover);
        this.obligations = obligations;
        this.triesProofs = services.runs(OptionalStep.PROOFS);
        this.infers = services.inference() == InferenceMode.PROVE;
        this.scheduler = services.scheduler();
        this.counterexamples =
                new CounterexampleVerdicts(prover, problem::executor, problem.culprits(), problem.className());
        this.told = told;
        this.shortAttempts = new ShortAttempts(
                session,
                prover,
                new ProofsByPremises(session, prover, options.proving(), results),
                obligations,
                infers,
                triesProofs,
                (form, found) -> scheduler.overruled().add(form.single().name(), () -> isExecuted(form, found)));
        this.store = new StoredAttempts(session, options, results, shortAttempts);
        this.verdicts = new ObligationVerdicts(session, problem.className());
        this.single =
                new SingleObligationProver(session, prover, options, shortAttempts, store, verdicts, counterexamples);
    }

    /** A prover for a problem whose lemmas may be given up, so nobody is told of its decisions. */
    public static ObligationProver silent(ProofProblem<?> problem, VerificationServices services) {
        return new ObligationProver(problem, services, problem.obligations(), (obligation, report) -> {});
    }

    private boolean isExecuted(ObligationForm form, Outcome.Refuted counterexample) {
        Verdict verdict = counterexamples
                .of(form.single(), form.composed(), counterexample)
                .verdict();
        return verdict instanceof Verdict.Refuted || verdict instanceof Verdict.NotInductive;
    }

    /**
     * Sets runs against the proofs that were found before. These proofs get no bounded check, since the obligations of a
     * broken claim are passed over or left out.
     *
     * @param broken the claims that a run breaks
     */
    public void noteOverruled(Set<String> broken) {
        for (String claim : broken) {
            List<ProofObligation> support = obligations.stream()
                    .filter(each -> each.kind() != ProofObligation.Kind.POSSIBLE)
                    .filter(each -> each.isFoundation() || each.claim().equals(claim))
                    .toList();
            if (support.stream().anyMatch(each -> each.claim().equals(claim))
                    && support.stream().allMatch(this::hasProved)) {
                scheduler.overruled().add(claim, () -> true);
            }
        }
    }

    private boolean hasProved(ProofObligation obligation) {
        return shortAttempts.hasProved(obligation)
                || (ShortAttempts.appliesTo(obligation)
                        && store.provedForm(obligation, Patience.WHOLE).isPresent());
    }

    /** By obligation, the fewest processes in a counterexample, which may be no state that the code can be in. */
    public Map<ProofObligation, Integer> refuted() {
        return refuted(any -> true);
    }

    /** The same for the wanted obligations. */
    public Map<ProofObligation, Integer> refuted(Predicate<ProofObligation> wanted) {
        Map<ProofObligation, Future<Optional<Outcome.Refuted>>> tasks = new LinkedHashMap<>();
        unstored(wanted)
                .forEach(each ->
                        tasks.put(each, scheduler.first(each.name(), () -> shortAttempts.counterexample(each))));
        Map<ProofObligation, Integer> refuted = new LinkedHashMap<>();
        tasks.forEach((each, task) -> Workers.result(task).ifPresent(found -> refuted.put(each, found.n())));
        return refuted;
    }

    /** The same for the obligations that {@link #decide} searches beside these refuted claims. */
    public Map<ProofObligation, Integer> refuted(Set<String> broken) {
        return refuted(each -> refutedGoal(broken).isEmpty() || !isOfBroken(each, broken));
    }

    /** The first wanted obligation that has a counterexample. The later ones need not be tried for that. */
    public Optional<ProofObligation> firstRefuted(Predicate<ProofObligation> wanted) {
        return scheduler.findFirst(
                unstored(wanted),
                ProofObligation::name,
                each -> shortAttempts.counterexample(each).isPresent());
    }

    /** The first wanted obligation whose short attempts fail. The later ones need not be tried for that. */
    public Optional<ProofObligation> firstWithoutShortProof(Predicate<ProofObligation> wanted) {
        return scheduler.findFirst(
                unstored(wanted),
                ProofObligation::name,
                each -> shortAttempts.proof(each).isEmpty());
    }

    /** The first wanted obligation whose opening attempts fail. Its search is not continued for that. */
    public Optional<ProofObligation> firstWithoutOpeningProof(Predicate<ProofObligation> wanted) {
        return scheduler.findFirst(
                unstored(wanted),
                ProofObligation::name,
                each -> shortAttempts.openingProof(each).isEmpty());
    }

    /** The largest n up to which the search of small groups has excluded a counterexample to its own round. */
    public Optional<Integer> heldUpTo(ProofObligation obligation) {
        return shortAttempts
                .small(new ObligationForm(obligation))
                .flatMap(SmallGroups::held)
                .map(Outcome.Held::to);
    }

    /** The obligation with the earlier rounds of its phase, if a small group refutes its own round. */
    public Optional<ComposedObligation> composed(ProofObligation obligation) {
        return shortAttempts.composed(obligation);
    }

    /** The verdict on a form of an obligation that has a counterexample, which is executed for that. */
    public Verdict executed(ProofObligation refuted, Optional<ComposedObligation> composed) {
        Outcome.Refuted model = shortAttempts
                .small(new ObligationForm(refuted, composed))
                .flatMap(SmallGroups::refuted)
                .orElseThrow();
        return counterexamples.of(refuted, composed, model).verdict();
    }

    /** Whether the store or a short attempt has a proof of each obligation that gets such an attempt. */
    public boolean hasShortProofs() {
        return firstWithoutShortProof(any -> true).isEmpty();
    }

    /** A stored proof has passed the bounded check, so its obligation needs no attempt. */
    private List<ProofObligation> unstored(Predicate<ProofObligation> wanted) {
        return obligations.stream()
                .filter(wanted.and(ShortAttempts::appliesTo))
                .filter(each -> store.provedForm(each, Patience.WHOLE).isEmpty())
                .toList();
    }

    /**
     * Decides the obligations as if no run broke a claim; empty if a small group refutes one.
     *
     * @param whenQueued runs once no further proof is needed
     * @param ifProved is given the decisions if all are proved, before the bounded check
     */
    public Optional<ObligationDecisions> attempt(Runnable whenQueued, Consumer<ObligationDecisions> ifProved) {
        if (firstRefuted(any -> true).isPresent()) {
            return Optional.empty();
        }
        ObligationDecisions decided = decide(new Pass(Patience.WHOLE, Set.of(), false, Map.of()), whenQueued);
        if (decided.areProved()) {
            ifProved.accept(decided);
        }
        return isOverruled(decided) ? Optional.empty() : Optional.of(confirmed(decided));
    }

    /** Decides the obligations. It passes over those that these refuted claims make needless, and gives the others only short attempts. */
    public ObligationDecisions decide(Set<String> broken) {
        return checked(decideProvisionally(broken, false));
    }

    /** The decisions after the bounded check of their short proofs, which are then stored as checked. */
    public ObligationDecisions checked(ObligationDecisions decisions) {
        searchSmallGroups(decisions);
        return confirmed(decisions);
    }

    private boolean isOverruled(ObligationDecisions decisions) {
        searchSmallGroups(decisions);
        return pending(decisions).stream()
                .anyMatch(form -> shortAttempts.counterexample(form.single()).isPresent());
    }

    /** Goals with the same premises share a search, and so a task. */
    private void searchSmallGroups(ObligationDecisions decisions) {
        Map<List<Labelled>, List<ObligationForm>> alike = pending(decisions).stream()
                .collect(Collectors.groupingBy(
                        form -> form.sequent().hypotheses(), LinkedHashMap::new, Collectors.toList()));
        List<Future<?>> tasks = new ArrayList<>();
        for (List<ObligationForm> forms : alike.values()) {
            String name =
                    "small groups: " + forms.get(forms.size() - 1).single().name();
            tasks.add(scheduler.first(
                    name, () -> forms.stream().map(shortAttempts::small).toList()));
        }
        tasks.forEach(Workers::result);
    }

    private static List<ObligationForm> pending(ObligationDecisions decisions) {
        return decisions.byObligation().entrySet().stream()
                .filter(each -> each.getValue().smallGroups() == InSmallGroups.PENDING)
                .map(each -> new ObligationForm(each.getKey(), each.getValue().composed()))
                .toList();
    }

    private ObligationDecisions confirmed(ObligationDecisions decisions) {
        pending(decisions).stream()
                .map(form -> scheduler.workers().start(Executors.callable(() -> shortAttempts.narrow(form.single()))))
                .toList()
                .forEach(Workers::result);
        Map<ProofObligation, ObligationDecision> decided = new LinkedHashMap<>(decisions.byObligation());
        decided.replaceAll((obligation, decision) -> {
            if (decision.smallGroups() != InSmallGroups.PENDING) {
                return decision;
            }
            long start = System.nanoTime() - decision.report().time().toNanos();
            Patience patience = Objects.requireNonNull(provisional.get(obligation));
            return single.prove(obligation, patience, new LongAttemptBudget(List.of()), start);
        });
        return new ObligationDecisions(decided, triesProofs);
    }

    /**
     * As {@link #decide}, but the short proofs are still to be {@linkplain #checked checked}. Until then no report takes them.
     *
     * @param postponesLong whether the long attempts wait for {@link #withLongAttempts}
     */
    public ObligationDecisions decideProvisionally(Set<String> broken, boolean postponesLong) {
        return decide(new Pass(patience(broken), broken, postponesLong, Map.of()), () -> {});
    }

    /** Makes the long attempts that were postponed. The other decisions stay. */
    public ObligationDecisions withLongAttempts(ObligationDecisions decisions, Set<String> broken) {
        Map<ProofObligation, ObligationDecision> kept = new HashMap<>(decisions.byObligation());
        return kept.entrySet()
                        .removeIf(each -> each.getKey().restsOnInvariants()
                                && each.getValue().resists())
                ? decide(new Pass(patience(broken), broken, false, kept), () -> {})
                : decisions;
    }

    /** A proof says little while something is false on which all claims rest. */
    private Patience patience(Set<String> broken) {
        Map<ProofObligation, Integer> refuted = refuted(broken);
        boolean isShaken = obligations.stream()
                .filter(ProofObligation::isFoundation)
                .anyMatch(each -> broken.contains(each.claim()) || refuted.containsKey(each));
        return isShaken ? Patience.LITTLE : Patience.WHOLE;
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

    private ObligationDecisions decide(Pass pass, Runnable whenQueued) {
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
                    LongAttemptBudget budget = new LongAttemptBudget(
                            foundations, pass.postponesLong() || !pass.broken().isEmpty());
                    Future<Map<ProofObligation, ObligationDecision>> task =
                            scheduler.first(budgetOf(sharing.get(0)), () -> inTurn(sharing, pass, budget));
                    tasks.add(task);
                    if (isFoundation(sharing)) {
                        foundations.add(task);
                    }
                });
        whenQueued.run();
        Map<ProofObligation, ObligationDecision> decided = new LinkedHashMap<>();
        obligations.forEach(each -> decided.put(each, null));
        tasks.forEach(task -> decided.putAll(Workers.result(task)));
        return new ObligationDecisions(decided, triesProofs);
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
            List<ProofObligation> sharing, Pass pass, LongAttemptBudget budget) {
        Map<ProofObligation, ObligationDecision> decided = new HashMap<>();
        Patience left = pass.patience();
        for (ProofObligation obligation : sharing) {

            ObligationDecision decision = pass.kept().get(obligation);
            if (decision == null) {
                decision = decide(obligation, left, budget, pass.broken());
            }
            if (decision.report().verdict() instanceof Verdict.Unknown unknown
                    && !unknown.leaf().isEmpty()) {
                left = Patience.GLANCE;
            }
            if (!session.isCancelled()) {
                told.accept(obligation, decision.report());
            }

            decided.put(obligation, decision);
        }
        return decided;
    }

    private ObligationDecision decide(
            ProofObligation obligation, Patience patience, LongAttemptBudget budget, Set<String> broken) {
        long start = System.nanoTime() - shortAttempts.nanos(obligation);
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
        Patience asStored = triesProofs ? patience : Patience.WHOLE;
        Optional<ObligationDecision> known =
                store.provedForm(obligation, asStored).flatMap(form -> single.fromStore(form, asStored, budget, start));
        if (known.isPresent()) {
            return known.get();
        }
        Optional<ShortProof> unchecked = shortAttempts.proof(obligation);
        if (unchecked.isPresent()) {
            provisional.put(obligation, patience);
            ShortProof proof = unchecked.get();
            ObligationForm form = proof.form();
            Verdict verdict = verdicts.provedIfPossible(form.asked());
            return new ObligationDecision(
                    verdicts.report(
                            obligation,
                            verdict,
                            proof.effort(),
                            start,
                            proof.outcome().isEmpty()),
                    Optional.of(obligation.alternatives().get(0)),
                    proof.outcome().map(Outcome.class::cast),
                    false,
                    InSmallGroups.PENDING,
                    form.composed());
        }
        return triesProofs
                ? besideRefutedGoal(obligation, broken, start)
                        .orElseGet(() -> single.prove(obligation, patience, budget, start))
                : passOver(obligation, "a quick check only searches for counterexamples", false, start);
    }

    /**
     * Spares the costly counterexamples of whole phases once a goal is refuted: none is searched for a broken claim, and
     * that of another claim is not executed. Empty for every other obligation.
     */
    private Optional<ObligationDecision> besideRefutedGoal(ProofObligation obligation, Set<String> broken, long start) {
        Optional<String> goal = refutedGoal(broken).filter(any -> triesProofs);
        Optional<ComposedObligation> composed = goal.flatMap(any -> shortAttempts.composed(obligation));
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
        return shortAttempts.counterexample(obligation).map(found -> {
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
        ObligationForm form = shortAttempts.lastForm(obligation);
        Optional<SmallGroups> small = shortAttempts.small(form);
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
                .map(part -> new Verdict.FalsePart(part.text(), Place.of(className, part.where()), part.bindings()))
                .toList();
    }
}
