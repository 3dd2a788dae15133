package dev.earshot.protocols.simulation;

import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** A change to the bytecode of a method that takes effect only while its switch is on. */
public interface BytecodeEdit {
    /**
     * @param test makes code that leaves whether the switch is on
     * @return in how many places it has changed the method
     */
    int apply(MethodNode method, Supplier<InsnList> test);

    /** The method returns at once; a value of null stands for a void method. */
    static BytecodeEdit returns(Object value) {
        return (method, test) -> {
            LabelNode original = new LabelNode();
            InsnList code = test.get();
            code.add(new JumpInsnNode(Opcodes.IFEQ, original));
            Type result = Type.getReturnType(method.desc);
            code.add(push(result, value));
            code.add(new InsnNode(result.getOpcode(Opcodes.IRETURN)));
            code.add(original);
            method.instructions.insert(code);
            return 1;
        };
    }

    /** Calls of this name are left out. */
    static BytecodeEdit skipsCall(String callee) {
        return callGives(callee, null);
    }

    /** Calls of this name are left out, and give this value. */
    static BytecodeEdit callGives(String callee, Object value) {
        return instead(it -> it instanceof MethodInsnNode call && call.name.equals(callee), it -> {
            MethodInsnNode call = (MethodInsnNode) it;
            InsnList code = new InsnList();
            Type[] arguments = Type.getArgumentTypes(call.desc);
            for (int i = arguments.length - 1; i >= 0; i--) {
                code.add(pop(arguments[i]));
            }
            if (call.getOpcode() != Opcodes.INVOKESTATIC) {
                code.add(new InsnNode(Opcodes.POP));
            }
            code.add(push(Type.getReturnType(call.desc), value));
            return code;
        });
    }

    /** Assignments to this field are left out. */
    static BytecodeEdit skipsStore(String field) {
        return instead(it -> it.getOpcode() == Opcodes.PUTFIELD && ((FieldInsnNode) it).name.equals(field), it -> {
            InsnList code = new InsnList();
            code.add(pop(Type.getType(((FieldInsnNode) it).desc)));
            code.add(new InsnNode(Opcodes.POP));
            return code;
        });
    }

    /** Reads of this field give this value. */
    static BytecodeEdit fieldGives(String field, Object value) {
        return instead(it -> it.getOpcode() == Opcodes.GETFIELD && ((FieldInsnNode) it).name.equals(field), it -> {
            InsnList code = new InsnList();
            code.add(new InsnNode(Opcodes.POP));
            code.add(push(Type.getType(((FieldInsnNode) it).desc), value));
            return code;
        });
    }

    private static BytecodeEdit instead(
            Predicate<AbstractInsnNode> chosen, Function<AbstractInsnNode, InsnList> other) {
        return (method, test) -> {
            int places = 0;
            for (AbstractInsnNode instruction : method.instructions.toArray()) {
                if (chosen.test(instruction)) {
                    LabelNode original = new LabelNode();
                    LabelNode end = new LabelNode();
                    InsnList code = test.get();
                    code.add(new JumpInsnNode(Opcodes.IFEQ, original));
                    code.add(other.apply(instruction));
                    code.add(new JumpInsnNode(Opcodes.GOTO, end));
                    code.add(original);
                    method.instructions.insertBefore(instruction, code);
                    method.instructions.insert(instruction, end);
                    places++;
                }
            }
            return places;
        };
    }

    private static AbstractInsnNode pop(Type type) {
        return new InsnNode(type.getSize() == 2 ? Opcodes.POP2 : Opcodes.POP);
    }

    private static AbstractInsnNode push(Type type, Object value) {
        if (type.getSort() == Type.VOID) {
            return new InsnNode(Opcodes.NOP);
        }
        return new LdcInsnNode(value);
    }
}
