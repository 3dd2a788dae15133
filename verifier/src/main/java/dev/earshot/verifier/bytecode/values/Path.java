package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Tautology;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** When an instruction is executed: under which conditions, and for which messages, processes or values. */
public final class Path {
    private static final int TRIES = 64;

    /** Executed once. */
    public static final Path START = new Path(null, Literal.TRUE, null, true, false);

    private final Path outer;
    /** What holds here besides; for an element, that it is one of those gone through. */
    private final Term condition;
    /** The element, if this is inside a lambda or loop that goes through several. */
    private final Var element;
    /** Whether all elements are gone through, rather than until the outcome is clear. */
    private final boolean exhaustive;

    private final boolean lambda;

    private Path(Path outer, Term condition, Var element, boolean exhaustive, boolean lambda) {
        this.outer = outer;
        this.condition = condition;
        this.element = element;
        this.exhaustive = exhaustive;
        this.lambda = lambda;
    }

    /** This path with an additional condition. */
    public Path when(Term holds) {
        return holds == Literal.TRUE ? this : new Path(this, holds, null, true, false);
    }

    /** In code that a library may skip. */
    public Path skippable() {
        return new Path(this, Literal.TRUE, null, false, false);
    }

    /** In a lambda that is applied to each element for which the condition holds. */
    public Path each(Var variable, Term holds, boolean all) {
        return new Path(this, holds, variable, all, true);
    }

    /** In a loop over the elements for which the condition holds. */
    public Path loop(Var variable, Term holds, boolean all) {
        return new Path(this, holds, variable, all, false);
    }

    /** Whether an operation here throws whenever it is undefined. */
    public boolean isExact() {
        return exhaustive && (outer == null || outer.isExact());
    }

    /** Whether this is inside a lambda or loop that goes through several elements. */
    public boolean isRepeated() {
        return element != null || outer != null && outer.isRepeated();
    }

    /** How many lambdas that go through several elements this is inside. */
    public int lambdas() {
        return (lambda ? 1 : 0) + (outer == null ? 0 : outer.lambdas());
    }

    /** The variables that stand for elements, outermost first. */
    public List<Var> elements() {
        List<Var> elements = outer == null ? new ArrayList<>() : outer.elements();
        if (element != null) {
            elements.add(element);
        }
        return elements;
    }

    /** All that holds here; only where no loop or lambda goes through elements. */
    public Term all() {
        return Terms.and(conditions(null));
    }

    /** The conditions that lead here from the other path; false unless only conditions do. */
    public Term since(Path start) {
        Path end = this;
        while (end != start && end.element == null && end.exhaustive && end.outer != null) {
            end = end.outer;
        }
        return end == start ? Terms.and(conditions(end)) : Literal.FALSE;
    }

    /**
     * The conditions from after the given place to here, outermost first; joined at once, since a path may have
     * hundreds.
     */
    private List<Term> conditions(Path end) {
        Deque<Term> conditions = new ArrayDeque<>();
        for (Path path = this; path != end; path = path.outer) {
            conditions.addFirst(path.condition);
        }
        return List.copyOf(conditions);
    }

    /** Whenever an instruction here is executed, this holds. */
    public Term imply(Term holds) {
        Term inside = holds;
        List<Term> conditions = new ArrayList<>();
        for (Path path = this; path != null; path = path.outer) {
            conditions.add(0, path.condition);
            if (path.element != null
                    && (path.element.sort() == Sort.INT || path.element.sort() instanceof Sort.Values)) {
                // the keys of a collection give way to the terms that they were made of
                List<Var> keys = new ArrayList<>(List.of(path.element));
                while (path.outer.element != null && path.outer.condition == Literal.TRUE) {
                    path = path.outer;
                    keys.add(0, path.element);
                }
                inside = implied(conditions, inside) == Literal.TRUE
                        ? Literal.TRUE
                        : FoldDomain.unordered(keys, Terms.and(conditions)).forAll(inside);
                conditions.clear();
            } else if (path.element != null) {
                inside = Terms.forAll(path.element, implied(conditions, inside));
                conditions.clear();
            }
        }
        return implied(conditions, inside);
    }

    private static Term implied(List<Term> conditions, Term holds) {
        Term implication = Terms.implies(Terms.and(conditions), holds);
        return Tautology.isFound(implication, TRIES) ? Literal.TRUE : implication;
    }
}
