package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Term;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * A call of one of the author's own methods, which the transition system has inlined. It only tells a printer what to
 * call a term: no proof depends on it.
 *
 * @param result what the call gives; its free variables stand for any terms
 * @param method the method for any arguments; absent if one of them is no data, such as a lambda or a mailbox
 * @param arguments one for each parameter of the method
 */
@NullMarked
public record HelperCall(String name, CodePlace where, Term result, Optional<Method> method, List<Datum> arguments) {
    /** Copies the list. */
    public HelperCall {
        arguments = List.copyOf(arguments);
    }

    /** The call with its terms changed. */
    public HelperCall map(UnaryOperator<Term> change) {
        return new HelperCall(
                name,
                where,
                change.apply(result),
                method.map(it -> new Method(it.parameters(), change.apply(it.body()))),
                arguments.stream().map(it -> it.map(change)).toList());
    }

    /** What a method gives, as a closed term over the functions of its parameters and of the state. */
    public record Method(List<Parameter> parameters, Term body) {
        /** Copies the list. */
        public Method {
            parameters = List.copyOf(parameters);
        }
    }

    /** A parameter, whose layout takes no process. */
    public record Parameter(String name, Layout layout) {}
}
