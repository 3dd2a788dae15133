package dev.earshot.verifier.logic.formula.structure;

import static dev.earshot.verifier.logic.formula.structure.ValueCodes.FALSE;
import static dev.earshot.verifier.logic.formula.structure.ValueCodes.TRUE;

import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import org.jspecify.annotations.NullMarked;

/** The computations for operators and binders. Each takes the steps of {@link Evaluator}, and counts them alike. */
@NullMarked
final class Computations {
    private Computations() {}

    static Computation operation(Operator operator, Computation[] operands) {
        return switch (operator) {
            case NOT ->
                frame -> {
                    frame.spend();
                    return opposite(operands[0].run(frame));
                };
            case AND -> junction(operands, FALSE);
            case OR -> junction(operands, TRUE);
            case ITE ->
                frame -> {
                    frame.spend();
                    return operands[operands[0].run(frame) == TRUE ? 1 : 2].run(frame);
                };
            case EQ ->
                frame -> {
                    frame.spend();
                    return ValueCodes.of(operands[0].run(frame) == operands[1].run(frame));
                };
            case LT ->
                frame -> {
                    frame.spend();
                    return ValueCodes.of(operands[0].run(frame) < operands[1].run(frame));
                };
            case LE ->
                frame -> {
                    frame.spend();
                    return ValueCodes.of(operands[0].run(frame) <= operands[1].run(frame));
                };
            case ADD -> sum(operands);
            case MUL ->
                frame -> {
                    frame.spend();
                    return Math.multiplyExact(operands[0].run(frame), operands[1].run(frame));
                };
            case DIV ->
                frame -> {
                    frame.spend();
                    return operands[0].run(frame) / operands[1].run(frame);
                };
        };
    }

    /** Stops at the first operand that has the decisive truth value. */
    private static Computation junction(Computation[] operands, long decisive) {
        return frame -> {
            frame.spend();
            for (Computation operand : operands) {
                if (operand.run(frame) == decisive) {
                    return decisive;
                }
            }
            return opposite(decisive);
        };
    }

    private static Computation sum(Computation[] summands) {
        return frame -> {
            frame.spend();
            long sum = 0;
            for (Computation summand : summands) {
                sum = Math.addExact(sum, summand.run(frame));
            }
            return sum;
        };
    }

    /** An application that costs a unit of work, and has the value of the given computation. */
    static Computation counted(Computation value) {
        return frame -> {
            frame.spend();
            return value.run(frame);
        };
    }

    /** The number of processes for which the body holds. */
    static Computation count(int variable, Computation body) {
        return frame -> {
            long count = 0;
            for (int process = 0; process < frame.structure().n(); process++) {
                frame.assign(variable, process);
                if (body.run(frame) == TRUE) {
                    count++;
                }
            }
            return count;
        };
    }

    /** A quantifier over one variable. It stops at the first value that gives the body the decisive truth value. */
    static Computation quantifier(int variable, Sort sort, Computation body, long decisive) {
        return frame -> {
            IntegerDomain integers = frame.structure().integerDomain();
            int size = sort == Sort.INT
                    ? integers.size()
                    : frame.structure().domain(sort).size();
            frame.spend();
            for (int i = 0; i < size; i++) {
                frame.assign(variable, sort == Sort.INT ? integers.get(i) : i);
                if (body.run(frame) == decisive) {
                    return decisive;
                }
            }
            return opposite(decisive);
        };
    }

    /** Keeps the subterm's value in the slot until one of its free variables is assigned again. */
    static Computation remembered(Computation subterm, int slot, int[] freeVariables) {
        return frame -> {
            if (!frame.isNewerThan(slot, freeVariables)) {
                frame.assign(slot, subterm.run(frame));
            }
            return frame.get(slot);
        };
    }

    private static long opposite(long truth) {
        return ValueCodes.of(truth == FALSE);
    }
}
