package dev.earshot.verifier.logic.formula;

import java.util.List;
import java.util.Set;

/**
 * A term: a literal, a variable, an application, or a binder.
 *
 * <p>Terms are interned: two terms built alike are one object, so {@code ==} is equality and the hash is cached.
 * They come from the factories of {@link Terms}, which check sorts and simplify.
 */
public abstract sealed class Term permits Literal, Var, Apply, Bind {
    private final Sort sort;
    private final int hash;

    /**
     * A hash that tells variables of one name apart, and so may differ from run to run; {@link #hashCode} does neither.
     * Only the interner uses it, where thousands of terms differ in nothing but their variables.
     */
    final int spread;

    /** What {@link Terms#not} gives, once it was asked; threads that race find the same, since terms are interned. */
    Term negation;

    /** The last result of {@link #derived}, or null. */
    private volatile Object derived;

    Term(Sort sort, int hash, int spread) {
        this.spread = spread;
        this.sort = sort;
        this.hash = hash;
    }

    /** What the term denotes. */
    public final Sort sort() {
        return sort;
    }

    /** The operands if it applies the operator, and otherwise the term alone. */
    public final List<Term> operands(Operator operator) {
        return this instanceof Apply apply && apply.is(operator) ? apply.arguments() : List.of(this);
    }

    /**
     * Derives an immutable object from the term, and keeps it for as long as the term lives. The term keeps one such object,
     * so a request for another type replaces it. Threads that race may each derive their own.
     *
     * @param derivation depends on nothing but the term, and is the only one for its type
     */
    public final <T> T derived(Class<T> type, java.util.function.Function<Term, T> derivation) {
        Object known = derived;
        if (type.isInstance(known)) {
            return type.cast(known);
        }
        T fresh = derivation.apply(this);
        derived = fresh;
        return fresh;
    }

    static int spread(int hash, List<? extends Term> parts) {
        int spread = hash;
        for (int i = 0; i < parts.size(); i++) {
            spread = spread * 31 + parts.get(i).spread;
        }
        return spread;
    }

    /** The variables that occur free, in order of first occurrence. */
    public abstract Set<Var> free();

    /** The variables that it binds somewhere; none of them occurs free in it. */
    abstract Set<Var> bound();

    /** Whether it is built alike, given that the parts are interned. */
    abstract boolean isBuiltAs(Term other);

    @Override
    public final int hashCode() {
        return hash;
    }

    @Override
    public final boolean equals(Object other) {
        return this == other;
    }

    /** The term as {@link Printer} prints it. */
    @Override
    public final String toString() {
        return Printer.print(this);
    }
}
