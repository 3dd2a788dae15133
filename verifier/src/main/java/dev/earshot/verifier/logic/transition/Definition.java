package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.List;

/**
 * One call of a predicate that the author has named: a method with a boolean result that a claim uses. Reports show it
 * by its name. Proofs use the formula alone.
 *
 * @param call the name with the arguments, to be printed
 * @param formula what the method says of these arguments
 */
public record Definition(Term call, Term formula) {
    /** Stands for an argument that is no single term, such as a record or a lambda. */
    public static final Term ELIDED = Terms.apply(Function.of("_", List.of(), Sort.INT, Role.NAME));

    /** The call of the method of this name. */
    public static Definition of(String name, List<Term> arguments, Term formula) {
        List<Sort> sorts = arguments.stream().map(Term::sort).toList();
        return new Definition(Terms.apply(Function.of(name, sorts, Sort.BOOL, Role.NAME), arguments), formula);
    }
}
