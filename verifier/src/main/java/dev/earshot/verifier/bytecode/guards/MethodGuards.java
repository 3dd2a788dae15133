package dev.earshot.verifier.bytecode.guards;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.loading.ClassCopies;
import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.ClassFiles.Code;
import dev.earshot.verifier.bytecode.guards.Guard.Edit;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The guards of one method, with their edits. An edit leaves the stack as it was at every label, so the frames stay
 * valid.
 */
record MethodGuards(Class<?> process, Code code, boolean isShared) {
    /** In the order of the instructions that compare, in which each stands beside its negation. */
    private static final List<String> SIGNS = List.of("==", "!=", "<", ">=", ">", "<=");

    private static final String MAILBOX = Type.getInternalName(Mailbox.class);
    private static final String AT_LEAST = "earshot$atLeast";

    List<Guard> all() {
        List<Guard> guards = new ArrayList<>();
        int line = 0;
        for (AbstractInsnNode each : code.method().instructions) {
            line = each instanceof LineNumberNode number ? number.line : line;
            if (isQuorum(each)) {
                guards.add(quorum((MethodInsnNode) each, line));
            } else if (Fork.isOne(each) && isWritten(OperandTexts.before(each))) {
                guards.add(fork(new Fork(code.method().instructions, (JumpInsnNode) each), line));
            }
        }
        guards.removeIf(guard -> guard.ways().isEmpty());
        // the compiler copies a finally block, and an edit would change one copy only
        if (code.method().tryCatchBlocks.stream().anyMatch(block -> block.type == null)) {
            return guards.stream()
                    .map(guard -> new Guard(guard.where(), guard.text(), isShared, List.of()))
                    .distinct()
                    .toList();
        }
        return guards;
    }

    private static boolean isQuorum(AbstractInsnNode instruction) {
        return instruction instanceof MethodInsnNode call
                && call.owner.equals(MAILBOX)
                && (call.name.equals("isMajority") || call.name.equals("isComplete"));
    }

    /** Whether a test of this operand is the author's, and is no guard already. */
    private static boolean isWritten(AbstractInsnNode operand) {
        return !isQuorum(operand)
                && !(operand instanceof FieldInsnNode field && field.name.equals("$assertionsDisabled"));
    }

    private Guard quorum(MethodInsnNode call, int line) {
        String in = new OperandTexts(code, call).pop();
        boolean isHalf = call.name.equals("isMajority");
        List<Edit> edits = new ArrayList<>();
        if (!groupSize().isEmpty()) {
            edits.add(edit(isHalf ? "2 * " + in + ".size() >= n()" : in + ".size() >= n() - 1", call, (file, old) -> {
                List<AbstractInsnNode> instead =
                        plain(isHalf ? Opcodes.ICONST_2 : Opcodes.ICONST_1, isHalf ? Opcodes.IMUL : Opcodes.IADD);
                instead.add(0, new MethodInsnNode(Opcodes.INVOKEVIRTUAL, MAILBOX, "size", "()I"));
                instead.addAll(groupSize());
                instead.add(new MethodInsnNode(Opcodes.INVOKESTATIC, file.name, AT_LEAST, "(II)Z"));
                file.methods.add(atLeast(line));
                return instead;
            }));
        }
        edits.add(edit("true", call, (file, old) -> plain(Opcodes.POP, Opcodes.ICONST_1)));
        List<List<Edit>> ways = new ArrayList<>(List.of(edits));
        if (Fork.isOne(call.getNext())) {
            Fork fork = new Fork(code.method().instructions, (JumpInsnNode) call.getNext());
            boolean isNegated = comparing(fork).sign().equals("==");
            for (boolean towards : fork.weakenedTowards()) {
                if (towards == isNegated) {
                    ways.add(List.of(edit("false", call, (file, old) -> plain(Opcodes.POP, Opcodes.ICONST_0))));
                }
            }
        }
        return new Guard(code.at(line), in + "." + call.name + "()", isShared, ways);
    }

    /** The instructions of {@code n()}; none where the method has no process at hand. */
    private List<AbstractInsnNode> groupSize() {
        if ((code.method().access & Opcodes.ACC_STATIC) != 0) {
            return List.of();
        }
        AbstractInsnNode self = new VarInsnNode(Opcodes.ALOAD, 0);
        AbstractInsnNode n =
                new MethodInsnNode(Opcodes.INVOKEVIRTUAL, Type.getInternalName(RoundProcess.class), "n", "()I");
        for (Field outer : code.owner().getDeclaredFields()) {
            if (outer.isSynthetic() && RoundProcess.class.isAssignableFrom(outer.getType())) {
                return List.of(
                        self,
                        new FieldInsnNode(
                                Opcodes.GETFIELD,
                                code.file().name,
                                outer.getName(),
                                Type.getDescriptor(outer.getType())),
                        n);
            }
        }
        return RoundProcess.class.isAssignableFrom(code.owner()) ? List.of(self, n) : List.of();
    }

    /** {@code a >= b} as a method, since a comparison in place would need a frame. */
    private static MethodNode atLeast(int line) {
        MethodNode method = new MethodNode(Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC, AT_LEAST, "(II)Z", null, null);
        Label start = new Label();
        Label less = new Label();
        method.visitLabel(start);
        method.visitLineNumber(line, start);
        method.visitVarInsn(Opcodes.ILOAD, 0);
        method.visitVarInsn(Opcodes.ILOAD, 1);
        method.visitJumpInsn(Opcodes.IF_ICMPLT, less);
        plain(Opcodes.ICONST_1, Opcodes.IRETURN).forEach(method.instructions::add);
        method.visitLabel(less);
        method.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
        plain(Opcodes.ICONST_0, Opcodes.IRETURN).forEach(method.instructions::add);
        return method;
    }

    /**
     * The condition of a fork.
     *
     * @param isNumber whether its sides are ints that count, and not the result of comparing
     */
    private record Sides(String left, String sign, String right, boolean isNumber) {
        String with(String other) {
            return left + " " + other + " " + right;
        }

        String with(String other, int shift) {
            return right.matches("-?\\d+")
                    ? left + " " + other + " " + (Long.parseLong(right) + shift)
                    : with(other) + (shift < 0 ? " - 1" : " + 1");
        }
    }

    private Guard fork(Fork fork, int line) {
        Sides test = comparing(fork);
        List<List<Edit>> ways = new ArrayList<>();
        for (boolean towards : fork.weakenedTowards()) {
            List<Edit> edits = new ArrayList<>();
            moved(fork, test, towards).ifPresent(edits::add);
            edits.add(constant(fork, towards));
            ways.add(edits);
        }
        String flag = test.sign().equals("!=")
                ? test.left()
                : test.left().contains(" instanceof ") ? "!(" + test.left() + ")" : "!" + test.left();
        return new Guard(code.at(line), test.right().equals("false") ? flag : test.with(test.sign()), isShared, ways);
    }

    private Sides comparing(Fork fork) {
        int opcode = fork.jump().getOpcode();
        String jumping = SIGNS.get(opcode - family(fork));
        String sign = fork.jumpsIfTrue() ? jumping : negated(jumping);
        AbstractInsnNode last = OperandTexts.before(fork.jump());
        boolean isLong = !hasTwoOperands(fork) && last != null && last.getOpcode() == Opcodes.LCMP;
        OperandTexts operands = new OperandTexts(code, isLong ? last : fork.jump());
        String right = isLong || hasTwoOperands(fork)
                ? operands.pop()
                : family(fork) == Opcodes.IFNULL ? "null" : opcode <= Opcodes.IFNE && isFlag(last) ? "false" : "0";
        boolean isOrder = isLong || last instanceof MethodInsnNode call && call.name.startsWith("compare");
        return new Sides(operands.pop(), sign, right, !isOrder && opcode <= Opcodes.IF_ICMPLE);
    }

    private boolean isFlag(AbstractInsnNode operand) {
        return operand instanceof MethodInsnNode call && call.desc.endsWith(")Z")
                || operand instanceof FieldInsnNode field && field.desc.equals("Z")
                || operand instanceof TypeInsnNode
                || operand instanceof VarInsnNode load
                        && OperandTexts.variable(code.method(), load)
                                .filter(it -> it.desc.equals("Z"))
                                .isPresent();
    }

    /**
     * The comparison with its bound moved by one, so that it has this truth value more often. Of equations only those
     * with n have a bound.
     */
    private Optional<Edit> moved(Fork fork, Sides test, boolean towards) {
        String wanted = towards ? test.sign() : negated(test.sign());
        if (wanted.equals("==")) {
            wanted = test.right().equals("n()")
                    ? ">="
                    : test.left().equals("n()") && hasTwoOperands(fork) ? "<=" : wanted;
        }
        int shift = wanted.equals(">=") ? -1 : wanted.equals("<=") ? 1 : 0;
        if (wanted.equals("==") || wanted.equals("!=") || shift != 0 && !test.isNumber()) {
            return Optional.empty();
        }
        String wider = wanted.charAt(0) + "=";
        String sign = towards ? wider : negated(wider);
        int opcode = family(fork) + SIGNS.indexOf(fork.jumpsIfTrue() ? sign : negated(sign));
        // with one operand it is the left side that is on the stack
        int step = shift > 0 == hasTwoOperands(fork) ? Opcodes.IADD : Opcodes.ISUB;
        return Optional.of(
                shift == 0
                        ? jumping(test.with(sign), fork, opcode)
                        : jumping(test.with(sign, shift), fork, opcode, Opcodes.ICONST_1, step));
    }

    /** The operands are still computed. */
    private Edit constant(Fork fork, boolean value) {
        int taken = value == fork.jumpsIfTrue() ? Opcodes.ICONST_1 : Opcodes.ICONST_0;
        return hasTwoOperands(fork)
                ? jumping(String.valueOf(value), fork, Opcodes.IFNE, Opcodes.POP, Opcodes.POP, taken)
                : jumping(String.valueOf(value), fork, Opcodes.IFNE, Opcodes.POP, taken);
    }

    private Edit jumping(String text, Fork fork, int opcode, int... before) {
        return edit(text, fork.jump(), (file, old) -> {
            List<AbstractInsnNode> instead = plain(before);
            instead.add(new JumpInsnNode(opcode, ((JumpInsnNode) old).label));
            return instead;
        });
    }

    /** @param instead is given a copy of the class file and of the instruction in it */
    private Edit edit(
            String text,
            AbstractInsnNode instruction,
            BiFunction<ClassNode, AbstractInsnNode, List<AbstractInsnNode>> instead) {
        return new Edit(text, () -> {
            ClassNode file = ClassFiles.withFrames(code.owner());
            InsnList copy = file.methods.get(code.file().methods.indexOf(code.method())).instructions;
            AbstractInsnNode old = copy.get(code.method().instructions.indexOf(instruction));
            instead.apply(file, old).forEach(each -> copy.insertBefore(old, each));
            copy.remove(old);
            ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            file.accept(writer);
            try {
                return new ClassCopies(process, Map.of(ClassCopies.fileOf(file.name), writer.toByteArray()))
                        .loadClass(process.getName());
            } catch (ClassNotFoundException e) {
                throw new AssertionError(process.getName() + " was loaded and cannot be loaded again", e);
            }
        });
    }

    /** The instruction that tests the same operands for equality. */
    private static int family(Fork fork) {
        return IntStream.of(Opcodes.IFNULL, Opcodes.IF_ACMPEQ, Opcodes.IF_ICMPEQ)
                .filter(first -> first <= fork.jump().getOpcode())
                .findFirst()
                .orElse(Opcodes.IFEQ);
    }

    private static boolean hasTwoOperands(Fork fork) {
        return family(fork) == Opcodes.IF_ICMPEQ || family(fork) == Opcodes.IF_ACMPEQ;
    }

    private static String negated(String sign) {
        return SIGNS.get(SIGNS.indexOf(sign) ^ 1);
    }

    private static List<AbstractInsnNode> plain(int... opcodes) {
        return new ArrayList<>(IntStream.of(opcodes).mapToObj(InsnNode::new).toList());
    }
}
