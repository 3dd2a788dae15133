package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import org.jspecify.annotations.NullMarked;

/**
 * Whether log levels are enabled. Each test in the code gets a truth variable of its own, since levels and loggers are
 * independent. An obligation must hold for both values, and nothing else may mention the variable.
 */
@NullMarked
public final class LogLevels {
    /** No variable of an author can have this name. */
    private static final String NAME = "level enabled";

    /** Ends the text of an obligation that a run at one level does not put to the test. */
    public static final String AT_ANY = ", at any log level";

    private LogLevels() {}

    public static Var test() {
        return Var.fresh(NAME, Sort.BOOL);
    }

    static boolean occurIn(Term term) {
        return term.free().stream().anyMatch(LogLevels::isOne);
    }

    /** That the condition holds whichever levels are enabled. */
    static Term forAll(Term condition) {
        Term all = condition;
        for (Var level : condition.free()) {
            if (isOne(level)) {
                all = Terms.and(
                        Rewriting.substitute(all, level, Literal.TRUE),
                        Rewriting.substitute(all, level, Literal.FALSE));
            }
        }
        return all;
    }

    private static boolean isOne(Var variable) {
        return variable.name().equals(NAME);
    }
}
