package dev.earshot.runtime.identity;

import dev.earshot.specs.engine.loading.MethodBody;
import dev.earshot.specs.engine.loading.Operand;
import dev.earshot.specs.engine.loading.Operand.Access;
import dev.earshot.specs.engine.loading.Operand.Use;
import dev.earshot.specs.engine.loading.Operation;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * The static initialiser of a class, split so that a field which only claims read does not count. An assignment is split
 * off if it runs unconditionally, and its expression can neither see nor change another static field of the author's, or
 * is a claim. All else stays in the rest, which always counts.
 *
 * @param fields the assignments that are split off, by the name of the field
 */
record StaticInitialiser(Map<String, MethodBody> fields, MethodBody rest) {
    private static final Pattern PARAMETER = Pattern.compile("\\[*(L[^;]+;|.)");

    /** The operations with which javac computes {@code $assertionsDisabled}. */
    private static final int ASSERTION_STATUS = 6;

    /** Splits the initialiser of the class with this internal name. */
    static StaticInitialiser of(String owner, MethodBody whole) {
        Map<String, MethodBody> fields = new HashMap<>();
        BitSet split = new BitSet();
        List<Operation> code = whole.code();
        for (int i = 0; i < code.size(); i++) {
            int end = i;
            if (code.get(end).operand() instanceof Access field
                    && field.use() == Use.PUT_STATIC
                    && field.owner().equals(owner)
                    && code.indexOf(code.get(end)) == code.lastIndexOf(code.get(end))) {
                start(code, end, field).ifPresent(start -> {
                    if (isUnconditional(whole, start, end)) {
                        fields.put(field.name(), whole.retaining(at -> at >= start && at <= end));
                        split.set(start, end + 1);
                    }
                });
            }
        }
        return new StaticInitialiser(Map.copyOf(fields), whole.retaining(at -> !split.get(at)));
    }

    /** Where the expression begins that is assigned at {@code end}; empty unless it can be split off. */
    private static OptionalInt start(List<Operation> code, int end, Access field) {
        if (end >= ASSERTION_STATUS
                && code.get(end - ASSERTION_STATUS + 1).operand() instanceof Access call
                && call.name().equals("desiredAssertionStatus")
                && field.name().equals("$assertionsDisabled")) {
            return OptionalInt.of(end - ASSERTION_STATUS);
        }
        boolean isClaim = ClaimTypes.occurIn(field.descriptor());
        int values = 0;
        for (int at = end - 1; at >= 0; at--) {
            OptionalInt pushed = pushed(code.get(at));
            if (pushed.isEmpty() || !(isClaim || isSelfContained(code.get(at), at == end - 1, field.owner()))) {
                break;
            }
            values += pushed.getAsInt();
            if (values == 1) {
                return OptionalInt.of(at);
            }
        }
        return OptionalInt.empty();
    }

    /** A lambda that is passed on may be called, whereas one that is assigned is not. */
    private static boolean isSelfContained(Operation operation, boolean isLast, String owner) {
        if (operation.operand() instanceof Access access) {
            boolean isEnumConstant = access.descriptor().equals("L" + access.owner() + ";")
                    && !access.owner().equals(owner);
            return access.owner().startsWith("java/") || isEnumConstant;
        }
        return isLast || !(operation.operand() instanceof Operand.CallSite);
    }

    /** By how many values the stack grows; empty for an operation that no simple expression has. */
    private static OptionalInt pushed(Operation operation) {
        int opcode = operation.opcode();
        if (operation.operand() instanceof Access access) {
            return switch (access.use()) {
                case GET_STATIC -> OptionalInt.of(1);
                case INVOKE_STATIC -> OptionalInt.of(pushedByCall(access.descriptor()));
                case INVOKE_VIRTUAL, INVOKE_SPECIAL, INVOKE_INTERFACE ->
                    OptionalInt.of(pushedByCall(access.descriptor()) - 1);
                default -> OptionalInt.empty();
            };
        } else if (operation.isConstant() || opcode == Operation.NEW || opcode == Operation.DUP) {
            return OptionalInt.of(1);
        } else if (operation.operand() instanceof Operand.CallSite site && opcode != Operation.LDC) {
            return OptionalInt.of(pushedByCall(site.descriptor()));
        } else if (opcode >= Operation.IASTORE && opcode <= Operation.SASTORE) {
            return OptionalInt.of(-3);
        }
        return opcode == Operation.NEWARRAY || opcode == Operation.ANEWARRAY || opcode == Operation.CHECKCAST
                ? OptionalInt.of(0)
                : OptionalInt.empty();
    }

    private static int pushedByCall(String descriptor) {
        long arguments = PARAMETER
                .matcher(descriptor.substring(1, descriptor.indexOf(')')))
                .results()
                .count();
        return (descriptor.endsWith(")V") ? 0 : 1) - (int) arguments;
    }

    /** Whether no jump from outside enters or passes these operations, and no handler covers them. */
    private static boolean isUnconditional(MethodBody method, int start, int end) {
        for (int at = 0; at < method.code().size(); at++) {
            for (int target : method.code().get(at).targets()) {
                if ((at < start && target > start) || (at > end && target <= end)) {
                    return false;
                }
            }
        }
        return method.handlers().stream().noneMatch(it -> it.start() <= end && it.end() > start);
    }
}
