package dev.earshot.verifier.prove.smt.circuit;

import static dev.earshot.verifier.prove.smt.circuit.Proposition.FALSE;
import static dev.earshot.verifier.prove.smt.circuit.Proposition.TRUE;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A growing list of gates, and the propositions that every solution satisfies. Equal gates are shared. For one thread. */
public final class Circuit {
    private final List<Gate> gates = new ArrayList<>(List.of(new Gate.Constant()));
    private final Map<Gate.And, Proposition> conjunctions = new HashMap<>();
    private final Map<LinearForm, Proposition> inequalities = new HashMap<>();
    private final List<Proposition> required = new ArrayList<>();
    private long operations;

    public List<Gate> gates() {
        return Collections.unmodifiableList(gates);
    }

    /** What every solution satisfies, in the order in which it was required. */
    public List<Proposition> required() {
        return Collections.unmodifiableList(required);
    }

    /** The work of building the circuit so far: one for each operation, whether or not it added a gate. */
    public long operations() {
        return operations;
    }

    public void require(Proposition condition) {
        if (!condition.equals(TRUE)) {
            required.add(condition);
        }
    }

    /** A new unknown truth value. */
    public Proposition input() {
        return added(new Gate.Input());
    }

    public Proposition isNegative(LinearForm form) {
        operations++;
        if (form.isConstant()) {
            return form.constant() < 0 ? TRUE : FALSE;
        }
        // over the integers, a < 0 is the negation of -a - 1 < 0, so one gate serves both
        if (form.factors().values().iterator().next() < 0) {
            return isNegative(form.times(-1).plus(-1)).not();
        }
        return inequalities.computeIfAbsent(form, any -> added(new Gate.Negative(form)));
    }

    public Proposition atMost(LinearForm smaller, LinearForm larger) {
        return isNegative(larger.minus(smaller)).not();
    }

    public Proposition equal(LinearForm one, LinearForm other) {
        return and(atMost(one, other), atMost(other, one));
    }

    public Proposition and(Proposition a, Proposition b) {
        operations++;
        if (a.equals(FALSE) || b.equals(TRUE)) {
            return a;
        }
        if (b.equals(FALSE) || a.equals(TRUE)) {
            return b;
        }
        if (a.gate() == b.gate()) {
            return a.equals(b) ? a : FALSE;
        }
        return conjunctions.computeIfAbsent(a.gate() < b.gate() ? new Gate.And(a, b) : new Gate.And(b, a), this::added);
    }

    public Proposition or(Proposition a, Proposition b) {
        return and(a.not(), b.not()).not();
    }

    public Proposition implies(Proposition a, Proposition b) {
        return or(a.not(), b);
    }

    /** Returns {@code condition ? a : b}. */
    public Proposition choose(Proposition condition, Proposition a, Proposition b) {
        return a.equals(b) ? a : or(and(condition, a), and(condition.not(), b));
    }

    private Proposition added(Gate gate) {
        gates.add(gate);
        return new Proposition(gates.size() - 1, false);
    }
}
