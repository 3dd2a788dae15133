package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Sort;
import org.jspecify.annotations.NullMarked;

/**
 * Represents a simple value by a long, its <i>code</i>. An integer is its own code, and any other value has its position
 * in its sort. So within one sort, codes compare as their values do.
 */
@NullMarked
final class ValueCodes {
    static final long FALSE = 0;
    static final long TRUE = 1;

    private static final Value FALSE_VALUE = new Value.Truth(false);
    private static final Value TRUE_VALUE = new Value.Truth(true);

    private ValueCodes() {}

    /** Whether the values of the sort have codes. Records, options and opaque values have none. */
    static boolean existFor(Sort sort) {
        return sort instanceof Sort.Basic || sort instanceof Sort.Values || sort instanceof Sort.Enumeration;
    }

    /** Whether the value has a code, and belongs to the sort. A structure does not check the sorts of its values. */
    static boolean fits(Value value, Sort sort) {
        if (value instanceof Value.Truth) {
            return sort == Sort.BOOL;
        }
        if (value instanceof Value.Int) {
            return sort == Sort.INT;
        }
        if (value instanceof Value.Process) {
            return sort == Sort.PID;
        }
        if (value instanceof Value.Element element) {
            return sort.equals(element.sort());
        }
        return value instanceof Value.Constant constant && sort.equals(constant.sort());
    }

    static long of(boolean truth) {
        return truth ? TRUE : FALSE;
    }

    /** Returns the code of a value that {@link #fits} its sort. */
    static long of(Value value) {
        if (value instanceof Value.Truth truth) {
            return of(truth.value());
        }
        if (value instanceof Value.Int integer) {
            return integer.value();
        }
        if (value instanceof Value.Process process) {
            return process.index();
        }
        return value instanceof Value.Element element ? element.rank() : ((Value.Constant) value).index();
    }

    static Value decode(long code, Sort sort) {
        if (sort == Sort.BOOL) {
            return code == TRUE ? TRUE_VALUE : FALSE_VALUE;
        }
        if (sort == Sort.INT) {
            return new Value.Int(code);
        }
        if (sort == Sort.PID) {
            return new Value.Process((int) code);
        }
        return sort instanceof Sort.Values values
                ? new Value.Element(values, (int) code)
                : new Value.Constant((Sort.Enumeration) sort, (int) code);
    }
}
