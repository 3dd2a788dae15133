package dev.earshot.verifier.bytecode.purity;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** The rules of {@link Reproducible} that concern a single instruction. */
@NullMarked
final class ReproducibilityRules {
    private ReproducibilityRules() {}

    /**
     * Refuses to go on after a failure: when the stack or the memory is exhausted differs from run to run. What the
     * compiler writes for the constants of an enum in a switch fails only if the classes are others.
     */
    static void requireUncaught(LabelNode label, ClassFiles.Code code) {
        for (TryCatchBlockNode block : code.method().tryCatchBlocks) {
            if (block.handler == label && !"java/lang/NoSuchFieldError".equals(block.type)) {
                throw changing("try, with catch or finally,", "try", "catch", "finally");
            }
        }
    }

    /**
     * Refuses objects that may have been made elsewhere and change when they are used: which use is the first is open.
     */
    static void requireUnchanging(Type type, @Nullable String where) {
        if (where != null && (type.getSort() == Type.ARRAY || Receivers.isChanging(type))) {
            throw changing("the " + ClassFiles.simpleName(type) + " of " + where + ", which is shared or changes,");
        }
    }

    /** Whether it is told here that the copy of an array is one of the same type. */
    static boolean isOfClone(TypeInsnNode cast) {
        return cast.getPrevious() instanceof MethodInsnNode call
                && call.owner.startsWith("[")
                && call.name.equals("clone");
    }

    /** Whether it is the class of a process, or a helper class in one. */
    static boolean isOfProcess(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        return RoundProcess.class.isAssignableFrom(type)
                || (outer != null
                        && RoundProcess.class.isAssignableFrom(outer)
                        && ClassFiles.isHelper(type)
                        && !Specification.class.isAssignableFrom(type));
    }

    static boolean isOfEnum(ClassFiles.Code code) {
        return code.owner().isEnum() && code.method().name.startsWith("$values");
    }

    static Unreadable changing(String what, String... tokens) {
        return new Unreadable(
                what + " is not supported in the initialiser of a constant, since the value might differ"
                        + " between runs; use literals, records, enums, or a parameter",
                tokens);
    }

    static boolean isSame(FieldInsnNode access, Field field, ClassFiles.Code code) {
        Class<?> declaring = field.getDeclaringClass();
        boolean initialising = declaring == code.owner() && code.method().name.equals("<clinit>");
        boolean constructing =
                declaring.isAssignableFrom(code.owner()) && code.method().name.equals("<init>");
        boolean ofProcess = RoundProcess.class.isAssignableFrom(declaring);
        boolean isFinal = Modifier.isFinal(field.getModifiers());

        boolean changing = field.getType().isArray()
                ? References.after(access).getOpcode() != Opcodes.ARRAYLENGTH
                : Receivers.isChanging(Type.getType(field.getType()));
        return switch (access.getOpcode()) {
            case Opcodes.GETSTATIC ->
                isFinal
                        && !Assertions.isAnswer(field.getName(), field.getModifiers())
                        && !RoundProcess.class.isAssignableFrom(field.getType())
                        && (!changing || initialising || field.isSynthetic());
            case Opcodes.PUTSTATIC -> initialising;
            case Opcodes.GETFIELD -> (isFinal || ofProcess) && !changing;
            default -> ofProcess || constructing;
        };
    }
}
