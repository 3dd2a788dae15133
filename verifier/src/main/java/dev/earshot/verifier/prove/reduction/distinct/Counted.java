package dev.earshot.verifier.prove.reduction.distinct;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;

/**
 * A set of processes and its size.
 *
 * @param member whether the process is in it
 */
record Counted(Var process, Term member, Term size) {
    static final Counted NOBODY = new Counted(Var.fresh("q", Sort.PID), Literal.FALSE, Terms.integer(0));

    static Counted of(Bind count) {
        return new Counted(count.variable(), count.body(), count);
    }

    /** All other processes. */
    Counted rest() {
        return new Counted(process, Terms.not(member), Terms.sub(Terms.n(), size));
    }

    Term has(Var q) {
        return Rewriting.substitute(member, process, q);
    }
}
