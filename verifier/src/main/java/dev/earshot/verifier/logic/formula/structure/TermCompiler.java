package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.Collections;
import java.util.IdentityHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * Translates one term into computations, and assigns the slots of their {@link EvaluationFrame}.
 *
 * <p>A variable needs only one slot, and a shared subterm only one computation. That rests on the rule of {@link Var}: no
 * variable is both free and bound in a term, so no binder shadows another. Binders that stand side by side may share a
 * variable, since each assigns the slot before its body reads it.
 */
@NullMarked
final class TermCompiler {
    private final IdentityHashMap<Term, Computation> compiled = new IdentityHashMap<>();
    private final IdentityHashMap<Term, Integer> slots = new IdentityHashMap<>();
    private final IdentityHashMap<Function, Integer> functionNumbers = new IdentityHashMap<>();
    private boolean allSortsHaveCodes = true;

    /** Returns the computation of a term. It may run only if {@link #allSortsHaveCodes}. */
    Computation compile(Term term) {
        Computation computation = compiled.get(term);
        if (computation == null) {
            computation = isWorthRemembering(term) ? remembered(term) : direct(term);
            compiled.put(term, computation);
        }
        return computation;
    }

    /** Whether the values of all compiled subterms have {@linkplain ValueCodes codes}. */
    boolean allSortsHaveCodes() {
        return allSortsHaveCodes;
    }

    /** Returns the slot of a variable or of a remembered subterm. */
    int slot(Term term) {
        return numberOf(term, slots);
    }

    int slotCount() {
        return slots.size();
    }

    int functionCount() {
        return functionNumbers.size();
    }

    private static <K> int numberOf(K key, IdentityHashMap<K, Integer> numbers) {
        numbers.putIfAbsent(key, numbers.size());
        return numbers.get(key);
    }

    private static boolean isWorthRemembering(Term term) {
        return term instanceof Bind || (term instanceof Apply apply && apply.size() > Evaluator.SMALL);
    }

    private Computation remembered(Term term) {
        int[] freeVariables = term.free().stream().mapToInt(this::slot).toArray();
        return Computations.remembered(direct(term), slot(term), freeVariables);
    }

    private Computation direct(Term term) {
        allSortsHaveCodes &= ValueCodes.existFor(term.sort());
        if (term instanceof Literal literal) {
            long code = literal.value();
            return frame -> code;
        }
        if (term instanceof Var) {
            int slot = slot(term);
            return frame -> frame.get(slot);
        }
        return term instanceof Bind bind ? binding(bind) : application((Apply) term);
    }

    private Computation binding(Bind bind) {
        // a body that depends on the binder's variables is met once for each of their values
        boolean isInvariant = Collections.disjoint(bind.body().free(), bind.variables());
        Computation loop = isInvariant ? compile(bind.body()) : direct(bind.body());
        if (bind.is(Binder.COUNT)) {
            return Computations.count(slot(bind.variable()), loop);
        }
        long decisive = ValueCodes.of(bind.is(Binder.EXISTS));
        for (int i = bind.variables().size() - 1; i >= 0; i--) {
            Var variable = bind.variables().get(i);
            loop = Computations.quantifier(slot(variable), variable.sort(), loop, decisive);
        }
        return loop;
    }

    private Computation application(Apply apply) {
        Computation[] arguments = new Computation[apply.arity()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = compile(apply.argument(i));
        }
        if (apply.symbol() instanceof Function function) {
            return call(function, arguments);
        }
        if (apply.symbol() instanceof Shape shape) {
            // only an enumeration's constant ever runs: every other shape takes or gives a record or an option
            long code = shape.index();
            return Computations.counted(frame -> code);
        }
        return Computations.operation((Operator) apply.symbol(), arguments);
    }

    private Computation call(Function function, Computation[] arguments) {
        if (function.equals(Function.N)) {
            return Computations.counted(frame -> frame.structure().n());
        }
        if (function.equals(Function.POSITION)) {
            return Computations.counted(arguments[0]);
        }
        return new CompiledCall(function, numberOf(function, functionNumbers), arguments);
    }
}
