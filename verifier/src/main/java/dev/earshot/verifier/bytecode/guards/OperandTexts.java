package dev.earshot.verifier.bytecode.guards;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The operands of an instruction as Java, read backwards from it. Lambdas and all that has branches are dots. */
final class OperandTexts {
    private static final String UNTOLD = "...";
    private static final String OPERATORS = "+-*/%";
    private static final int SUM = 1;
    private static final int PRODUCT = 2;
    private static final int ATOM = 3;

    private final Class<?> owner;
    private final MethodNode method;
    private AbstractInsnNode at;

    OperandTexts(ClassFiles.Code code, AbstractInsnNode user) {
        this.owner = code.owner();
        this.method = code.method();
        this.at = user;
    }

    /** The instruction before this one; null if there is none, or if a jump leads between them. */
    static AbstractInsnNode before(AbstractInsnNode instruction) {
        AbstractInsnNode previous = instruction.getPrevious();
        while (previous instanceof LabelNode || previous instanceof LineNumberNode) {
            previous = previous.getPrevious();
        }
        return previous instanceof FrameNode ? null : previous;
    }

    /** The variable that is loaded, if the class file names it. */
    static Optional<LocalVariableNode> variable(MethodNode method, VarInsnNode load) {
        InsnList code = method.instructions;
        return method.localVariables.stream()
                .filter(it -> it.index == load.var
                        && code.indexOf(it.start) < code.indexOf(load)
                        && code.indexOf(load) < code.indexOf(it.end))
                .findFirst();
    }

    /** The last operand that was not told yet. */
    String pop() {
        return pop(SUM);
    }

    private String pop(int binding) {
        at = at == null ? null : before(at);
        int opcode = at == null ? Opcodes.NOP : at.getOpcode();
        if (opcode >= Opcodes.IADD && opcode <= Opcodes.DREM) {
            int own = opcode < Opcodes.IMUL ? SUM : PRODUCT;
            String right = pop(own + 1);
            // each operator has an instruction for each of four types
            String text = pop(own) + " " + OPERATORS.charAt((opcode - Opcodes.IADD) / 4) + " " + right;
            return own < binding ? "(" + text + ")" : text;
        }
        if (opcode == Opcodes.CHECKCAST || opcode == Opcodes.I2L) {
            return pop(binding);
        }
        if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.GETFIELD) {
            FieldInsnNode field = (FieldInsnNode) at;
            String holder = opcode == Opcodes.GETSTATIC ? simple(field.owner) + "." : receiver();
            return field.name.startsWith("this$") ? "this" : holder + field.name;
        }
        return at instanceof MethodInsnNode call ? call(written(call), binding) : other(opcode);
    }

    private String other(int opcode) {
        if (opcode >= Opcodes.ICONST_M1 && opcode <= Opcodes.LCONST_1) {
            return Integer.toString(opcode - (opcode < Opcodes.LCONST_0 ? Opcodes.ICONST_0 : Opcodes.LCONST_0));
        }
        if (opcode == Opcodes.BIPUSH || opcode == Opcodes.SIPUSH) {
            return Integer.toString(((IntInsnNode) at).operand);
        }
        if (at instanceof LdcInsnNode constant) {
            return constant.cst instanceof Number ? constant.cst.toString() : UNTOLD;
        }
        if (at instanceof VarInsnNode load && opcode <= Opcodes.ALOAD) {
            boolean isThis = load.var == 0 && (method.access & Opcodes.ACC_STATIC) == 0;
            return isThis ? "this" : variable(method, load).map(it -> it.name).orElse("_");
        }
        if (at instanceof TypeInsnNode test && opcode == Opcodes.INSTANCEOF) {
            return pop() + " instanceof " + simple(test.desc);
        }
        if (at instanceof InvokeDynamicInsnNode lambda) {
            arguments(lambda.desc);
        } else {
            at = null;
        }
        return UNTOLD;
    }

    /** The call that the author wrote, where the compiler passes it through a method of its own. */
    private MethodInsnNode written(MethodInsnNode call) {
        if (!call.name.startsWith("access$")) {
            return call;
        }
        return ClassFiles.withFrames(ClassFiles.load(call.owner, owner)).methods.stream()
                .filter(each -> each.name.equals(call.name))
                .flatMap(each -> Stream.of(each.instructions.toArray()))
                .filter(MethodInsnNode.class::isInstance)
                .map(MethodInsnNode.class::cast)
                .findFirst()
                .orElse(call);
    }

    private String call(MethodInsnNode call, int binding) {
        boolean isOfBox = call.owner.startsWith("java/lang/");
        if (isOfBox && call.name.endsWith("Value")) {
            return pop(binding);
        }
        String arguments = arguments(call.desc);
        if (isOfBox && call.name.equals("valueOf")) {
            return arguments;
        }
        if (call.name.equals("<init>")) {
            // passes over new and dup
            at = at == null || before(at) == null ? null : before(before(at));
            return "new " + simple(call.owner) + "(" + arguments + ")";
        }
        return (call.getOpcode() == Opcodes.INVOKESTATIC ? simple(call.owner) + "." : receiver()) + call.name + "("
                + arguments + ")";
    }

    private String arguments(String descriptor) {
        Type[] types = Type.getArgumentTypes(descriptor);
        String[] texts = new String[types.length];
        for (int i = types.length - 1; i >= 0; i--) {
            String text = pop();
            texts[i] = types[i].getSort() == Type.BOOLEAN && text.matches("[01]")
                    ? String.valueOf(text.equals("1"))
                    : text;
        }
        return String.join(", ", texts);
    }

    private String receiver() {
        String text = pop(ATOM);
        return text.equals("this") ? "" : text + ".";
    }

    private static String simple(String internalName) {
        return internalName.replaceFirst(".*[/$]", "");
    }
}
