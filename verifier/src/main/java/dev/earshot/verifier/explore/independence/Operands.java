package dev.earshot.verifier.explore.independence;

import dev.earshot.verifier.explore.independence.ClassCode.Dynamic;
import dev.earshot.verifier.explore.independence.ClassCode.Instruction;
import dev.earshot.verifier.explore.independence.ClassCode.Method;
import dev.earshot.verifier.explore.independence.ClassCode.Signature;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;

/** What a comparison of references compares, as far as the instructions on all paths to it tell. */
final class Operands {
    private static final Pattern PARAMETER = Pattern.compile("\\[*(?:L[^;]+;|[BCDFIJSZ])");
    /** Ways of code that choose between more operands are not followed. */
    private static final int DEEPEST = 50;

    private final Method method;
    private final Classes classes;

    Operands(Method method, Classes classes) {
        this.method = method;
        this.classes = classes;
    }

    /**
     * Whether one of the references compared by the instruction is seen to be null, an identity, a constant of an enum
     * or a process: of these, one is the other exactly if both hold the same.
     */
    boolean areTheSameIfTheyHoldTheSame(int comparison) {
        if (isSafeBefore(comparison, 0)) {
            return true;
        }
        // the other one is below it, if nothing but the upper one is pushed in between
        int second = comparison - 1;
        boolean isOne = second > 0
                && (isLoad(method.code().get(second).opcode())
                        || method.code().get(second).opcode() == Opcodes.GETSTATIC);
        return isOne && !method.jumps().containsKey(comparison) && isSafeBefore(second, 0);
    }

    /** Whether what is on top of the stack before an instruction is safe, wherever one comes from. */
    private boolean isSafeBefore(int place, int depth) {
        if (depth > DEEPEST) {
            return false;
        }
        boolean falls = place > 0 && method.code().get(place - 1).continues();
        if (falls && !isSafe(place - 1)) {
            return false;
        }
        List<Integer> jumps = method.jumps().getOrDefault(place, List.of());
        for (int from : jumps) {
            // other jumps take something from the stack, or come with an exception
            boolean leaves = from >= 0 && method.code().get(from).opcode() == Opcodes.GOTO;
            if (!leaves || !isSafeBefore(from, depth + 1)) {
                return false;
            }
        }
        return falls || !jumps.isEmpty();
    }

    /** Whether what the instruction pushes is safe. */
    private boolean isSafe(int place) {
        Instruction pushes = method.code().get(place);
        int opcode = pushes.opcode();
        if (opcode == Opcodes.ACONST_NULL) {
            return true;
        }
        if (isLoad(opcode)) {
            return pushes.operand() instanceof Integer local && isSafeLocal(local);
        }
        if (opcode == Opcodes.CHECKCAST) {
            return isSafe((String) pushes.operand());
        }
        boolean gives = opcode == Opcodes.GETSTATIC
                || opcode == Opcodes.GETFIELD
                || opcode >= Opcodes.INVOKEVIRTUAL && opcode <= Opcodes.INVOKEINTERFACE;
        return gives && !(pushes.operand() instanceof Dynamic) && isSafeType(result((Signature) pushes.operand()));
    }

    private static String result(Signature used) {
        return used.descriptor().substring(used.descriptor().indexOf(')') + 1);
    }

    private static boolean isLoad(int opcode) {
        return opcode == Opcodes.ALOAD;
    }

    private boolean isSafeType(String descriptor) {
        return descriptor.startsWith("L") && isSafe(descriptor.substring(1, descriptor.length() - 1));
    }

    private boolean isSafe(String internalName) {
        return Known.isComparedByIdentity(internalName, classes::isEnumOrProcess);
    }

    /** Whether everything that is ever kept in the variable is safe. */
    private boolean isSafeLocal(int local) {
        boolean isStored = false;
        for (int i = 0; i < method.code().size(); i++) {
            Instruction it = method.code().get(i);

            if (it.opcode() == Opcodes.ASTORE && it.operand().equals(local)) {
                isStored = true;
                // what a variable is set from may be this one, so that is not followed
                boolean isCopy = i > 0 && isLoad(method.code().get(i - 1).opcode());
                if (isCopy || method.jumps().containsKey(i) || i == 0 || !isSafe(i - 1)) {
                    return false;
                }
            }
        }
        String parameter = parameter(local);
        return parameter == null ? isStored : isSafeType(parameter);
    }

    /** The type of the parameter that is in the variable at first, or null if there is none. */
    private String parameter(int local) {
        boolean isStatic = (method.access() & Reach.STATIC) != 0;
        if (!isStatic && local == 0) {
            return "L" + method.owner() + ";";
        }
        String list = method.descriptor().substring(1, method.descriptor().indexOf(')'));
        int slot = isStatic ? 0 : 1;
        for (String type :
                PARAMETER.matcher(list).results().map(MatchResult::group).toList()) {
            if (slot == local) {
                return type;
            }
            slot += type.equals("J") || type.equals("D") ? 2 : 1;
        }
        return null;
    }
}
