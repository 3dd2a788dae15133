package dev.earshot.verifier.pipeline.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.infer.clauses.UnspokenFields;
import dev.earshot.verifier.infer.search.InvariantSearch;
import dev.earshot.verifier.infer.search.InvariantSearchListener;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import dev.earshot.verifier.pipeline.proof.InferredLemmas;
import dev.earshot.verifier.pipeline.proof.LemmaSampling;
import dev.earshot.verifier.pipeline.proof.LostProofs;
import dev.earshot.verifier.pipeline.proof.ObligationDecision;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.StoredTerm;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.verdict.account.ClaimStatusTable;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the search for the invariants that a specification lacks, and decides all obligations anew with them. They are
 * used only if each of their own obligations is proved, and no proof is lost.
 *
 * @param <P> the processes
 */
final class InvariantStrengthening<P extends RoundProcess<?, ?>> {
    /** Told results get at most this share of a pass: their lemmas are simple, and a false goal uses it all up. */
    private static final double SHARE_OF_TOLD_RESULTS = 0.2;

    private final ProofProblem<P> stated;
    private final VerificationServices services;
    private final ObligationDecisions before;
    private final Predicate<RunSearches.Suspicion> findsRun;
    private final BiConsumer<ProofObligation, InferredLemmas> resists;

    /**
     * A search that has ended.
     *
     * @param fault the note on an exception that has ended it
     * @param proofs decides all obligations with its lemmas, which takes effort
     */
    private record Search<P extends RoundProcess<?, ?>>(
            boolean hasClosedAny,
            Set<String> worthRetrying,
            Optional<String> fault,
            Supplier<SystemProofs<P>> proofs) {}

    /** Counts the work of a search whose goals are no claims of the author's, and so tells of none. */
    private final class SilentListener implements InvariantSearchListener {
        @Override
        public void at(int done, int total, String task) {
            services.progress().at(done, total, task);
        }

        @Override
        public void worked(long units) {
            services.scheduler().meter().spend(units);
        }

        @Override
        public boolean affords(long units) {
            services.budget().draw(units);
            return !services.budget().isSpent();
        }
    }

    /**
     * @param findsRun searches a run against a claim for this reason; one ends the inference
     * @param resists is given the goal and the lemmas so far once the first pass takes long
     */
    InvariantStrengthening(
            ProofProblem<P> stated,
            VerificationServices services,
            ObligationDecisions before,
            Predicate<RunSearches.Suspicion> findsRun,
            BiConsumer<ProofObligation, InferredLemmas> resists) {
        this.resists = resists;
        this.findsRun = findsRun;
        this.stated = stated;
        this.services = services;
        this.before = before;
    }

    /**
     * Whether an open obligation is false of its own round, or may be, so that an invariant may close it or divide its
     * proof. None helps where the prover fails on a single round that holds in small groups.
     */
    static boolean mayHelp(ObligationDecisions decisions) {
        return decisions.byObligation().entrySet().stream()
                .anyMatch(each -> each.getKey().restsOnInvariants() && mayHelp(each.getValue()));
    }

    private static boolean mayHelp(ObligationDecision decision) {
        Outcome outcome = decision.outcome().orElse(null);
        boolean mayBeFalse = decision.composed().isPresent()
                || decision.smallGroups() == ObligationDecision.InSmallGroups.HOLDS_WHERE_SEARCHED;
        return outcome instanceof Outcome.Refuted || (outcome instanceof Outcome.Unknown && mayBeFalse);
    }

    /**
     * Searches invariants, and proves them. A search from saved lemmas comes first. If it leaves something open, the
     * search without them follows, so that no file loses a proof. A second pass, by rounds, is last.
     */
    SystemProofs<P> searched(SavedLemmas<P> saved) {
        if (!services.scheduler().isCancelled()) {
            services.progress().inferring();
        }
        Optional<SystemProofs<P>> extended = saved.extended(this);
        if (extended.filter(SystemProofs::isAllProved).isPresent()) {
            return extended.get();
        }
        SystemProofs<P> start = new SystemProofs<>(stated, before);
        Search<P> anew = search(start, any -> true, InvariantSearch.Pass.BY_PHASES, this::tellOpen);
        SystemProofs<P> byPhases = anew.proofs().get();
        SystemProofs<P> proved = anew.worthRetrying().isEmpty() || byPhases.isAllProved()
                ? byPhases
                : searchedByRounds(byPhases, anew.worthRetrying());
        return extended.filter(it -> proved.unproved().containsAll(it.unproved()))
                .orElse(proved);
    }

    /**
     * Goes on from the lemmas of a file. Nobody is told of a failure, since the search without them follows. The budget
     * grows by this pass, so that a stale file takes nothing from that search.
     */
    SystemProofs<P> searchedFrom(SystemProofs<P> known) {
        services.budget().add(effort());
        return search(known, any -> true, InvariantSearch.Pass.BY_PHASES, (open, reason) -> {})
                .proofs()
                .get();
    }

    /**
     * Adds to proofs of everything the invariants from which these further goals follow. The goals only guide the search,
     * and are no claims of the result.
     *
     * @return empty if the proofs stay as they are; after a fault of the search, the same proofs with a note on it
     */
    Optional<SystemProofs<P>> searchedFor(SystemProofs<P> known, List<GuidedClaim> goals) {
        Prover prover = services.scheduler().prover(services.options().proving(), Attempt.Stage.INFERENCE);
        InvariantSearch.InferenceResult found;
        try {
            found = run(
                    known.problem().system().with(goals),
                    proved(known.decisions()),
                    prover,
                    InvariantSearch.Pass.BY_PHASES,
                    (long) (SHARE_OF_TOLD_RESULTS * effort()),
                    new SilentListener());
        } catch (RuntimeException e) {
            return Optional.of(
                    new SystemProofs<>(known.problem(), known.decisions(), Optional.empty(), List.of(fault(e))));
        }
        InferredLemmas lemmas =
                known.problem().lemmas().and(InferredLemmas.of(found.invariants(), List.of(), stated.system()));
        return found.invariants().isEmpty()
                ? Optional.empty()
                : Optional.of(proved(lemmas, Optional.empty(), List.of()))
                        .filter(it -> it.isAllProved() && it.problem().lemmas().equals(lemmas));
    }

    /**
     * Goes on from these proofs without composing rounds, with what is left of the budget. A composed goal takes many lemmas at a time, and a
     * false one among them undoes the choice. The result counts only if it proves more, and all that was proved.
     *
     * @param claims those that are tried again, besides what all claims rest on
     */
    private SystemProofs<P> searchedByRounds(SystemProofs<P> known, Set<String> claims) {
        if (services.scheduler().isCancelled() || services.budget().isSpent()) {
            return known;
        }
        services.progress().inferringByRounds();
        Search<P> again = search(
                known,
                each -> each.isFoundation() || claims.contains(each.claim()),
                InvariantSearch.Pass.BY_ROUNDS,
                (open, reason) -> {});
        if (!again.hasClosedAny()) {
            List<String> notes = Stream.concat(known.notes().stream(), again.fault().stream())
                    .toList();
            return new SystemProofs<>(known.problem(), known.decisions(), known.openGoal(), notes);
        }
        SystemProofs<P> proved = again.proofs().get();
        boolean isBetter = known.unproved().containsAll(proved.unproved())
                && !known.unproved().equals(proved.unproved());
        return isBetter ? proved : known;
    }

    /**
     * Searches the invariants that these proofs lack for the wanted obligations.
     *
     * @param failed is given the first goal that the search gives up
     */
    private Search<P> search(
            SystemProofs<P> known,
            Predicate<ProofObligation> wanted,
            InvariantSearch.Pass pass,
            BiConsumer<InvariantSearch.FirstOpenGoal, InvariantSearch.StopReason> failed) {
        ObligationDecisions decided = known.decisions();
        Prover prover = services.scheduler().prover(services.options().proving(), Attempt.Stage.INFERENCE);
        long effort = effort();
        InferenceProgress progress = new InferenceProgress(
                stated,
                services,
                effort,
                known.problem().lemmas(),
                decided,
                suspicion -> {
                    if (findsRun.test(suspicion)) {
                        prover.cancel();
                    }
                },
                (goal, lemmas) -> {
                    if (pass == InvariantSearch.Pass.BY_PHASES && !prover.isCancelled()) {
                        resists.accept(goal, lemmas);
                    }
                },
                failed);
        progress.tell(progress.with(List.of(), List.of()));
        Set<String> skipped = new HashSet<>(proved(decided));
        known.problem().obligations().stream().filter(wanted.negate()).forEach(each -> skipped.add(each.name()));
        InvariantSearch.InferenceResult found;
        try {
            found = run(known.problem().system(), skipped, prover, pass, effort, progress);
        } catch (RuntimeException e) {
            // the verdicts from the stated invariants do not depend on the search
            String fault = fault(e);
            return new Search<>(false, Set.of(), Optional.of(fault), () -> unchanged(fault));
        } finally {
            services.progress().searched();
        }
        if (prover.isCancelled() && !services.scheduler().isCancelled()) {
            // a run breaks a claim, and a refutation is reported without inferred lemmas
            return new Search<>(false, Set.of(), Optional.empty(), () -> new SystemProofs<>(stated, before));
        }
        List<String> notes = switch (found.ending()) {
            case PROVED, CANCELLED -> List.of();
            case STUCK, EXHAUSTED -> List.of(advice(stated, reason(found.ending()), ""));
            case REFUTED -> List.of("inference stopped, as one of its random runs breaks a claim; try earshot sample");
        };

        return new Search<>(
                !found.closed().isEmpty(),
                found.worthRetrying(),
                Optional.empty(),
                () -> proved(progress.with(found.invariants(), found.steps()), found.open(), notes));
    }

    private long effort() {
        return services.scaled(InvariantSearch.EFFORT);
    }

    /** Searches for the obligations of the system that have none of these names. */
    private InvariantSearch.InferenceResult run(
            RoundSystem system,
            Set<String> skipped,
            Prover prover,
            InvariantSearch.Pass pass,
            long effort,
            InvariantSearchListener listener) {
        Session session = stated.session().about(system, prover);
        InvariantSearch.Reserved reserved = new InvariantSearch.Reserved(taken(stated), skipped);
        return DeepStack.call(() -> InvariantSearch.run(
                stated.protocol(), stated.instances()::among, session, prover, reserved, pass, effort, listener));
    }

    private static String fault(RuntimeException e) {
        return "the search for invariants failed; please report it with the algorithm: " + e;
    }

    private void tellOpen(InvariantSearch.FirstOpenGoal open, InvariantSearch.StopReason reason) {
        services.progress()
                .gaveUp(
                        open.obligation().located(),
                        OpenGoalExample.executed(stated, open),
                        open.unrelatedFields(),
                        advice(stated, reason(reason), NextStatement.forOpenGoal(open.obligation())));
    }

    private static String reason(InvariantSearch.StopReason ending) {
        return ending == InvariantSearch.StopReason.STUCK
                ? "inference found no invariants for the open goal"
                : "inference reached its budget, which --effort raises";
    }

    /** Why a goal is open, and any next step; in place of that, the state of which no lemma can speak, if there is any. */
    static String advice(ProofProblem<?> stated, String reason, String next) {
        List<String> unspoken = UnspokenFields.of(stated.protocol(), stated.system());
        return unspoken.isEmpty()
                ? reason + (next.isEmpty() ? "" : "; " + next)
                : reason + ", and it has no lemmas about " + String.join(", or about ", unspoken)
                        + "; if the proof depends on that state, all invariants about it must be stated";
    }

    /** Checks and proves lemmas, wherever they come from. */
    SystemProofs<P> proved(InferredLemmas lemmas, Optional<InvariantSearch.FirstOpenGoal> open, List<String> notes) {
        if (lemmas.isEmpty() || services.scheduler().isCancelled()) {
            return new SystemProofs<>(stated, before, open, notes);
        }
        Optional<String> fault = malformed(lemmas)
                .map(name -> '"' + name + "\" is not a new claim about a state")
                .or(() -> LemmaSampling.broken(stated, services, lemmas.claims()).stream()
                        .findFirst()
                        .map(name -> "a run breaks \"" + name + '"'));
        if (fault.isPresent()) {
            return rejected(fault.get());
        }
        ProofProblem<P> stronger = stated.with(lemmas, services);
        ProblemProgress progress = new ProblemProgress(stronger, services);
        ObligationDecisions decided = progress.prover().decide(Set.of());
        if (new LostProofs(stated, decided).restoreFrom(before)) {
            decided = progress.prover().decide(Set.of());
        }
        Set<String> wereProved = proved(before);
        for (Map.Entry<ProofObligation, ObligationDecision> each :
                decided.byObligation().entrySet()) {
            if (!each.getValue().isProved()
                    && (stronger.isInferred(each.getKey())
                            || wereProved.contains(each.getKey().name()))) {
                String why = '"' + each.getKey().name() + "\" is "
                        + each.getValue().report().verdict().strength();
                boolean isOfSteps = each.getKey().kind() == ProofObligation.Kind.LINK
                        && !lemmas.steps().isEmpty()
                        && !lemmas.invariants().isEmpty();
                return isOfSteps ? provedWithoutSteps(lemmas, why, open, notes) : rejected("with it, " + why);
            }
        }
        progress.tellAll(decided);
        return decided.areProved()
                ? new SystemProofs<>(stronger, decided)
                : new SystemProofs<>(stronger, decided, open, notes);
    }

    /** A step of a termination that is not proved again must not cost the proofs of safety. */
    private SystemProofs<P> provedWithoutSteps(
            InferredLemmas lemmas, String why, Optional<InvariantSearch.FirstOpenGoal> open, List<String> notes) {
        String note = "the inferred steps of good rounds are not used: with them, " + why;
        return proved(
                lemmas.withoutSteps(),
                open,
                Stream.concat(notes.stream(), Stream.of(note)).toList());
    }

    /** The names of the obligations that are proved. */
    private static Set<String> proved(ObligationDecisions decisions) {
        return decisions.byObligation().values().stream()
                .filter(ObligationDecision::isProved)
                .map(each -> each.report().name())
                .collect(Collectors.toSet());
    }

    /** Induction is unsound for a formula about heard-of sets or the next state, as these change their meaning. */
    private Optional<String> malformed(InferredLemmas lemmas) {
        Set<String> taken = taken(stated);
        for (InferredLemmas.Invariant each : lemmas.invariants()) {
            if (!taken.add(each.name()) || !isOfState(each.at().values())) {
                return Optional.of(each.name());
            }
        }
        return lemmas.steps().stream()
                .filter(step -> !isOfState(step.at().values()))
                .findFirst()
                .map(step ->
                        stated.system().terminations().get(step.termination()).name());
    }

    private boolean isOfState(Collection<StoredTerm> formulas) {
        return formulas.stream()
                .map(StoredTerm::term)
                .allMatch(it ->
                        it.free().isEmpty() && Rewriting.functions(it).stream().allMatch(stated.system()::isOfState));
    }

    /** The names that no lemma may have: obligations, runs and the proofs of parts refer to a claim by its name. */
    static Set<String> taken(ProofProblem<?> stated) {
        Set<String> taken = FoundNames.taken(stated.system());
        ClaimStatusTable.of(stated.protocol().spec()).entries().forEach(it -> taken.add(it.name()));
        stated.system().settled().forEach(part -> taken.addAll(part.claims()));
        taken.addAll(List.of(Obligations.DEFINEDNESS, Violation.DEFINEDNESS));
        return taken;
    }

    private SystemProofs<P> rejected(String why) {
        return unchanged("what was inferred is not used: " + why);
    }

    private SystemProofs<P> unchanged(String note) {
        return new SystemProofs<>(stated, before, Optional.empty(), List.of(note));
    }
}
