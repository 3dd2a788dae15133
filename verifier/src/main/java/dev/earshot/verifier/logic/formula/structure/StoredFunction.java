package dev.earshot.verifier.logic.formula.structure;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a structure stores for one function. Where a look-up gives null, {@link Structure#valueOf} decides.
 *
 * @param table the values that were set, if any
 * @param otherwise the value at all other arguments, if any
 * @param isComputed whether the structure computes the function
 */
@NullMarked
record StoredFunction(
        @Nullable FunctionTable table, @Nullable Value otherwise, boolean isComputed) {
    static final StoredFunction NOTHING = new StoredFunction(null, null, false);

    /** Returns what {@link Structure#valueAt} does. */
    @Nullable
    Value atProcesses(int first, int second) {
        return table == null ? null : table.get(first, second);
    }

    /** Returns the value at the codes of arguments for which {@link #atProcesses} does not apply, or gave null. */
    @Nullable
    Value atCodes(long[] arguments) {
        if (isComputed) {
            return null;
        }
        Value value = table == null ? null : table.sparseByCodes().get(arguments);
        return value != null ? value : otherwise;
    }
}
