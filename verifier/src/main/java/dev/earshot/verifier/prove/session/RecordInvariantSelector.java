package dev.earshot.verifier.prove.session;

import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses among invariants that were guessed from the constructors of records. The choice is not trusted: those that
 * are added have obligations like any other invariant.
 */
@NullMarked
public final class RecordInvariantSelector {
    private final RoundSystem system;
    private final Prover prover;
    private final int least;

    private RecordInvariantSelector(RoundSystem system, Prover prover) {
        this.system = system;
        this.prover = prover;
        this.least = SmallestGroups.of(prover, system).least();
    }

    /** The system with the guesses that are inductive, if one of them excludes a counterexample; else as it is. */
    public static RoundSystem added(RoundSystem system, List<GuidedClaim> guesses, Prover prover) {
        if (guesses.isEmpty()) {
            return system;
        }
        RecordInvariantSelector choice = new RecordInvariantSelector(system, prover);
        return Obligations.of(system).stream().anyMatch(each -> choice.excludeCounterexample(guesses, each))
                ? choice.inductive(guesses)
                : system;
    }

    private boolean excludeCounterexample(List<GuidedClaim> guesses, ProofObligation obligation) {
        if (obligation.kind() == ProofObligation.Kind.INITIAL
                || obligation.alternatives().size() != 1) {
            return false;
        }
        return prover.searched(obligation.alternatives(), least).get(0).refuted().stream()
                .anyMatch(model -> guesses.stream()
                        .anyMatch(guess ->
                                breaks(model.structure(), guess.at().get(0).formula())));
    }

    private static boolean breaks(Structure model, Term formula) {
        Structure.Builder complete = model.toBuilder();
        Rewriting.functions(formula)
                .forEach(function -> complete.otherwise(function, Value.defaultOf(function.result())));
        try {
            return !Evaluator.holds(formula, complete.build());
        } catch (IllegalArgumentException | ArithmeticException e) {
            // it may, and the guesses can only help
            return true;
        }
    }

    /** The largest subset that is proved, with the stated invariants as premises. */
    private RoundSystem inductive(List<GuidedClaim> guesses) {
        List<GuidedClaim> left = new ArrayList<>(guesses);
        left.removeIf(guess -> system.stated().contains(guess.name()));
        while (true) {
            RoundSystem stronger = system.withFound(left);
            List<ProofObligation> obligations = Obligations.of(stronger);
            if (!left.removeIf(guess -> !isProved(guess, obligations))) {
                return stronger;
            }
        }
    }

    private boolean isProved(GuidedClaim guess, List<ProofObligation> obligations) {
        return obligations.stream()
                .filter(each -> each.claim().equals(guess.name()))
                .allMatch(each -> prover.prove(each.alternatives().get(0), least) instanceof Outcome.Proved);
    }
}
