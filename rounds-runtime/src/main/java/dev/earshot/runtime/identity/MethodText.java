package dev.earshot.runtime.identity;

import dev.earshot.specs.engine.loading.MethodBody;
import dev.earshot.specs.engine.loading.Operand;
import dev.earshot.specs.engine.loading.Operand.Access;
import dev.earshot.specs.engine.loading.Operation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Writes the code of a method as a text that only methods with the same effect share. */
final class MethodText {
    private MethodText() {}

    /**
     * One line for each operation and handler.
     *
     * @param operands writes what an operation names
     * @param tables gives the {@linkplain EnumSwitches#constants constants} of the array of an enum switch
     */
    static String of(
            MethodBody compiled, Function<Operation, String> operands, Function<Access, Map<String, String>> tables) {
        MethodBody method = LocalVariables.withoutUnreadConstants(compiled);
        LocalVariables variables = new LocalVariables(method);
        List<Operation> code = method.code();
        Deque<Map<String, String>> pendingTables = new ArrayDeque<>();
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < code.size(); at++) {
            Operation operation = code.get(at);
            text.append(operation.opcode()).append(' ');
            if (operation.operand() instanceof Access field && EnumSwitches.isTable(field)) {
                pendingTables.push(tables.apply(field));
            } else if (operation.opcode() == Operation.SWITCH) {
                boolean isOnEnum = !pendingTables.isEmpty() && EnumSwitches.usesTable(code, at);
                text.append(cases(operation, isOnEnum ? pendingTables.pop() : Map.of()));
            } else {
                text.append(operands.apply(operation))
                        .append(operation.targets())
                        .append(operation.keys());
                text.append(operation.reads() ? variables.sources(at) : "");
            }
            text.append('\n');
        }
        for (MethodBody.Handler handler : method.handlers()) {
            text.append("catch ").append(List.of(handler.start(), handler.end(), handler.target()));
            text.append(operands.apply(naming(handler.type()))).append('\n');
        }
        return text.toString();
    }

    /** An operation that only pushes the operand. */
    static Operation naming(Operand operand) {
        return new Operation(Operation.LDC, -1, operand, List.of(), List.of());
    }

    private static String cases(Operation operation, Map<String, String> names) {
        SortedMap<String, Integer> cases = new TreeMap<>();
        for (int i = 0; i < operation.keys().size(); i++) {
            String key = operation.keys().get(i).toString();
            cases.put(names.getOrDefault(key, key), operation.targets().get(i + 1));
        }
        return cases + " else " + operation.targets().get(0);
    }
}
