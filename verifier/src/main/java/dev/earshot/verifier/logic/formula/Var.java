package dev.earshot.verifier.logic.formula;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A variable. Each one made is different from all others, whatever its name; the name is for printing only.
 *
 * <p>No variable occurs both free and bound in a term. If building a term would cause that, a variant of the variable
 * is bound instead.
 */
public final class Var extends Term {
    private final String name;
    /** The variable that this is a variant of; itself if it is none. */
    private final Var origin;
    /** Variants of the origin, which keeps them: the same place always gets the same one. */
    private final List<Var> variants = new ArrayList<>();

    private Var(String name, Sort sort, Var origin) {
        super(sort, name.hashCode(), ThreadLocalRandom.current().nextInt());
        this.name = name;
        this.origin = origin == null ? this : origin;
    }

    /** A new variable. */
    public static Var fresh(String name, Sort sort) {
        if (name.isEmpty() || !Sort.isBindable(sort)) {
            throw new IllegalArgumentException(
                    "variable \"" + name + "\" of sort " + sort
                            + ": a variable has a name and ranges over processes, integers, values, truth values or an enumeration");
        }
        return new Var(name, sort, null);
    }

    /** A new variable of the same name and sort. */
    public Var renewed() {
        return new Var(name, sort(), null);
    }

    /** The first variable of the same name and sort that is none of these; the same one whenever it is asked for. */
    Var variant(Set<Var> taken) {
        return origin.first(taken);
    }

    private synchronized Var first(Set<Var> taken) {
        for (Var variant : variants) {
            if (!taken.contains(variant)) {
                return variant;
            }
        }
        Var variant = new Var(name, sort(), this);
        variants.add(variant);
        return variant;
    }

    /** The name, for printing. */
    public String name() {
        return name;
    }

    @Override
    public Set<Var> free() {
        return Set.of(this);
    }

    @Override
    Set<Var> bound() {
        return Set.of();
    }

    @Override
    boolean isBuiltAs(Term other) {
        return this == other;
    }
}
