package dev.earshot.verifier.proof;

import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.ApiTypeFactory;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.counterexample.Culprits;
import dev.earshot.verifier.counterexample.Execution;
import dev.earshot.verifier.counterexample.IntegerShrinker;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.proof.ObligationDecision.InSmallGroups;
import dev.earshot.verifier.session.BoundedObligationCheck;
import dev.earshot.verifier.session.Memo;
import dev.earshot.verifier.session.Remainder;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.session.VerificationScheduler;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Bounds;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Prover.Patience;
import dev.earshot.verifier.smt.SmallGroups;
import dev.earshot.verifier.store.KeptText;
import dev.earshot.verifier.store.TaskResultCache;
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
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The tasks that decide obligations. After the {@link BoundedObligationCheck} each has a proof for all n, an executed counterexample
 * to induction, or neither.
 */
public final class ObligationProver {
    private final Session session;
    private final List<ProofObligation> obligations;
    private final Options options;
    private final TaskResultCache results;
    private final VerificationScheduler scheduler;
    private final Verdict.Proved proved;
    private final BiFunction<ProofObligation, Structure, Execution> counterexamples;
    private final Culprits culprits;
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

    /**
     * @param prover that of the session
     * @param culprits which tell the part of a claim that is false
     * @param told is given each obligation as soon as it is decided
     */
    public ObligationProver(
            Session session,
            Prover prover,
            List<ProofObligation> obligations,
            Options options,
            TaskResultCache results,
            VerificationScheduler scheduler,
            BiFunction<ProofObligation, Structure, Execution> counterexamples,
            Culprits culprits,
            String className,
            BiConsumer<ProofObligation, ObligationReport> told) {
        this.session = session;
        this.obligations = obligations;
        this.options = options;
        this.results = results;
        this.scheduler = scheduler;
        this.proved = ObligationDecision.proved(session.model());
        this.counterexamples = counterexamples;
        this.culprits = culprits;
        this.className = className;
        this.told = told;
        this.remainder = new Remainder(session, scheduler.workers());
        this.boundedCheck = new BoundedObligationCheck(
                prover, scheduler, obligations, session.groups().least());
        this.entries = new Memo<>(asked -> results.ofProof(asked.getKey(), options.proving(), asked.getValue()));
    }

    /** By obligation, the fewest processes in a counterexample, which may be no state that the code can be in. */
    public Map<ProofObligation, Integer> refuted() {
        return boundedCheck.refuted(any -> true);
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
                .filter(each -> stored(each, Patience.WHOLE).isEmpty())
                .collect(Collectors.toSet());
        if (!boundedCheck.passes(fresh::contains)) {
            return Optional.empty();
        }
        Map<ProofObligation, ObligationDecision> decided = decide(Patience.WHOLE, any -> Optional.empty(), whenQueued);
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
            decided.put(obligation, prove(obligation, patience, new LongAttemptBudget(List.of()), true, start));
        });
        return Optional.of(new ObligationDecisions(decided));
    }

    /** Decides the obligations, and passes over those that these refuted claims make needless. */
    public ObligationDecisions decide(Set<String> broken) {
        Map<ProofObligation, Integer> refuted = refuted();
        boolean isShaken = obligations.stream()
                .filter(ProofObligation::isFoundation)
                .anyMatch(each -> broken.contains(each.claim()) || refuted.containsKey(each));
        return new ObligationDecisions(
                decide(isShaken ? Patience.LITTLE : Patience.WHOLE, each -> needless(each, broken), () -> {}));
    }

    /** Why a proof of the obligation would say nothing; empty if it would be useful. */
    private Optional<String> needless(ProofObligation obligation, Set<String> broken) {
        // where code throws in one place, it may be right in all others
        if (broken.contains(obligation.claim()) && !obligation.claim().equals(Obligations.DEFINEDNESS)) {
            return Optional.of("no proof was attempted, since a run breaks \"" + obligation.claim() + "\"");
        }
        return session.model().claims().stream()
                .filter(claim -> (claim.isInvariant() || claim.isLemma()) && broken.contains(claim.name()))
                .filter(claim -> obligation.restsOnInvariants())
                .findFirst()
                .map(claim -> "no proof was attempted, since it rests on \"" + claim.name() + "\", which a run breaks");
    }

    private Map<ProofObligation, ObligationDecision> decide(
            Patience patience, Function<ProofObligation, Optional<String>> needless, Runnable whenQueued) {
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
                    Future<Map<ProofObligation, ObligationDecision>> task = scheduler.first(
                            budgetOf(sharing.get(0)), () -> inTurn(sharing, patience, budget, needless));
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
            List<ProofObligation> sharing,
            Patience patience,
            LongAttemptBudget budget,
            Function<ProofObligation, Optional<String>> needless) {
        Map<ProofObligation, ObligationDecision> decided = new HashMap<>();
        Patience left = patience;
        for (ProofObligation obligation : sharing) {
            ObligationDecision decision = decide(obligation, left, budget, needless.apply(obligation));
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
            ProofObligation obligation, Patience patience, LongAttemptBudget budget, Optional<String> needless) {
        long start = System.nanoTime() - boundedCheck.nanos(obligation);
        if (obligation.alternatives().isEmpty()) {
            ObligationReport report = report(obligation, unknown(unread(obligation)), 0, start, false);
            return new ObligationDecision(
                    report, Optional.empty(), Optional.empty(), false, InSmallGroups.NOT_APPLICABLE);
        }
        if (needless.isPresent()) {
            return passOver(obligation, needless.get(), true, start);
        }
        // what is proved without a failing invariant depends on more than this obligation
        boolean isPure = !remainder.hasProved(obligation.alternatives().get(0));
        Optional<TaskResultCache.Proof> proof =
                isPure ? stored(obligation, options.quick() ? Patience.WHOLE : patience) : Optional.empty();
        if (proof.isPresent() && (!proof.get().isLong() || budget.grants(obligation))) {
            return new ObligationDecision(
                    report(obligation, proved, proof.get().effort(), start, true),
                    Optional.of(obligation.alternatives().get(proof.get().alternative())),
                    Optional.empty(),
                    false,
                    proof.get().hasGap() ? InSmallGroups.HOLDS_WHERE_SEARCHED : InSmallGroups.HOLDS);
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
                : prove(obligation, patience, budget, isPure, start);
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
        Optional<SmallGroups> small = boundedCheck.small(obligation);
        Optional<Outcome.Refuted> refuted = small.flatMap(SmallGroups::refuted);
        Verdict verdict = refuted.map(found -> executed(obligation, found.structure()))
                .orElseGet(() -> new Verdict.Unknown(
                        why, small.flatMap(SmallGroups::held).map(ObligationProver::held), ""));
        return new ObligationDecision(
                report(obligation, verdict, small.map(SmallGroups::effort).orElse(0L), start, false),
                Optional.empty(),
                refuted.map(found -> found),
                isNeedless && refuted.isEmpty(),
                inSmallGroups(small));
    }

    private ObligationDecision prove(
            ProofObligation obligation, Patience patience, LongAttemptBudget budget, boolean isPure, long start) {
        Optional<SmallGroups> small = boundedCheck.small(obligation);
        Optional<TaskResultCache.Entry<Unproved>> attempts = small.filter(
                        it -> isPure && it.refuted().isEmpty())
                .map(any -> results.of(
                        Unproved.class,
                        () -> List.of(
                                obligation.alternatives(),
                                boundedCheck.searchedWith(obligation),
                                options.proving(),
                                patience)));
        Optional<Unproved> before = attempts.flatMap(TaskResultCache.Entry::find)
                .filter(it -> it.text().equals(text(obligation)) && it.wasGranted() == budget.grants(obligation));
        int requests = budget.requests();
        Outcome outcome = null;
        Sequent shown = null;
        long effort = 0;
        for (Sequent sequent : obligation.alternatives()) {
            if (before.isPresent()) {
                outcome = before.get().outcome();
            } else if (small.isEmpty()) {
                outcome = session.prove(sequent);
            } else {
                outcome = isPure
                        ? boundedCheck.prove(obligation, patience, () -> budget.grants(obligation))
                        : session.prove(small.get(), patience);
            }
            effort += outcome.effort();
            if (outcome instanceof Outcome.Proved && isOfNoGroup(obligation, sequent)) {
                outcome = null;
            } else if (outcome instanceof Outcome.Proved) {
                shown = sequent;
                break;
            }
        }
        Verdict verdict = verdictIfPossible(obligation, outcome);
        InSmallGroups bounded = inSmallGroups(small);
        boolean hasGap = bounded == InSmallGroups.HOLDS_WHERE_SEARCHED;
        if (session.isCancelled()) {
            verdict = verdict.isGood()
                    ? unknown("cancelled, perhaps before the premises were known to be possible")
                    : verdict;
        } else if (verdict.isGood() && isPure) {
            entries.of(Map.entry(obligation, patience))
                    .keep(new TaskResultCache.Proof(
                            effort, obligation.alternatives().indexOf(shown), budget.requests() > requests, hasGap));
        } else if (outcome instanceof Outcome.Unknown open && before.isEmpty()) {
            attempts.filter(TaskResultCache.Entry::isStored)
                    .ifPresent(it -> it.keep(new Unproved(open, text(obligation), budget.grants(obligation))));
        }
        return new ObligationDecision(
                report(obligation, verdict, effort, start, before.isPresent()),
                Optional.ofNullable(shown),
                Optional.ofNullable(outcome),
                false,
                bounded);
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
        if (outcome instanceof Outcome.Refuted refuted) {
            return executed(obligation, refuted.structure());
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

    private Verdict executed(ProofObligation obligation, Structure structure) {
        Execution execution = counterexamples.apply(obligation, structure);
        if (execution instanceof Execution.Reproduced
                && counterexamples.apply(obligation, IntegerShrinker.in(structure, obligation))
                        instanceof Execution.Reproduced smaller) {
            execution = smaller;
        }
        if (execution instanceof Execution.Reproduced reproduced) {
            List<Verdict.FalsePart> parts = parts(culprits, className, reproduced.trace());
            return reproduced.trace().schedule().start().isPresent()
                    ? new Verdict.NotInductive(reproduced.trace(), parts, "")
                    : new Verdict.Refuted(reproduced.trace(), parts);
        }
        String why = execution instanceof Execution.Undefined undefined
                ? undefined.why()
                : ((Execution.OnlyWithFreeChoice) execution).why();
        return unknown(why);
    }
}
