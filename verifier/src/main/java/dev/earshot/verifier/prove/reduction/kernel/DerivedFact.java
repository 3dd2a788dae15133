package dev.earshot.verifier.prove.reduction.kernel;

import dev.earshot.verifier.logic.formula.Term;
import java.util.Collection;
import java.util.List;

/** A formula that holds for all values of its free variables, if its ground steps are right. Only a kernel makes one. */
public final class DerivedFact {
    final Kernel kernel;
    private final Term formula;
    private final List<Term> steps;

    DerivedFact(Kernel kernel, Term formula, Collection<Term> steps) {
        this.kernel = kernel;
        this.formula = formula;
        this.steps = List.copyOf(steps);
    }

    /** What holds. */
    public Term formula() {
        return formula;
    }

    /** Formulas without binders, each of which a solver must find unsatisfiable. Their variables are constants. */
    public List<Term> steps() {
        return steps;
    }
}
