package dev.earshot.verifier.prove.reduction.schemes;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.stream.Stream;

/**
 * An existential formula or a count, as a function of its largest parts without bound variables. For example,
 * {@code |{r : ts(p) < ts(r)}|} is {@code count(ts(p))}, where {@code count(a)} is {@code |{r : a < ts(r)}|}.
 *
 * @param parameters stand for those parts
 * @param binder what the name means, over the parameters
 * @param variables stand for the bound variables in the body
 * @param body over parameters and variables, with names in the place of its own binders
 */
public record NamedBinder(Function name, List<Var> parameters, Bind binder, List<Var> variables, Term body) {
    public boolean isCount() {
        return binder.is(Binder.COUNT);
    }

    /** The name, applied to the parameters. */
    Term head() {
        return Terms.apply(name, List.<Term>copyOf(parameters));
    }

    /** The parameters, and then the variables. */
    List<Var> scope() {
        return Stream.concat(parameters.stream(), variables.stream()).toList();
    }
}
