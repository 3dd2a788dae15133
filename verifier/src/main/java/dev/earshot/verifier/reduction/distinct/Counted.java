package dev.earshot.verifier.reduction.distinct;

import dev.earshot.verifier.formula.Bind;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;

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
