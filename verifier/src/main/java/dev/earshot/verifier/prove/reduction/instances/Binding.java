package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Ground terms for the parameters of a named binder, and for some of its variables. */
final class Binding {
    static final Binding NONE = new Binding(List.of(), List.of(), new Term[0]);

    private final List<Var> parameters;
    private final List<Var> variables;
    private final @Nullable Term[] terms;

    private Binding(List<Var> parameters, List<Var> variables, @Nullable Term[] terms) {
        this.parameters = parameters;
        this.variables = variables;
        this.terms = terms;
    }

    /** The arguments of this use of the name, and no variable. */
    static Binding of(NamedBinder named, Apply use) {
        @Nullable Term[] terms = new Term[use.arity() + named.variables().size()];
        for (int i = 0; i < use.arity(); i++) {
            terms[i] = use.argument(i);
        }
        return new Binding(named.parameters(), named.variables(), terms);
    }

    /** With a term for the variable of this index. */
    Binding with(int variable, @Nullable Term term) {
        @Nullable Term[] more = terms.clone();
        more[parameters.size() + variable] = term;
        return new Binding(parameters, variables, more);
    }

    /** The term for a parameter or variable; null if it has none. */
    @Nullable
    Term of(Var variable) {
        int index = parameters.indexOf(variable);
        return terms[index >= 0 ? index : parameters.size() + variables.indexOf(variable)];
    }

    /** The index of the first variable without a term; -1 if there is none. */
    int firstUnbound() {
        for (int i = parameters.size(); i < terms.length; i++) {
            if (terms[i] == null) {
                return i - parameters.size();
            }
        }
        return -1;
    }

    /** The term with those of this binding in place of its variables, all of which must have one. */
    Term ground(Term term) {
        Map<Var, Term> values = new HashMap<>();
        term.free().forEach(variable -> values.put(variable, Objects.requireNonNull(of(variable))));
        return Rewriting.substitute(term, values);
    }

    /** The terms, once all are there. */
    List<Term> terms() {
        return Arrays.stream(terms).<Term>map(Objects::requireNonNull).toList();
    }
}
