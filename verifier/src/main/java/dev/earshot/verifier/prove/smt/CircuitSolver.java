package dev.earshot.verifier.prove.smt;

import com.microsoft.z3.ArithExpr;
import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.IntExpr;
import com.microsoft.z3.IntNum;
import com.microsoft.z3.IntSort;
import com.microsoft.z3.Model;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Z3Exception;
import dev.earshot.verifier.prove.smt.circuit.Assignment;
import dev.earshot.verifier.prove.smt.circuit.Circuit;
import dev.earshot.verifier.prove.smt.circuit.Gate;
import dev.earshot.verifier.prove.smt.circuit.LinearForm;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Solves a circuit for changing goals, within one budget. Each gate is translated once, and the solver keeps what it
 * learns. Its answers guide searches, and prove nothing. For one thread.
 */
@NullMarked
public final class CircuitSolver implements AutoCloseable {
    private final Z3 z3;
    private final Circuit circuit;
    private final Context context;
    private final Solver solver;

    private final Map<Proposition, BoolExpr> translated = new HashMap<>();
    private final Map<Integer, BoolExpr> inputs = new LinkedHashMap<>();
    private final Map<String, IntExpr> integers = new LinkedHashMap<>();
    /** What Z3 must not free at a time that the garbage collector chooses; see {@link Logic}. */
    private final List<Object> retained = new ArrayList<>();

    private int asserted;
    private long units;
    private long spent;
    private boolean hasGivenUp;

    /** A solver that gives up when its questions have used these units together, or when the prover is cancelled. */
    public CircuitSolver(Prover prover, Circuit circuit, long units) {
        this.z3 = prover.z3();
        this.circuit = circuit;
        this.units = units;
        this.context = z3.opened();
        this.solver = context.mkSimpleSolver();
    }

    /** The units used so far. */
    public long effort() {
        return spent;
    }

    /** Lets the questions from now on use this many units together, whatever the earlier ones have used. */
    public void allow(long more) {
        units = spent + more;
    }

    /** Whether the last question was left without an answer. */
    public boolean hasGivenUp() {
        return hasGivenUp;
    }

    /** Values that satisfy the circuit's requirements and all goals; empty if there are none, or the solver gives up. */
    public Optional<Assignment> solve(List<Proposition> goals) {
        if (spent >= units || z3.isCancelled() || z3.isAbandoned(context)) {
            hasGivenUp = true;
            return Optional.empty();
        }
        try {
            for (; asserted < circuit.required().size(); asserted++) {
                Z3.add(solver, formula(circuit.required().get(asserted)));
            }
            BoolExpr[] assumed = goals.stream().map(this::formula).toArray(BoolExpr[]::new);
            Check check = z3.check(context, solver, context.mkParams(), units - spent, assumed);
            spent = Math.max(spent, check.effort());
            hasGivenUp = check.verdict() == Check.Verdict.UNKNOWN;
            return check.verdict() == Check.Verdict.SATISFIABLE ? Optional.of(assignment()) : Optional.empty();
        } catch (Z3Exception e) {
            // it was cancelled outside a check, or a value is no long
            hasGivenUp = true;
            return Optional.empty();
        }
    }

    private Assignment assignment() {
        Model model = kept(solver.getModel());
        BitSet truths = new BitSet();
        inputs.forEach(
                (gate, input) -> truths.set(gate, kept(model.eval(input, true)).isTrue()));
        Map<String, Long> values = new HashMap<>();
        integers.forEach((name, unknown) -> values.put(name, ((IntNum) kept(model.eval(unknown, true))).getInt64()));
        return new Assignment(circuit, truths, values);
    }

    /** Translates the gates that the proposition reads. A circuit can be deeper than the stack. */
    private BoolExpr formula(Proposition root) {
        Deque<Proposition> pending = new ArrayDeque<>(List.of(root));
        while (!pending.isEmpty()) {
            Proposition next = pending.element();
            int waiting = pending.size();
            if (!translated.containsKey(next)) {
                operands(next).stream()
                        .filter(operand -> !translated.containsKey(operand))
                        .forEach(pending::push);
            }
            if (pending.size() == waiting) {
                translated.computeIfAbsent(pending.pop(), this::fromOperands);
            }
        }
        return known(root);
    }

    private List<Proposition> operands(Proposition proposition) {
        if (proposition.isNegated()) {
            return List.of(proposition.not());
        }
        return circuit.gates().get(proposition.gate()) instanceof Gate.And and
                ? List.of(and.left(), and.right())
                : List.of();
    }

    private BoolExpr fromOperands(Proposition proposition) {
        Gate gate = circuit.gates().get(proposition.gate());
        if (proposition.isNegated()) {
            return context.mkNot(known(proposition.not()));
        }
        if (gate instanceof Gate.And and) {
            return context.mkAnd(new BoolExpr[] {known(and.left()), known(and.right())});
        }
        if (gate instanceof Gate.Negative negative) {
            return isNegative(negative.form());
        }
        return gate instanceof Gate.Input
                ? inputs.computeIfAbsent(proposition.gate(), index -> context.mkBoolConst("input " + index))
                : context.mkTrue();
    }

    private BoolExpr known(Proposition proposition) {
        return Objects.requireNonNull(translated.get(proposition));
    }

    private BoolExpr isNegative(LinearForm form) {
        ArithExpr<IntSort> sum = kept(context.mkInt(form.constant()));
        for (Map.Entry<String, Long> term : form.factors().entrySet()) {
            Expr<IntSort> unknown = integers.computeIfAbsent(term.getKey(), context::mkIntConst);
            sum = kept(context.mkAdd(sum, kept(context.mkMul(kept(context.mkInt(term.getValue())), unknown))));
        }
        return context.mkLt(sum, kept(context.mkInt(0)));
    }

    private <T> T kept(T object) {
        retained.add(object);
        return object;
    }

    @Override
    public void close() {
        z3.close(context);
    }
}
