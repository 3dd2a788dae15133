package dev.earshot.verifier.logic.formula;

import java.util.List;
import java.util.Set;

/** A symbol applied to arguments. */
public final class Apply extends Term {
    private final Symbol symbol;
    private final List<Term> arguments;
    /** The arguments once more: traversals spend their time in the calls of a list otherwise. */
    private final Term[] parts;

    private final Set<Var> free;
    private final Set<Var> bound;
    private final int size;

    private Apply(Symbol symbol, List<Term> arguments, Sort sort) {
        super(sort, hash(symbol, arguments), spread(symbol.hashCode(), arguments));
        this.free = Variables.union(arguments, Term::free);
        this.bound = Variables.union(arguments, Term::bound);
        this.symbol = symbol;
        this.arguments = arguments;
        this.parts = arguments.toArray(new Term[arguments.size()]);
        long nodes = 1;
        for (Term part : parts) {
            nodes += part instanceof Apply apply ? apply.size : part instanceof Bind ? Integer.MAX_VALUE : 1;
        }
        this.size = (int) Math.min(nodes, Integer.MAX_VALUE);
    }

    /**
     * The application; sorts have been checked by {@link Terms}. Where an argument binds a variable that is free in
     * another, another variable is bound there.
     */
    static Apply of(Symbol symbol, List<Term> arguments, Sort sort) {
        return Interner.intern(new Apply(symbol, List.copyOf(Variables.apart(arguments)), sort));
    }

    private static int hash(Symbol symbol, List<Term> arguments) {
        int hash = symbol instanceof Operator operator ? operator.name().hashCode() : symbol.hashCode();
        for (int i = 0, size = arguments.size(); i < size; i++) {
            hash = hash * 31 + arguments.get(i).hashCode();
        }
        return hash ^ hash >>> 15;
    }

    /** What is applied. */
    public Symbol symbol() {
        return symbol;
    }

    /** What it is applied to, in order. */
    public List<Term> arguments() {
        return arguments;
    }

    /** One argument, counted from 0. */
    public Term argument(int index) {
        return parts[index];
    }

    /** The number of its nodes as a tree; the largest int if there are more, or if it has a binder. */
    public int size() {
        return size;
    }

    /** The number of arguments. */
    public int arity() {
        return parts.length;
    }

    /** Whether the symbol is this one. */
    public boolean is(Symbol other) {
        return symbol.equals(other);
    }

    /** Whether the symbol is a record, option or enumeration operation of this kind. */
    public boolean is(Shape.Kind kind) {
        return symbol instanceof Shape shape && shape.kind() == kind;
    }

    @Override
    public Set<Var> free() {
        return free;
    }

    @Override
    Set<Var> bound() {
        return bound;
    }

    @Override
    boolean isBuiltAs(Term other) {
        if (!(other instanceof Apply apply) || parts.length != apply.parts.length || !symbol.equals(apply.symbol)) {
            return false;
        }
        for (int i = 0; i < parts.length; i++) {
            if (parts[i] != apply.parts[i]) {
                return false;
            }
        }
        return true;
    }
}
