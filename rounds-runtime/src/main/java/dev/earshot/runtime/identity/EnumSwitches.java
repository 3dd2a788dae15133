package dev.earshot.runtime.identity;

import dev.earshot.specs.engine.loading.MethodBody;
import dev.earshot.specs.engine.loading.Operand;
import dev.earshot.specs.engine.loading.Operand.Access;
import dev.earshot.specs.engine.loading.Operation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Undoes javac's translation of a switch on an enum. It numbers the constants in the order in which the whole source file
 * mentions them, claims included, and keeps the numbers in an array of a synthetic class.
 */
final class EnumSwitches {
    private EnumSwitches() {}

    /** Whether the field is such an array. */
    static boolean isTable(Access field) {
        return field.use() == Operand.Use.GET_STATIC && field.name().startsWith("$SwitchMap$");
    }

    /** Whether the switch at this place takes its key from such an array. */
    static boolean usesTable(List<Operation> code, int at) {
        return at >= 2 && code.get(at - 1).opcode() == Operation.IALOAD && isOrdinal(code.get(at - 2));
    }

    /** The names of the constants by their numbers, from statements such as {@code table[Side.HEADS.ordinal()] = 1}. */
    static Map<String, String> constants(Access table, MethodBody initialiser) {
        Map<String, String> names = new HashMap<>();
        List<Operation> code = initialiser.code();
        for (int at = 0; at + 3 < code.size(); at++) {
            if (code.get(at).operand().equals(table)
                    && code.get(at + 1).operand() instanceof Access constant
                    && isOrdinal(code.get(at + 2))
                    && code.get(at + 3).operand() instanceof Operand.Literal number) {
                names.put(number.value(), constant.name());
            }
        }
        return names;
    }

    private static boolean isOrdinal(Operation operation) {
        return operation.operand() instanceof Access call && call.name().equals("ordinal");
    }
}
