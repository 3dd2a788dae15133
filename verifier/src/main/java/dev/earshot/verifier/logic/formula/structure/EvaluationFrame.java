package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The state of one evaluation of a compiled term. Each variable and each remembered subterm has a <i>slot</i>, which holds
 * its {@linkplain ValueCodes code} and the time of its last assignment.
 */
@NullMarked
final class EvaluationFrame {
    private final Structure structure;
    private final long[] codes;

    /** Counted from 1; a slot that was never assigned has 0. */
    private final long[] assignedAt;

    private final @Nullable StoredFunction[] functions;
    private long clock;
    private long spent;

    EvaluationFrame(Structure structure, int slots, int functions) {
        this.structure = structure;
        this.codes = new long[slots];
        this.assignedAt = new long[slots];
        this.functions = new StoredFunction[functions];
    }

    Structure structure() {
        return structure;
    }

    long get(int slot) {
        return codes[slot];
    }

    void assign(int slot, long code) {
        codes[slot] = code;
        assignedAt[slot] = ++clock;
    }

    /** Whether the slot was assigned, and none of the others since then. */
    boolean isNewerThan(int slot, int[] others) {
        long time = assignedAt[slot];
        for (int other : others) {
            if (assignedAt[other] > time) {
                return false;
            }
        }
        return time > 0;
    }

    /** Returns what the structure stores for the function, to which the compiler gave this number. */
    StoredFunction stored(Function function, int number) {
        StoredFunction stored = functions[number];
        if (stored == null) {
            stored = structure.stored(function);
            functions[number] = stored;
        }
        return stored;
    }

    /** Counts one unit of work. */
    void spend() {
        spent++;
        structure.spend(1);
    }

    /** Takes back the units of this frame, so that they count only once if the evaluation is repeated. */
    void refund() {
        structure.spend(-spent);
        spent = 0;
    }
}
