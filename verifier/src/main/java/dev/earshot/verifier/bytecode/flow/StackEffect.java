package dev.earshot.verifier.bytecode.flow;

import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MultiANewArrayInsnNode;

/**
 * The words that an instruction takes from the operand stack and puts on it (The Java Virtual Machine Specification,
 * 6.5). A {@code long} or {@code double} is two words.
 */
@NullMarked
public record StackEffect(int taken, int given) {
    public static StackEffect of(AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof MethodInsnNode call) {
            return ofCall(call.desc, opcode != Opcodes.INVOKESTATIC);
        }
        if (instruction instanceof InvokeDynamicInsnNode call) {
            return ofCall(call.desc, false);
        }
        if (instruction instanceof FieldInsnNode field) {
            int size = Type.getType(field.desc).getSize();
            int owner = opcode == Opcodes.GETFIELD || opcode == Opcodes.PUTFIELD ? 1 : 0;
            boolean reads = opcode == Opcodes.GETFIELD || opcode == Opcodes.GETSTATIC;
            return reads ? new StackEffect(owner, size) : new StackEffect(owner + size, 0);
        }
        if (instruction instanceof LdcInsnNode load) {
            return new StackEffect(0, load.cst instanceof Long || load.cst instanceof Double ? 2 : 1);
        }
        if (instruction instanceof MultiANewArrayInsnNode array) {
            return new StackEffect(array.dims, 1);
        }
        return opcode >= Opcodes.IADD && opcode <= Opcodes.LXOR ? ofArithmetic(opcode) : ofOpcode(opcode);
    }

    private static StackEffect ofCall(String descriptor, boolean hasReceiver) {
        // ASM always counts a receiver
        int sizes = Type.getArgumentsAndReturnSizes(descriptor);
        return new StackEffect((sizes >> 2) - (hasReceiver ? 0 : 1), sizes & 3);
    }

    /** The operations on {@code long} and {@code double} have the odd opcodes. */
    private static StackEffect ofArithmetic(int opcode) {
        int size = 1 + opcode % 2;
        if (opcode >= Opcodes.INEG && opcode <= Opcodes.DNEG) {
            return new StackEffect(size, size);
        }
        boolean isShift = opcode >= Opcodes.ISHL && opcode <= Opcodes.LUSHR;
        return new StackEffect(size + (isShift ? 1 : size), size);
    }

    private static StackEffect ofOpcode(int opcode) {
        return switch (opcode) {
            case Opcodes.NOP, Opcodes.IINC, Opcodes.GOTO, Opcodes.RETURN, Opcodes.RET -> new StackEffect(0, 0);
            case Opcodes.LCONST_0, Opcodes.LCONST_1, Opcodes.DCONST_0, Opcodes.DCONST_1, Opcodes.LLOAD, Opcodes.DLOAD ->
                new StackEffect(0, 2);
            case Opcodes.ISTORE,
                    Opcodes.FSTORE,
                    Opcodes.ASTORE,
                    Opcodes.POP,
                    Opcodes.IRETURN,
                    Opcodes.FRETURN,
                    Opcodes.ARETURN,
                    Opcodes.ATHROW,
                    Opcodes.MONITORENTER,
                    Opcodes.MONITOREXIT,
                    Opcodes.IFNULL,
                    Opcodes.IFNONNULL,
                    Opcodes.IFEQ,
                    Opcodes.IFNE,
                    Opcodes.IFLT,
                    Opcodes.IFGE,
                    Opcodes.IFGT,
                    Opcodes.IFLE,
                    Opcodes.TABLESWITCH,
                    Opcodes.LOOKUPSWITCH -> new StackEffect(1, 0);
            case Opcodes.I2F,
                    Opcodes.F2I,
                    Opcodes.I2B,
                    Opcodes.I2C,
                    Opcodes.I2S,
                    Opcodes.NEWARRAY,
                    Opcodes.ANEWARRAY,
                    Opcodes.ARRAYLENGTH,
                    Opcodes.CHECKCAST,
                    Opcodes.INSTANCEOF -> new StackEffect(1, 1);
            case Opcodes.I2L, Opcodes.I2D, Opcodes.F2L, Opcodes.F2D, Opcodes.DUP -> new StackEffect(1, 2);
            case Opcodes.LSTORE,
                    Opcodes.DSTORE,
                    Opcodes.POP2,
                    Opcodes.LRETURN,
                    Opcodes.DRETURN,
                    Opcodes.IF_ICMPEQ,
                    Opcodes.IF_ICMPNE,
                    Opcodes.IF_ICMPLT,
                    Opcodes.IF_ICMPGE,
                    Opcodes.IF_ICMPGT,
                    Opcodes.IF_ICMPLE,
                    Opcodes.IF_ACMPEQ,
                    Opcodes.IF_ACMPNE -> new StackEffect(2, 0);
            case Opcodes.IALOAD,
                    Opcodes.FALOAD,
                    Opcodes.AALOAD,
                    Opcodes.BALOAD,
                    Opcodes.CALOAD,
                    Opcodes.SALOAD,
                    Opcodes.L2I,
                    Opcodes.L2F,
                    Opcodes.D2I,
                    Opcodes.D2F,
                    Opcodes.FCMPL,
                    Opcodes.FCMPG -> new StackEffect(2, 1);
            case Opcodes.LALOAD, Opcodes.DALOAD, Opcodes.L2D, Opcodes.D2L, Opcodes.SWAP -> new StackEffect(2, 2);
            case Opcodes.DUP_X1 -> new StackEffect(2, 3);
            case Opcodes.DUP2 -> new StackEffect(2, 4);
            case Opcodes.IASTORE, Opcodes.FASTORE, Opcodes.AASTORE, Opcodes.BASTORE, Opcodes.CASTORE, Opcodes.SASTORE ->
                new StackEffect(3, 0);
            case Opcodes.DUP_X2 -> new StackEffect(3, 4);
            case Opcodes.DUP2_X1 -> new StackEffect(3, 5);
            case Opcodes.LASTORE, Opcodes.DASTORE -> new StackEffect(4, 0);
            case Opcodes.LCMP, Opcodes.DCMPL, Opcodes.DCMPG -> new StackEffect(4, 1);
            case Opcodes.DUP2_X2 -> new StackEffect(4, 6);
            // the other constants and loads, and new
            default -> new StackEffect(0, 1);
        };
    }
}
