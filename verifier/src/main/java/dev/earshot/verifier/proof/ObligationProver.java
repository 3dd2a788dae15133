package dev.earshot.verifier.proof;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ApiTypeFactory;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.counterexample.Counterexamples;
import dev.earshot.verifier.counterexample.Culprits;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.obligation.ComposedObligation;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.proof.CounterexampleVerdicts.Shown;
import dev.earshot.verifier.proof.ObligationDecision.InSmallGroups;
import dev.earshot.verifier.session.BoundedObligationCheck;
import dev.earshot.verifier.session.Memo;
import dev.earshot.verifier.session.Remainder;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.session.VerificationScheduler;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Bounds;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.ProofSearch;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Prover.Patience;
import dev.earshot.verifier.smt.SmallGroups;
import dev.earshot.verifier.store.KeptText;
import dev.earshot.verifier.store.TaskResultCache;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundRelation;
import java.time.Duration;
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
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that decide obligations. After the {@link BoundedObligationCheck} each has a proof for all n, an executed counterexample
 * to induction, or neither.
 *
 * <p>An obligation is first tried in its own round. If a group refutes that, the composed form takes its place. If its own
 * round only resists the short attempts at a proof, the composed form gets short attempts before the long ones.
 */
public final class ObligationProver {
    private final Session session;
    private final List<ProofObligation> obligations;
    private final Options options;
    private final boolean infers;
    private final TaskResultCache results;
    private final VerificationScheduler scheduler;
    private final Verdict.Proved proved;
    private final Prover prover;
    private final CounterexampleVerdicts counterexamples;
    private final String className;
    private final BiConsumer<ProofObligation, ObligationReport> told;
    private final Remainder remainder;
    private final BoundedObligationCheck boundedCheck;
    private final Memo<Map.Entry<ProofObligation, Patience>, TaskResultCache.Entry<TaskResultCache.Proof>> entries;

    /** The obligations whose decision lacks the search of small groups, so that it is neither final nor stored. */
    private final Map<ProofObligation, Patience> provisional = new ConcurrentHashMap<>();

    /**
     * That all attempts at a proof failed.
     *
     * @param text a hash of the sequent as printed: the outcome quotes its names, which no key has
     * @param wasGranted whether the budget allowed long attempts
     */
    private record Unproved(Outcome.Unknown outcome, String text, boolean wasGranted) {}

    /** An obligation as it is tried: in its own round, or with the earlier rounds of its phase. */
    private record Form(ProofObligation single, Optional<ComposedObligation> composed) {
        Form(ProofObligation single) {
            this(single, Optional.empty());
        }

        ProofObligation asked() {
            return composed.map(ComposedObligation::composed).orElse(single);
        }
    }

    /**
     * @param prover that of the session
     * @param infers whether the verification infers the invariants that open obligations lack
     * @param executors run the counterexamples; there is none for an obligation whose goal no code can evaluate
     * @param culprits which tell the part of a claim that is false
     * @param told is given each obligation as soon as it is decided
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
            BiConsumer<ProofObligation, ObligationReport> told) {
        this.session = session;
        this.obligations = obligations;
        this.options = options;
        this.infers = infers;
        this.results = results;
        this.scheduler = scheduler;
        this.proved = ObligationDecision.proved(session.model());
        this.prover = prover;
        this.counterexamples = new CounterexampleVerdicts(prover, executors, culprits, className);
        this.className = className;
        this.told = told;
        this.remainder = new Remainder(session, scheduler.workers());
        this.boundedCheck = new BoundedObligationCheck(
                prover,
                scheduler,
                obligations,
                session.composed(),
                session.memory(),
                session.groups().least());
        this.entries = new Memo<>(asked -> results.ofProof(asked.getKey(), options.proving(), asked.getValue()));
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
                .filter(each -> storedForm(each, Patience.WHOLE).isEmpty())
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
            decided.put(obligation, prove(obligation, patience, new LongAttemptBudget(List.of()), start));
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
            ObligationDecision decision = decide(obligation, left, budget, broken);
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
        long start = System.nanoTime() - boundedCheck.nanos(obligation);
        if (obligation.alternatives().isEmpty()) {
            ObligationReport report = report(obligation, unknown(unread(obligation)), 0, start, false);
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
                storedForm(obligation, asStored).flatMap(form -> fromStore(form, asStored, budget, start));
        if (known.isPresent()) {
            return known.get();
        }
        Optional<Outcome.Proved> unchecked = boundedCheck.unchecked(obligation);
        if (unchecked.isPresent()) {
            provisional.put(obligation, patience);
            Outcome outcome = unchecked.get();
            return new ObligationDecision(
                    report(obligation, verdictIfPossible(obligation, outcome), outcome.effort(), start, false),
                    Optional.of(obligation.alternatives().get(0)),
                    Optional.of(outcome),
                    false,
                    InSmallGroups.PENDING);
        }
        return options.quick()
                ? passOver(obligation, "a quick check only searches for counterexamples", false, start)
                : besideRefutedGoal(obligation, broken, start)
                        .orElseGet(() -> prove(obligation, patience, budget, start));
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
            Verdict verdict = unknown(needless(obligation, broken).orElseThrow());
            return Optional.of(new ObligationDecision(
                    report(obligation, verdict, 0, start, false),
                    Optional.empty(),
                    Optional.empty(),
                    true,
                    InSmallGroups.NOT_APPLICABLE));
        }
        return boundedCheck
                .small(composed.get().composed())
                .flatMap(SmallGroups::refuted)
                .map(found -> {
                    Verdict verdict = unknown("the solver's counterexample for n=" + found.n()
                            + " was not executed, since a run breaks \"" + goal.orElseThrow() + "\"");
                    return new ObligationDecision(
                            report(obligation, verdict, found.effort(), start, false),
                            Optional.empty(),
                            Optional.of(found),
                            false,
                            InSmallGroups.REFUTED,
                            composed);
                });
    }

    private boolean grants(LongAttemptBudget budget, Form form) {
        return budget.grants(form.asked()) && !isLeftToInference(form);
    }

    /** Inference cuts a composed form that resists the cheap attempts, which costs less than the others. */
    private boolean isLeftToInference(Form form) {
        return infers && form.composed().isPresent();
    }

    /** What is proved without a failing invariant depends on more than this obligation. */
    private boolean isPure(Form form) {
        return !remainder.hasProved(form.asked().alternatives().get(0));
    }

    /** The form of the obligation whose proof is in the store. */
    private Optional<Form> storedForm(ProofObligation obligation, Patience patience) {
        if (stored(obligation, patience).isPresent()) {
            return Optional.of(new Form(obligation));
        }
        return entries.of(Map.entry(obligation, patience)).isStored()
                ? composed(obligation)
                        .filter(form -> stored(form.asked(), patience).isPresent())
                : Optional.empty();
    }

    private Optional<Form> composed(ProofObligation obligation) {
        return session.composed().of(obligation).map(it -> new Form(obligation, Optional.of(it)));
    }

    private Optional<ObligationDecision> fromStore(Form form, Patience patience, LongAttemptBudget budget, long start) {
        ProofObligation obligation = form.single();
        return stored(form.asked(), patience)
                .filter(proof -> isPure(form) && (!proof.isLong() || grants(budget, form)))
                .map(proof -> new ObligationDecision(
                        report(obligation, proved, proof.effort(), start, true),
                        Optional.of(obligation.alternatives().get(proof.alternative())),
                        Optional.empty(),
                        false,
                        proof.hasGap() ? InSmallGroups.HOLDS_WHERE_SEARCHED : InSmallGroups.HOLDS,
                        form.composed()));
    }

    private Optional<TaskResultCache.Proof> stored(ProofObligation obligation, Patience patience) {
        return entries.of(Map.entry(obligation, patience))
                .find()
                .filter(proof -> proof.alternative() >= 0
                        && proof.alternative() < obligation.alternatives().size());
    }

    /** Why an obligation about code that was not read stays open, and what helps. */
    private String unread(ProofObligation obligation) {
        RoundRelation round = session.model().rounds().get(obligation.round());
        List<String> cures = new ArrayList<>();
        if (round.waiting().isEmpty()) {
            cures.add("use the methods of the mailbox and integer arithmetic, as in 2 * in.size() > n()");
        }
        if (!round.isOutputRead()) {
            cures.add("return a value of the state from output(), and format it elsewhere");
        }
        return "\"" + obligation.name() + "\" concerns code that verify cannot read, which may therefore throw; "
                + String.join("; ", cures);
    }

    /** Tries no proof, and shows a small counterexample if there is one. */
    private ObligationDecision passOver(ProofObligation obligation, String why, boolean isNeedless, long start) {
        Form form = new Form(obligation, boundedCheck.composed(obligation));
        Optional<SmallGroups> small = boundedCheck.small(form.asked());
        Optional<Shown> refuted = small.flatMap(SmallGroups::refuted)
                .map(found -> counterexamples.of(obligation, form.composed(), found));
        Verdict verdict = refuted.map(Shown::verdict)
                .orElseGet(() -> new Verdict.Unknown(
                        why, small.flatMap(SmallGroups::held).map(ObligationProver::held), ""));
        return new ObligationDecision(
                report(obligation, verdict, small.map(SmallGroups::effort).orElse(0L), start, false),
                Optional.empty(),
                refuted.map(Shown::model),
                isNeedless && refuted.isEmpty(),
                inSmallGroups(small),
                form.composed());
    }

    /** Tries the obligation's own round, and then, where that has not settled it, its composed form. */
    private ObligationDecision prove(
            ProofObligation obligation, Patience patience, LongAttemptBudget budget, long start) {
        Optional<ObligationDecision> remembered = session.memory().isEmpty()
                ? Optional.empty()
                : fromMemory(new Form(obligation), patience, budget, start)
                        .or(() -> composed(obligation).flatMap(form -> fromMemory(form, patience, budget, start)));
        if (remembered.isPresent()) {
            return remembered.get();
        }
        if (boundedCheck.composed(obligation).isPresent()) {
            return proveComposed(obligation, patience, budget, start);
        }
        Form own = new Form(obligation);
        Memo<Form, Outcome> briefly = new Memo<>(form -> briefly(form.asked()));
        BooleanSupplier isComposedEasily = () -> composed(obligation)
                .filter(form -> briefly.of(form) instanceof Outcome.Proved)
                .isPresent();
        int requests = budget.requests();
        Attempt attempt = attempt(own, patience, budget, () -> !isComposedEasily.getAsBoolean());
        // the attempt has searched larger groups
        if (boundedCheck.composed(obligation).isPresent()) {
            return proveComposed(obligation, patience, budget, start);
        }
        if (attempt.outcome() instanceof Outcome.Unknown && !attempt.isRecalled() && isComposedEasily.getAsBoolean()) {
            Form form = composed(obligation).orElseThrow();
            Outcome outcome = briefly.of(form);
            Attempt composed = new Attempt(outcome, 0, outcome.effort(), false);
            return decision(form, composed, patience, budget, requests, start);
        }
        return decision(own, attempt, patience, budget, requests, start);
    }

    /** The proof that the search for invariants has found from fewer hypotheses, unless a small group refutes the form. */
    private Optional<ObligationDecision> fromMemory(
            Form form, Patience patience, LongAttemptBudget budget, long start) {
        ProofObligation asked = form.asked();
        return Optional.of(asked.alternatives())
                .filter(alternatives -> alternatives.size() == 1 && asked.kind() != Obligation.Kind.POSSIBLE)
                .flatMap(alternatives -> session.memory().recalled(alternatives.get(0)))
                .filter(any ->
                        boundedCheck.small(asked).flatMap(SmallGroups::refuted).isEmpty())
                .map(proof -> new Attempt(proof, 0, proof.effort(), false))
                .map(attempt -> decision(form, attempt, patience, budget, budget.requests(), start));
    }

    private ObligationDecision proveComposed(
            ProofObligation obligation, Patience patience, LongAttemptBudget budget, long start) {
        Form form = composed(obligation).orElseThrow();
        int requests = budget.requests();
        return decision(form, attempt(form, patience, budget, () -> true), patience, budget, requests, start);
    }

    /** The short attempts at a proof. A counterexample in a small group overrules their proof. */
    private Outcome briefly(ProofObligation asked) {
        Outcome outcome = ProofSearch.Goal.briefly(prover, asked.alternatives().get(0));
        return outcome instanceof Outcome.Proved
                ? boundedCheck
                        .small(asked)
                        .flatMap(SmallGroups::refuted)
                        .map(Outcome.class::cast)
                        .orElse(outcome)
                : outcome;
    }

    /**
     * What the prover says of one form.
     *
     * @param outcome null if the last alternative was proved only of groups that may not exist
     * @param alternative the one that was proved; -1 if none was
     * @param isRecalled whether it is a failure from the store
     */
    private record Attempt(@Nullable Outcome outcome, int alternative, long effort, boolean isRecalled) {}

    /** @param needsLong is asked before the long attempts */
    private Attempt attempt(Form form, Patience patience, LongAttemptBudget budget, BooleanSupplier needsLong) {
        ProofObligation asked = form.asked();
        Optional<SmallGroups> small = boundedCheck.small(asked);
        Optional<Unproved> before = failures(form, patience)
                .flatMap(TaskResultCache.Entry::find)
                .filter(it -> it.text().equals(text(asked)) && it.wasGranted() == grants(budget, form));
        if (before.isPresent()) {
            return new Attempt(
                    before.get().outcome(), -1, before.get().outcome().effort(), true);
        }
        Outcome outcome = null;
        long effort = 0;
        for (Sequent sequent : asked.alternatives()) {
            if (small.isEmpty()) {
                outcome = session.prove(sequent);
            } else if (!isPure(form)) {
                outcome = session.prove(small.get(), patience);
            } else if (isLeftToInference(form)) {
                outcome = boundedCheck.proveBeforeCutting(asked);
            } else {
                outcome = boundedCheck.prove(asked, patience, () -> needsLong.getAsBoolean() && grants(budget, form));
            }
            effort += outcome.effort();
            if (outcome instanceof Outcome.Proved && isOfNoGroup(asked, sequent)) {
                outcome = null;
            } else if (outcome instanceof Outcome.Proved) {
                return new Attempt(outcome, asked.alternatives().indexOf(sequent), effort, false);
            }
        }
        return new Attempt(outcome, -1, effort, false);
    }

    /** The entry that says that all attempts at this form, and the short ones at the composed form, have failed. */
    private Optional<TaskResultCache.Entry<Unproved>> failures(Form form, Patience patience) {
        ProofObligation asked = form.asked();
        return boundedCheck
                .small(asked)
                .filter(it -> isPure(form) && it.refuted().isEmpty())
                .map(any -> results.of(
                        Unproved.class,
                        () -> List.of(
                                asked.alternatives(),
                                session.composed().sequent(form.single()),
                                boundedCheck.searchedWith(asked),
                                options.proving(),
                                patience)));
    }

    /**
     * Judges an attempt, and stores it.
     *
     * @param requests how often the budget had been asked before the attempt
     */
    private ObligationDecision decision(
            Form form, Attempt attempt, Patience patience, LongAttemptBudget budget, int requests, long start) {
        ProofObligation asked = form.asked();
        Outcome outcome = attempt.outcome();
        Verdict verdict;
        if (outcome instanceof Outcome.Refuted refuted && asked.kind() != Obligation.Kind.POSSIBLE) {
            Shown shown = counterexamples.of(form.single(), form.composed(), refuted);
            verdict = shown.verdict();
            outcome = shown.model();
        } else {
            verdict = verdictIfPossible(asked, outcome);
        }
        InSmallGroups bounded = inSmallGroups(boundedCheck.small(asked));
        boolean hasGap = bounded == InSmallGroups.HOLDS_WHERE_SEARCHED;
        if (session.isCancelled()) {
            verdict = verdict.isGood()
                    ? unknown("cancelled, perhaps before the premises were known to be possible")
                    : verdict;
        } else if (verdict.isGood() && isPure(form)) {
            entries.of(Map.entry(asked, patience))
                    .keep(new TaskResultCache.Proof(
                            attempt.effort(), attempt.alternative(), budget.requests() > requests, hasGap));
        } else if (outcome instanceof Outcome.Unknown open && !attempt.isRecalled()) {
            failures(form, patience)
                    .filter(TaskResultCache.Entry::isStored)
                    .ifPresent(it -> it.keep(new Unproved(open, text(asked), grants(budget, form))));
        }
        return new ObligationDecision(
                report(form.single(), verdict, attempt.effort(), start, attempt.isRecalled()),
                Optional.of(attempt.alternative())
                        .filter(index -> index >= 0)
                        .map(form.single().alternatives()::get),
                Optional.ofNullable(outcome),
                false,
                bounded,
                form.composed());
    }

    private InSmallGroups inSmallGroups(Optional<SmallGroups> search) {
        if (search.isEmpty()) {
            return InSmallGroups.NOT_APPLICABLE;
        }
        if (search.get().refuted().isPresent()) {
            return InSmallGroups.REFUTED;
        }
        return search.get().hasGapUpTo(options.proving().nCheck())
                ? InSmallGroups.HOLDS_WHERE_SEARCHED
                : InSmallGroups.HOLDS;
    }

    private static String text(ProofObligation obligation) {
        return KeptText.hash(obligation.alternatives().toString());
    }

    /** Whether it speaks only of larger groups than are known to be allowed, of which everything is true. */
    private boolean isOfNoGroup(ProofObligation obligation, Sequent sequent) {
        return obligation.kind() == Obligation.Kind.POSSIBLE
                && session.possibility(sequent.hypotheses()) != Session.Possibility.SEEN;
    }

    private ObligationReport report(
            ProofObligation obligation, Verdict verdict, long effort, long start, boolean cached) {
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        return new ObligationReport(
                obligation.name(), ApiTypeFactory.place(className, obligation.where()), verdict, effort, time, cached);
    }

    /** A proof counts only if its premises are known to be possible. */
    private Verdict verdictIfPossible(ProofObligation obligation, @Nullable Outcome outcome) {
        Verdict verdict = verdict(obligation, outcome);
        if (!(verdict instanceof Verdict.Proved)) {
            return verdict;
        }
        return switch (session.possibility(obligation)) {
            case SEEN -> verdict;
            case NONE -> new Verdict.Vacuous("the premises contradict each other for every n, so any proof is vacuous");
            case NOT_KNOWN ->
                unknown("there is a proof, but no group was found that satisfies its premises, " + searched()
                        + ", so it may be vacuous");
        };
    }

    private Verdict verdict(ProofObligation obligation, @Nullable Outcome outcome) {
        if (outcome instanceof Outcome.Proved) {
            return proved;
        }
        if (obligation.kind() == Obligation.Kind.POSSIBLE) {
            return switch (session.possibility(obligation)) {
                case NONE -> new Verdict.Vacuous(whyImpossible(obligation));
                case SEEN ->
                    unknown("it is possible in small groups; that it is in all of n >= "
                            + Math.max(4, session.groups().least())
                            + " is not shown by letting all hear"
                            + " of all, of all that are alive, of the coordinator, of themselves, of all others, or of"
                            + " nobody");
                case NOT_KNOWN -> unknown("no heard-of sets were found that satisfy it, " + searched());
            };
        }
        Outcome.Unknown unknown = (Outcome.Unknown) Objects.requireNonNull(outcome);
        return new Verdict.Unknown(unknown.reason(), unknown.held().map(ObligationProver::held), unknown.leaf());
    }

    /** The condition on heard-of sets is the last premise. */
    private String whyImpossible(ProofObligation obligation) {
        var premises = obligation.consistent();
        if (session.possibility(premises.subList(0, premises.size() - 1)) != Session.Possibility.NONE) {
            return "no heard-of sets satisfy it for any n, so any proof is vacuous";
        }
        return "what is to hold at the start of this round is contradictory, so any proof is vacuous"
                + (session.model().places().opening() > 0
                        ? "; good rounds start after the opening, so state its effect with spec.step"
                        : "");
    }

    private static Verdict.Held held(Outcome.Held held) {
        Bounds bounds = held.bounds();
        return new Verdict.Held(
                held.from(), held.to(), bounds.smallest(), bounds.largest(), bounds.further(), bounds.values());
    }

    private static Verdict unknown(String why) {
        return new Verdict.Unknown(why, Optional.empty(), "");
    }

    /** Where what satisfies premises was searched, as a clause. */
    private String searched() {
        return session.groups().allowed().isEmpty()
                ? "and none that the constraints allow at all"
                : "among those of " + session.groups()
                        + ", with few values and integers near 0 and the constants in the code";
    }

    /** Which parts of the claim that the run breaks are false, as reports say it. */
    public static List<Verdict.FalsePart> parts(Culprits culprits, String className, Trace trace) {
        return culprits.of(trace).stream()
                .map(part -> new Verdict.FalsePart(
                        part.text(), ApiTypeFactory.place(className, part.where()), part.bindings()))
                .toList();
    }
}
