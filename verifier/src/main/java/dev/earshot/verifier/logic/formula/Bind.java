package dev.earshot.verifier.logic.formula;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A quantifier or a count over variables. */
public final class Bind extends Term {
    private final Binder binder;
    private final List<Var> variables;
    private final Term body;
    private final Set<Var> free;
    private final Set<Var> bound;

    private Bind(Binder binder, List<Var> variables, Term body) {
        super(
                binder == Binder.COUNT ? Sort.INT : Sort.BOOL,
                (binder.name().hashCode() * 31 + variables.hashCode()) * 31 + body.hashCode(),
                spread(body.spread, variables));
        this.free = Variables.without(body.free(), variables);
        this.bound = Variables.with(body.bound(), variables);
        this.binder = binder;
        this.variables = variables;
        this.body = body;
    }

    /**
     * The binder; sorts have been checked by {@link Terms}. A variable that is bound within does not occur free there,
     * so another one is as good.
     */
    static Bind of(Binder binder, List<Var> variables, Term body) {
        List<Var> apart = Collections.disjoint(body.bound(), variables) ? variables : unused(variables, body);
        return Interner.intern(new Bind(binder, List.copyOf(apart), body));
    }

    private static List<Var> unused(List<Var> variables, Term body) {
        Set<Var> taken = new HashSet<>(body.bound());
        taken.addAll(body.free());
        taken.addAll(variables);
        List<Var> unused = new ArrayList<>();
        for (Var variable : variables) {
            unused.add(body.bound().contains(variable) ? variable.variant(taken) : variable);
            taken.add(unused.get(unused.size() - 1));
        }
        return unused;
    }

    /** What is said of the body. */
    public Binder binder() {
        return binder;
    }

    /** The variables bound, in order; at least one. */
    public List<Var> variables() {
        return variables;
    }

    /** The variable of a count. */
    public Var variable() {
        return variables.get(0);
    }

    /** What is bound. */
    public Term body() {
        return body;
    }

    /** Whether it is bound by this binder. */
    public boolean is(Binder other) {
        return binder == other;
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
        return other instanceof Bind bind
                && bind.binder == binder
                && bind.body == body
                && bind.variables.equals(variables);
    }
}
