package dev.earshot.verifier.bytecode.constructors;

import dev.earshot.verifier.bytecode.classes.ClassFiles.Code;
import dev.earshot.verifier.bytecode.flow.StackEffect;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Adds one call of a method to the flow of a constructor. Each variable is one node, whatever is assigned to it when, so
 * one pass over the instructions also covers loops.
 */
final class MethodFlow {
    private record Branch(Branches.Region region, FlowNode condition) {}

    /** The stack with which a jump leaves, and the conditions under which it does. */
    private record Arrival(List<FlowNode> stack, List<FlowNode> conditions) {}

    private final ConstructorFlow flow;
    private final Class<?> owner;
    private final InsnList code;
    private final boolean isStatic;
    private final List<FlowNode> ofCaller;
    private final Map<Integer, FlowNode> variables = new HashMap<>();
    private final Map<AbstractInsnNode, Branch> branches = new HashMap<>();
    private final Map<LabelNode, List<Arrival>> arrivals = new HashMap<>();
    private final FlowNode result = new FlowNode();
    private List<FlowNode> stack = new ArrayList<>();
    private boolean fallsThrough = true;

    /**
     * @param words the receiver, if any, and the arguments
     * @param ofCaller the conditions under which the method is called
     */
    MethodFlow(ConstructorFlow flow, Code method, List<FlowNode> words, List<FlowNode> ofCaller) {
        this.flow = flow;
        this.owner = method.owner();
        this.code = method.method().instructions;
        this.isStatic = (method.method().access & Opcodes.ACC_STATIC) != 0;
        this.ofCaller = ofCaller;
        for (int i = 0; i < words.size(); i++) {
            variable(i).from(List.of(words.get(i)));
        }
        for (int i = 0; i < code.size(); i++) {
            if (!Branches.targets(code.get(i)).isEmpty()) {
                branches.put(code.get(i), new Branch(Branches.controlledBy(code, i), new FlowNode()));
            }
        }
    }

    /** Goes through the method, and returns what it returns. */
    FlowNode result() {
        for (int i = 0; i < code.size(); i++) {
            AbstractInsnNode instruction = code.get(i);
            if (instruction instanceof LabelNode label) {
                arrivals.getOrDefault(label, List.of()).forEach(this::arrive);
            } else if (instruction.getOpcode() >= 0) {
                step(instruction, conditions(i));
            }
        }
        return result;
    }

    private List<FlowNode> conditions(int index) {
        List<FlowNode> conditions = new ArrayList<>(ofCaller);
        branches.values().stream()
                .filter(branch -> branch.region().contains(index))
                .forEach(branch -> conditions.add(branch.condition()));
        return conditions;
    }

    @SuppressWarnings("ReferenceEquality")
    private void arrive(Arrival other) {
        if (!fallsThrough) {
            stack = new ArrayList<>(other.stack());
            fallsThrough = true;
        }
        for (int i = 0; i < Math.min(stack.size(), other.stack().size()); i++) {
            FlowNode word = other.stack().get(i);
            if (word != stack.get(i)) {
                stack.set(i, new FlowNode().from(List.of(word, stack.get(i))).from(other.conditions()));
            }
        }
    }

    private void step(AbstractInsnNode instruction, List<FlowNode> conditions) {
        int opcode = instruction.getOpcode();
        StackEffect effect = StackEffect.of(instruction);
        List<FlowNode> taken = take(effect.taken());
        if (opcode >= Opcodes.DUP && opcode <= Opcodes.DUP2_X2) {
            // the topmost words are copied to below the others
            stack.addAll(taken.subList(2 * effect.taken() - effect.given(), effect.taken()));
            stack.addAll(taken);
        } else if (opcode == Opcodes.SWAP) {
            stack.addAll(List.of(taken.get(1), taken.get(0)));
        } else {
            FlowNode value = new FlowNode(new FlowNode.Operation(opcode, operand(instruction)));
            value.from(taken).from(conditions);
            stack.addAll(Collections.nCopies(effect.given(), apply(instruction, taken, value, conditions)));
        }
        List<LabelNode> targets = Branches.targets(instruction);
        for (LabelNode target : targets) {
            arrivals.computeIfAbsent(target, any -> new ArrayList<>()).add(new Arrival(List.copyOf(stack), conditions));
        }
        boolean isSwitch = opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH;
        fallsThrough =
                !(isSwitch || opcode == Opcodes.GOTO || opcode == Opcodes.ATHROW || Branches.isReturn(instruction));
    }

    /** Lets the value of an instruction flow where the instruction puts it, and returns what it leaves on the stack. */
    private FlowNode apply(
            AbstractInsnNode instruction, List<FlowNode> taken, FlowNode value, List<FlowNode> conditions) {
        int opcode = instruction.getOpcode();
        List<FlowNode> stored = List.of(value);
        Branch branch = branches.get(instruction);
        if (branch != null) {
            branch.condition().from(stored);
        } else if (Branches.isReturn(instruction)) {
            result.from(stored);
        } else if (instruction instanceof VarInsnNode access) {
            return taken.isEmpty() ? variable(access.var) : variable(access.var).from(stored);
        } else if (instruction instanceof IincInsnNode increment) {
            variable(increment.var).from(stored);
        } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
            taken.get(0).from(stored);
        } else if (opcode == Opcodes.GETFIELD) {
            return flow.field((FieldInsnNode) instruction, owner).orElse(value);
        } else if (opcode == Opcodes.PUTFIELD) {
            Optional<FlowNode> field = flow.field((FieldInsnNode) instruction, owner);
            FlowNode assigned = new FlowNode(new FlowNode.Operation(opcode, ""));
            field.orElse(taken.get(0)).from(List.of(assigned, taken.get(1))).from(conditions);
        } else if (instruction instanceof MethodInsnNode call) {
            value.from(flow.call(call, owner, taken, conditions));
            if (keepsArguments(call, taken)) {
                taken.get(0).from(stored);
            }
        }
        return value;
    }

    /** Whether the receiver stands for all that it was given. The process itself does not: its fields have nodes. */
    @SuppressWarnings("ReferenceEquality")
    private boolean keepsArguments(MethodInsnNode call, List<FlowNode> taken) {
        boolean isThis = !isStatic && !taken.isEmpty() && taken.get(0) == variable(0);
        return call.getOpcode() != Opcodes.INVOKESTATIC && !isThis && (taken.size() > 1 || call.name.equals("<init>"));
    }

    /** A handler starts with an exception that no instruction has put on the stack. */
    private List<FlowNode> take(int words) {
        List<FlowNode> taken = new ArrayList<>();
        for (int i = 0; i < words; i++) {
            taken.add(0, stack.isEmpty() ? new FlowNode() : stack.remove(stack.size() - 1));
        }
        return taken;
    }

    private FlowNode variable(int slot) {
        return variables.computeIfAbsent(slot, any -> new FlowNode());
    }

    private static String operand(AbstractInsnNode instruction) {
        if (instruction instanceof IntInsnNode push) {
            return Integer.toString(push.operand);
        }
        if (instruction instanceof LdcInsnNode load) {
            return load.cst.toString();
        }
        if (instruction instanceof FieldInsnNode field) {
            return field.owner + "." + field.name;
        }
        if (instruction instanceof MethodInsnNode call) {
            return call.owner + "." + call.name;
        }
        if (instruction instanceof InvokeDynamicInsnNode call) {
            return Arrays.toString(call.bsmArgs);
        }
        return instruction instanceof TypeInsnNode named ? named.desc : "";
    }
}
