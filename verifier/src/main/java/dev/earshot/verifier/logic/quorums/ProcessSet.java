package dev.earshot.verifier.logic.quorums;

import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The processes of which a condition holds. The condition may have other free variables than the element. */
@NullMarked
public record ProcessSet(Var element, Term condition) {
    /** That the process is a member. */
    public Term has(Term process) {
        return Rewriting.substitute(condition, element, process);
    }

    /** The other processes. */
    public ProcessSet complement() {
        return new ProcessSet(element, Terms.not(condition));
    }

    /** The other free variables, in the order of their first occurrence. */
    public List<Var> parameters() {
        List<Var> parameters = new ArrayList<>();
        Rewriting.visit(condition, it -> {
            if (it instanceof Var variable
                    && !variable.equals(element)
                    && condition.free().contains(variable)) {
                parameters.add(variable);
            }
        });
        return parameters;
    }
}
