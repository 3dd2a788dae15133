package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A term that is prepared for many evaluations, which compute with {@linkplain ValueCodes longs} instead of values.
 *
 * <p>{@link Evaluator#interpret} is the reference. Both take the same steps in the same order, so they give the same value
 * or exception, ask computed functions for the same arguments, and spend the same units. Even the units must agree, since
 * budgets of them decide what is checked.
 *
 * <p>It is immutable, so threads may share it.
 */
@NullMarked
final class CompiledTerm {
    private final Sort sort;

    /** Null if some subterm has a sort without codes. */
    private final @Nullable Computation computation;

    private final Var[] freeVariables;
    private final int[] freeSlots;
    private final int slotCount;
    private final int functionCount;

    private CompiledTerm(Term term) {
        TermCompiler compiler = new TermCompiler();
        Computation whole = compiler.compile(term);
        sort = term.sort();
        computation = compiler.allSortsHaveCodes() ? whole : null;
        freeVariables = term.free().toArray(Var[]::new);
        freeSlots = Arrays.stream(freeVariables).mapToInt(compiler::slot).toArray();
        slotCount = compiler.slotCount();
        functionCount = compiler.functionCount();
    }

    /** Returns the compiled form, which the term keeps for as long as it lives. */
    static CompiledTerm of(Term term) {
        return term.derived(CompiledTerm.class, CompiledTerm::new);
    }

    /**
     * Returns the term's value, or null if only the reference can evaluate it. That is so if the term has records or
     * options, if a free variable has no value, or if a variable or function has a value of a wrong sort.
     */
    @Nullable
    Value evaluate(Structure structure, Map<Var, Value> variables) {
        if (computation == null) {
            return null;
        }
        EvaluationFrame frame = new EvaluationFrame(structure, slotCount, functionCount);
        for (int i = 0; i < freeVariables.length; i++) {
            Value value = variables.get(freeVariables[i]);
            if (value == null || !ValueCodes.fits(value, freeVariables[i].sort())) {
                return null;
            }
            frame.assign(freeSlots[i], ValueCodes.of(value));
        }
        try {
            return ValueCodes.decode(computation.run(frame), sort);
        } catch (CompiledCall.IllSortedValue e) {
            // computed functions keep their values, so the reference repeats only this frame's own work
            frame.refund();
            return null;
        }
    }
}
