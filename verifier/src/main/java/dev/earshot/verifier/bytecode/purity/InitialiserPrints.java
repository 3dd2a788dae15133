package dev.earshot.verifier.bytecode.purity;

import dev.earshot.specs.engine.output.Loggers;
import dev.earshot.verifier.bytecode.flow.OperandUse;
import dev.earshot.verifier.bytecode.flow.StackEffect;
import dev.earshot.verifier.bytecode.library.PrintMethod;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * The prints and loggers that constructors, static initialisers and {@code specify} may have. A logger may be stored in its
 * field, and may be given numbers and strings. No other use is admitted, since loggers differ from one JVM to the next.
 */
@NullMarked
final class InitialiserPrints {
    private InitialiserPrints() {}

    /** Whether the instruction, in a method or as the call of a method reference, has no effect on any constant. */
    static boolean isHarmless(MethodInsnNode call) {
        PrintMethod kind = PrintMethod.of(call.owner, call.name, call.desc);
        if (kind == PrintMethod.FACTORY) {
            return isOnlyWrittenTo(call)
                    || (References.after(call) instanceof FieldInsnNode field
                            && (field.getOpcode() == Opcodes.PUTSTATIC || field.getOpcode() == Opcodes.PUTFIELD)
                            && Loggers.isType(Type.getType(field.desc).getClassName()));
        }
        return isPlainWrite(call) || namesLogger(call);
    }

    /** Whether the stream or logger that the instruction pushes only receives one line. */
    static boolean isOnlyWrittenTo(AbstractInsnNode pushes) {
        return OperandUse.only(pushes) instanceof MethodInsnNode use && isPlainWrite(use);
    }

    private static boolean isPlainWrite(MethodInsnNode call) {
        return PrintMethod.of(call.owner, call.name, call.desc) == PrintMethod.WRITE
                && call.desc.endsWith(")V")
                && !call.desc.contains("/Object;")
                && !call.desc.contains("/Supplier;");
    }

    /** As in {@code getLogger(getClass().getName())}. */
    private static boolean namesLogger(MethodInsnNode call) {
        boolean isName = (call.name.equals("getClass") && call.desc.equals("()Ljava/lang/Class;"))
                || (call.owner.equals("java/lang/Class") && call.name.matches("get(Simple)?Name"))
                || (call.owner.startsWith("java/lang/invoke/MethodHandles") && call.name.matches("lookup(Class)?"));
        return isName
                && References.after(call) instanceof MethodInsnNode next
                && StackEffect.of(next).taken() == 1
                && (PrintMethod.of(next.owner, next.name, next.desc) == PrintMethod.FACTORY || namesLogger(next));
    }
}
