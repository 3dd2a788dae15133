package dev.earshot.verifier.prove.reduction.kernel;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Replaces each outermost binder by a new variable. Binders that differ only in their bound variables share one. */
final class BinderAbstraction {
    private record Slot(Sort sort, int depth) {}

    private record Nested(Term term, int depth) {}

    /** These variables occur in no term outside this class, so they capture nothing. */
    private final Map<Slot, Var> bound = new HashMap<>();

    private final Map<Nested, Term> canonical = new HashMap<>();
    private final Map<Term, Var> atoms = new HashMap<>();
    private final Map<Term, Term> done = new HashMap<>();

    Term withoutBinders(Term term) {
        Term result = done.get(term);
        if (result == null) {
            result = term instanceof Bind
                    ? atoms.computeIfAbsent(canonical(term, 0), it -> Var.fresh("atom", it.sort()))
                    : withArguments(term, this::withoutBinders);
            done.put(term, result);
        }
        return result;
    }

    private Term canonical(Term term, int depth) {
        Term result = canonical.get(new Nested(term, depth));
        if (result == null) {
            result = term instanceof Bind bind ? renamed(bind, depth) : withArguments(term, it -> canonical(it, depth));
            canonical.put(new Nested(term, depth), result);
        }
        return result;
    }

    private Term renamed(Bind bind, int depth) {
        List<Var> variables = new ArrayList<>();
        for (Var variable : bind.variables()) {
            Slot slot = new Slot(variable.sort(), depth + variables.size());
            variables.add(bound.computeIfAbsent(slot, it -> Var.fresh("b" + it.depth(), it.sort())));
        }
        Term body = canonical(Rewriting.instantiate(bind, variables), depth + variables.size());
        return Terms.rebind(bind.binder(), variables, body);
    }

    private static Term withArguments(Term term, UnaryOperator<Term> change) {
        return term instanceof Apply apply
                ? Terms.rebuild(
                        apply.symbol(), apply.arguments().stream().map(change).toList())
                : term;
    }
}
