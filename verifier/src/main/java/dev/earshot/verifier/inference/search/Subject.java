package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.transition.Tense;

/**
 * A process at a moment, as an invariant speaks of it. In Java the current state is {@code g}, and the initial one
 * {@code init}.
 */
record Subject(Term pid, Tense moment, String java) {
    static Subject variable(String name, Tense moment) {
        return new Subject(Var.fresh(name, Sort.PID), moment, name);
    }

    Subject initially() {
        return new Subject(pid, Tense.INITIAL, "init.at(" + java + ")");
    }

    /** Binds this subject, which is a variable. */
    Formula forAll(Formula body) {
        return bound(Terms.forAll((Var) pid, body.term()), "forAll", body);
    }

    Formula exists(Formula body) {
        return bound(Terms.exists((Var) pid, body.term()), "exists", body);
    }

    Quantity count(Formula body) {
        return Quantity.number(Terms.count((Var) pid, body.term()), call("count", body));
    }

    private Formula bound(Term term, String binder, Formula body) {
        String call = call(binder, body);
        return new Formula.Atom(term, call, "!" + call, body.size() + 1);
    }

    private String call(String binder, Formula body) {
        return (moment == Tense.INITIAL ? "init." : "g.") + binder + "(" + java + " -> " + body.java() + ")";
    }
}
