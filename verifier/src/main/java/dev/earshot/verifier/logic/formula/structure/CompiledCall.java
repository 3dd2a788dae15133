package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Looks up the value of a function in the structure. */
@NullMarked
final class CompiledCall implements Computation {
    /** The structure gave a value of another sort than the function's result, so no code stands for it. */
    static final class IllSortedValue extends RuntimeException {
        private static final long serialVersionUID = 1L;

        IllSortedValue() {
            super(null, null, false, false);
        }
    }

    private final Function function;
    private final Sort result;
    private final int number;
    private final Computation[] arguments;

    /** Whether the function takes at most two processes and nothing else, so that its table is an array. */
    private final boolean isDense;

    /** @param number tells the function from the others of the compiled term */
    CompiledCall(Function function, int number, Computation[] arguments) {
        this.function = function;
        this.result = function.result();
        this.number = number;
        this.arguments = arguments;
        this.isDense = arguments.length <= 2 && function.parameters().stream().allMatch(sort -> sort == Sort.PID);
    }

    @Override
    public long run(EvaluationFrame frame) {
        frame.spend();
        StoredFunction stored = frame.stored(function, number);
        Value value = isDense ? fromArray(stored, frame) : null;
        if (value == null) {
            // the reference also evaluates the arguments again after a miss in the array, and counts that work
            value = lookUp(stored, frame);
        }
        if (!ValueCodes.fits(value, result)) {
            throw new IllSortedValue();
        }
        return ValueCodes.of(value);
    }

    private @Nullable Value fromArray(StoredFunction stored, EvaluationFrame frame) {
        int first = arguments.length == 2 ? (int) arguments[0].run(frame) : 0;
        int second = arguments.length > 0 ? (int) arguments[arguments.length - 1].run(frame) : 0;
        return stored.atProcesses(first, second);
    }

    private Value lookUp(StoredFunction stored, EvaluationFrame frame) {
        long[] codes = new long[arguments.length];
        for (int i = 0; i < codes.length; i++) {
            codes[i] = arguments[i].run(frame);
        }
        Value value = stored.atCodes(codes);
        return value != null ? value : frame.structure().requiredValueOf(function, decode(codes));
    }

    private List<Value> decode(long[] codes) {
        List<Value> values = new ArrayList<>(codes.length);
        for (int i = 0; i < codes.length; i++) {
            values.add(ValueCodes.decode(codes[i], function.parameters().get(i)));
        }
        return values;
    }
}
