package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.List;
import org.objectweb.asm.Opcodes;

/**
 * The operations allowed on an integer while a loop accumulates it: sums, differences, multiples by constants, and
 * choices. These are the operations that give the same remainder whether numbers wrap around or not.
 */
public final class Gathering {
    private Gathering() {}

    /** Whether one of the values is being gathered. */
    public static boolean isAmong(List<Val> values) {
        return values.stream().anyMatch(Val.Gathered.class::isInstance);
    }

    /** The result of IADD, ISUB, INEG or IMUL; no other operation is allowed. */
    public static Val.Gathered result(Class<?> type, int operation, List<Val> operands) {
        Term a = remainder(operands.get(0), type);
        Term b = operands.size() > 1 ? remainder(operands.get(1), type) : null;
        Term term = switch (operation) {
            case Opcodes.IADD -> Terms.add(a, b);
            case Opcodes.ISUB -> Terms.sub(a, b);
            case Opcodes.INEG -> Terms.mul(-1, a);
            case Opcodes.IMUL -> Terms.mul(a, b);
            default -> throw used();
        };
        return new Val.Gathered(term, type);
    }

    /** The same integer as another type of the same width: in or out of its box. */
    public static Val.Gathered as(Val.Gathered gathered, Class<?> type) {
        if (Convert.box(gathered.type()) != Convert.box(type)) {
            throw used();
        }
        return new Val.Gathered(gathered.term(), type);
    }

    /** Null if they are not of one type. */
    static Val join(Term condition, Val a, Val b) {
        Class<?> type = a instanceof Val.Gathered gathered ? gathered.type() : ((Val.Gathered) b).type();
        Term left = ofType(a, type);
        Term right = ofType(b, type);
        return left == null || right == null ? null : new Val.Gathered(Terms.ite(condition, left, right), type);
    }

    private static Term remainder(Val value, Class<?> type) {
        Term term = ofType(value, type);
        if (term == null) {
            throw used();
        }
        return term;
    }

    /** The term of a value of the type; null otherwise. */
    private static Term ofType(Val value, Class<?> type) {
        if (value instanceof Val.Gathered gathered) {
            return gathered.type() == type ? gathered.term() : null;
        }
        boolean wide = type == long.class || type == Long.class;
        Term term = Numbers.asInt(value);
        return term == null || type.isPrimitive() && value.size() != (wide ? 2 : 1) ? null : term;
    }

    public static Unreadable used() {
        return new Unreadable("a loop reads its running total, which depends on the order of messages and may have"
                + " overflowed; only add to it inside the loop, or use count, exists, forAll, min or maxBy"
                + " of the mailbox");
    }
}
