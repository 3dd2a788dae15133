package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The condition that a partial operation is defined where it is executed; otherwise the code throws, and the relation
 * describes a run that has died.
 *
 * @param kind what happens otherwise
 * @param where the line of the operation
 * @param callers the lines from which it was reached by calls, innermost first
 * @param what what has to hold, as text
 * @param process the process that executes it, free in the condition; absent in claims
 * @param condition path condition implies definedness
 * @param exact whether the code throws whenever this is false; otherwise it may leave a loop before reaching the
 *     operation
 */
public record Definedness(
        Kind kind,
        CodePlace where,
        List<CodePlace> callers,
        String what,
        Optional<Var> process,
        Term condition,
        boolean exact) {
    private static final int TRIES = 64;

    /** What happens where the condition is false. */
    public enum Kind {
        /** The code throws. */
        DEFINED,
        /** An integer overflows, and the code continues with the wrapped value. */
        IN_RANGE,
        /** The code may continue with a value that the logic lacks, such as a set that holds null. */
        MODELLED,
        /**
         * A finite structure lacks some integers of a range, so it cannot judge the claim. The condition is true of the
         * integers themselves, and is no obligation.
         *
         * @since 0.8.0
         */
        ENUMERATED
    }

    /** Copies the list. */
    public Definedness {
        callers = List.copyOf(callers);
    }

    /** The condition for all processes. */
    public Term closed() {
        return process.map(p -> Terms.forAll(p, condition)).orElse(condition);
    }

    /** The same with another condition. */
    public Definedness with(Term other) {
        return new Definedness(kind, where, callers, what, process, other, exact);
    }

    /** Whether it is about integer overflow. */
    public boolean isInRange() {
        return kind == Kind.IN_RANGE;
    }

    /** The condition that code which does not throw has the values of its formula. */
    public static Term faithful(List<Definedness> all) {
        return Terms.and(all.stream()
                .filter(each -> each.kind != Kind.DEFINED)
                .map(Definedness::closed)
                .toList());
    }

    /** The same with changed conditions; those that became true are left out. */
    static List<Definedness> mapped(List<Definedness> all, UnaryOperator<Term> change) {
        List<Definedness> changed = new ArrayList<>();
        for (Definedness each : all) {
            Term condition = change.apply(each.condition);
            if (!Tautology.isFound(condition, TRIES)) {
                changed.add(each.with(condition));
            }
        }
        return changed;
    }

    /** As in {@code LastVoting.java:31 the mailbox is not empty where maxBy(key) is called: …}. */
    @Override
    public String toString() {
        return where + " " + what + ": " + condition;
    }
}
