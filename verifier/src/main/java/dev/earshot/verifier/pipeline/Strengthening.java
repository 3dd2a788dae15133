package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.account.Account;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.inference.search.Search;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.pipeline.Proofs.Decision;
import dev.earshot.verifier.runs.RunSearches;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.store.StoredTerm;
import dev.earshot.verifier.transition.DeepStack;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Asks the search for the invariants that a specification lacks, and decides all obligations anew with them. They are
 * used only if each of their own obligations is proved, and no proof is lost.
 *
 * @param <P> the processes
 */
final class Strengthening<P extends RoundProcess<?, ?>> {
    /**
     * The obligations that the report is to have.
     *
     * @param open the goal that the search could not close
     */
    record Result<P extends RoundProcess<?, ?>>(
            Context<P> context,
            Map<ProofObligation, Decision> decided,
            Optional<Search.Open> open,
            List<String> notes) {
        boolean isAllProved() {
            return Verification.areProved(decided);
        }
    }

    private final Context<P> stated;
    private final Map<ProofObligation, Decision> before;

    Strengthening(Context<P> stated, Map<ProofObligation, Decision> before) {
        this.stated = stated;
        this.before = before;
    }

    /** Whether an obligation is false, and an invariant may change that. None helps where only the prover fails. */
    boolean mayHelp() {
        return before.entrySet().stream()
                .anyMatch(each -> each.getKey().restsOnInvariants()
                        && each.getValue().outcome().orElse(null) instanceof Outcome.Refuted);
    }

    /** Searches invariants beside the last runs, and proves them. Empty if a run breaks a claim. */
    Optional<Result<P>> searchedBeside(RunSearches<P> runs) {
        Prover prover = stated.scheduler.prover(stated.options.proving());
        LastSearches last = new LastSearches(runs, prover::cancel);
        if (stated.options.threads() > 1) {
            last.start();
        } else if (!last.findNothing()) {
            return Optional.empty();
        }
        Search.Found found;
        try {
            found = searched(prover);
        } catch (RuntimeException e) {
            // the verdicts from the stated invariants do not depend on the search
            return last.findNothing()
                    ? Optional.of(
                            unchanged("the search for invariants failed; please report it with the algorithm: " + e))
                    : Optional.empty();
        }
        boolean closesAll = before.entrySet().stream()
                .allMatch(each -> each.getValue().isProved()
                        || found.closed().contains(each.getKey().name()));
        if (!closesAll) {
            return last.findNothing() ? Optional.of(proved(found)) : Optional.empty();
        }
        Result<P> result = last.suspendedFor(() -> proved(found), Result::isAllProved);
        // a run beside a proof is kept, to be reported as a disagreement
        return last.findNothing() || result.isAllProved() ? Optional.of(result) : Optional.empty();
    }

    private Search.Found searched(Prover prover) {
        if (!stated.scheduler.isCancelled()) {
            stated.progress.inferring();
        }
        double share = (double) stated.options.runningInAll() / Options.usual().runningInAll();
        return DeepStack.call(() -> Search.run(
                stated.protocol,
                stated.instances::among,
                new Session(stated.system, prover, stated.session.groups()),
                prover,
                authored(),
                (long) (share * Search.EFFORT),
                stated.progress::at));
    }

    private Result<P> proved(Search.Found found) {
        List<String> notes = switch (found.ending()) {
            case PROVED, CANCELLED -> List.of();
            case STUCK ->
                List.of("inference found no invariants for the open goal; state one, and it looks for the rest");
            case EXHAUSTED ->
                List.of("inference reached its budget; state an invariant for the open goal, or raise --effort");
            case REFUTED -> List.of("inference stopped, as one of its random runs breaks a claim; try earshot sample");
        };
        return proved(Lemmas.of(found, stated.system), found.open(), notes);
    }

    /** Checks and proves lemmas, wherever they come from. */
    Result<P> proved(Lemmas lemmas, Optional<Search.Open> open, List<String> notes) {
        if (lemmas.isEmpty() || stated.scheduler.isCancelled()) {
            return new Result<>(stated, before, open, notes);
        }
        Optional<String> fault = malformed(lemmas)
                .map(name -> '"' + name + "\" is no new claim about a state")
                .or(() -> LemmaCheck.broken(stated, lemmas.claims()).map(name -> "a run breaks \"" + name + '"'));
        if (fault.isPresent()) {
            return rejected(fault.get());
        }
        Context<P> stronger = stated.with(lemmas);
        Map<ProofObligation, Decision> decided =
                stronger.proofs(stronger.prover).decide(Set.of());
        Set<String> wereProved = before.values().stream()
                .filter(Decision::isProved)
                .map(each -> each.report().name())
                .collect(Collectors.toSet());
        for (Map.Entry<ProofObligation, Decision> each : decided.entrySet()) {
            if (!each.getValue().isProved()
                    && (stronger.isInferred(each.getKey())
                            || wereProved.contains(each.getKey().name()))) {
                return rejected("with it, \"" + each.getKey().name() + "\" is "
                        + each.getValue().report().verdict().strength());
            }
        }
        stronger.tellAll(decided);
        return Verification.areProved(decided)
                ? new Result<>(stronger, decided, Optional.empty(), List.of())
                : new Result<>(stronger, decided, open, notes);
    }

    /** Induction is unsound for a formula about heard-of sets or the next state, as these change their meaning. */
    private Optional<String> malformed(Lemmas lemmas) {
        Set<String> taken = new HashSet<>(stated.system.stated());
        taken.addAll(authored());
        taken.add(Obligations.DEFINEDNESS);
        for (Lemmas.Invariant each : lemmas.invariants()) {
            if (!taken.add(each.name()) || !isOfState(each.at().values())) {
                return Optional.of(each.name());
            }
        }
        return lemmas.steps().stream()
                .filter(step -> !isOfState(step.at().values()))
                .findFirst()
                .map(step ->
                        stated.system.terminations().get(step.termination()).name());
    }

    private boolean isOfState(Collection<StoredTerm> formulas) {
        Set<Function> known = new HashSet<>(List.of(
                Function.N,
                Function.NUMBER,
                Function.POSITION,
                Function.IN_TURN,
                Vocabulary.PHASE,
                Vocabulary.COORDINATOR,
                Vocabulary.ALIVE));
        known.addAll(stated.system.parameters());
        stated.system.functions().forEach(field -> known.addAll(List.of(field, Tense.INITIAL.of(field))));
        return formulas.stream()
                .map(StoredTerm::term)
                .allMatch(it -> it.free().isEmpty()
                        && Rewriting.functions(it).stream()
                                .allMatch(used -> known.contains(used) || used.role() == Role.UNSPECIFIED));
    }

    /** The names of all the author's claims, also of those that are not asked for. */
    private Set<String> authored() {
        return Account.of(stated.protocol.spec()).entries().stream()
                .map(Account.Entry::name)
                .collect(Collectors.toSet());
    }

    private Result<P> rejected(String why) {
        return unchanged("what was inferred is not used: " + why);
    }

    private Result<P> unchanged(String note) {
        return new Result<>(stated, before, Optional.empty(), List.of(note));
    }
}
