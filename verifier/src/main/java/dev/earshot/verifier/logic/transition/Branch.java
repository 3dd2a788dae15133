package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.function.UnaryOperator;

/**
 * A branch in {@code send} or {@code update}.
 *
 * @param where the line that decides
 * @param process the process that executes it, free in the condition
 * @param taken the condition under which it reaches that line and takes this branch
 */
public record Branch(CodePlace where, Var process, Term taken) {
    /** The condition that some process takes this branch. */
    public Term somewhere() {
        return Terms.exists(process, taken);
    }

    Branch map(UnaryOperator<Term> change) {
        return new Branch(where, process, change.apply(taken));
    }
}
