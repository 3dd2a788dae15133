package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Lines;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.flow.Flow;
import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.bytecode.flow.Region;
import dev.earshot.verifier.bytecode.values.BranchTree;
import dev.earshot.verifier.bytecode.values.Convert;
import dev.earshot.verifier.bytecode.values.Numbers;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;

/** One run of a method: its blocks once each, in order, values joined where paths meet. */
final class Activation {
    final Machine machine;
    final ClassFiles.Code code;
    private final Site caller;
    private final Path start;
    private final AbstractInsnNode[] instructions;
    private final Lines lines;
    /** By the first block of a loop, what replaces the conditions of its branches. */
    final Map<FlowNode, UnaryOperator<List<Term>>> tests = new HashMap<>();

    /** The first argument. */
    private Val self;

    Activation(Machine machine, ClassFiles.Code code, Site caller, Path start) {
        this.machine = machine;
        this.code = code;
        this.caller = caller;
        this.start = start;
        this.instructions = code.method().instructions.toArray();
        this.lines = new Lines(code);
    }

    /** Whether this is a constructor of the object, or of a superclass: the object is {@code this} in it. */
    boolean constructs(Val object) {
        return code.method().name.equals("<init>") && object.equals(self);
    }

    /** Whether each iteration first asks an iterator whether there is a next, and leaves the loop if there is none. */
    boolean asksFirst(Region loop) {
        FlowNode header = loop.entry;
        List<AbstractInsnNode> opening = Arrays.stream(instructions, header.first, header.last)
                .filter(each -> each.getOpcode() >= 0)
                .toList();
        if (header.kind != FlowNode.Kind.BLOCK
                || opening.size() != 3
                || opening.get(0).getOpcode() != Opcodes.ALOAD
                || !(opening.get(1) instanceof MethodInsnNode call && call.name.equals("hasNext"))) {
            return false;
        }
        int jump = opening.get(2).getOpcode();
        return (jump == Opcodes.IFEQ || jump == Opcodes.IFNE) && leaving(loop) == (jump == Opcodes.IFEQ ? 0 : 1);
    }

    /** Which of the two branches of the loop's first block leaves it; -1 if that block is no test. */
    static int leaving(Region loop) {
        List<FlowNode> branches = loop.entry.branches;
        for (int i = 0; loop.entry.kind == FlowNode.Kind.BLOCK && branches.size() == 2 && i < 2; i++) {
            if (loop.exits.contains(branches.get(i)) || branches.get(i).kind == FlowNode.Kind.THROW) {
                return i;
            }
        }
        return -1;
    }

    Site site(int instruction) {
        return lines.site(instruction, caller);
    }

    /** Runs the method; the heap is left as it is at the end. Null for void. */
    Val run(List<Val> arguments, Map<Object, Val> heap) {
        MethodNode method = code.method();
        if ((method.access & Opcodes.ACC_SYNCHRONIZED) != 0) {
            throw new Unreadable(
                    "synchronized methods are not supported; remove the lock, since a process runs on one thread",
                    method.name);
        }
        if ((method.access & (Opcodes.ACC_NATIVE | Opcodes.ACC_ABSTRACT)) != 0) {
            throw new Unreadable(code.name() + " has no body to read", method.name);
        }
        self = arguments.isEmpty() ? null : arguments.get(0);
        StackFrame entry = new StackFrame(method.maxLocals, heap);
        enter(entry, arguments);
        Region region;
        try {
            region = machine.region(code);
        } catch (Unreadable problem) {
            machine.refusals.add(site(problem.instruction()), problem);
            return new Val.Poison(Math.max(1, Type.getReturnType(method.desc).getSize()));
        }
        machine.recorder.entered(site(0), region.entry, start, machine.target);
        StackFrame left = execute(region, entry, start).ends().get(region.end);
        if (left == null) {
            throw new Machine.NeverReturns();
        }
        heap.clear();
        heap.putAll(left.heap);
        return left.stack.isEmpty() ? null : left.pop();
    }

    private void enter(StackFrame entry, List<Val> arguments) {
        Type[] types = Type.getArgumentTypes(code.method().desc);
        int shift = arguments.size() - types.length;
        int slot = 0;
        for (int i = 0; i < arguments.size(); i++) {
            Type type = i < shift ? null : types[i - shift];
            Val value = arguments.get(i);
            entry.locals[slot] = type == null ? value : Convert.toDeclared(value, type);
            slot += type == null ? 1 : type.getSize();
        }
    }

    /** What a region leads to: the frame at each end, and when it is reached. */
    record Outcome(Map<FlowNode, StackFrame> ends, Map<FlowNode, Term> reached) {}

    Outcome execute(Region region, StackFrame entry, Path path) {
        BranchTree decisions = new BranchTree();
        Map<FlowNode, StackFrame> frames = new HashMap<>();
        Map<FlowNode, Path> paths = new HashMap<>();
        Map<FlowNode, StackFrame> ends = new LinkedHashMap<>();
        Map<FlowNode, Term> reached = new LinkedHashMap<>();
        for (FlowNode node : region.order) {
            StackFrame frame = node == region.entry ? entry : meet(node, decisions, frames);
            if (frame == null) {
                continue;
            }
            Path at = path;
            if (node != region.entry) {
                Term condition = decisions.reach(node.dominator, node);
                if (condition == Literal.FALSE) {
                    continue;
                }
                at = paths.get(node.dominator).when(condition);
            }
            paths.put(node, at);
            if (node.kind == FlowNode.Kind.END) {
                ends.put(node, frame);
                reached.put(node, node == region.entry ? Literal.TRUE : decisions.reach(region.entry, node));
            } else if (node.kind == FlowNode.Kind.THROW) {
                thrown(node, at);
            } else {
                StackFrame own = frame.copy();
                frames.put(node, own);
                decisions.executed(node, node.kind == FlowNode.Kind.LOOP ? loop(node, own, at) : block(node, own, at));
            }
        }
        return new Outcome(ends, reached);
    }

    /** Of a loop, the frames after it by the exit taken; of other nodes, the one frame. */
    private final Map<FlowNode, Map<FlowNode, StackFrame>> afterLoops = new HashMap<>();

    private StackFrame meet(FlowNode node, BranchTree decisions, Map<FlowNode, StackFrame> frames) {
        List<FlowNode> arrivals = decisions.arrivals(node);
        if (arrivals.isEmpty()) {
            return null;
        }
        Function<FlowNode, StackFrame> after = from -> {
            Map<FlowNode, StackFrame> byExit = afterLoops.get(from);
            return byExit == null ? frames.get(from) : byExit.get(node);
        };
        if (arrivals.size() == 1) {
            return after.apply(arrivals.get(0));
        }
        Function<Function<FlowNode, Val>, Val> choice = decisions.choice(node);
        return StackFrame.choose(
                arrivals.stream().map(after).toList(), slot -> choice.apply(from -> slot.apply(after.apply(from))));
    }

    private List<BranchTree.Branch> loop(FlowNode node, StackFrame frame, Path path) {
        Map<FlowNode, StackFrame> byExit = new HashMap<>();
        List<BranchTree.Branch> branches = new ArrayList<>();
        try {
            for (Loop.Exit exit : Loop.read(this, node, frame, path)) {
                byExit.put(exit.to(), exit.frame());
                branches.add(new BranchTree.Branch(exit.condition(), exit.to()));
            }
        } catch (Unreadable | IllegalArgumentException | ArithmeticException problem) {
            machine.refusals.add(site(Math.max(node.first, node.last - 1)), Unreadable.of(problem));
            Arrays.setAll(frame.locals, i -> frame.locals[i] == Val.Unset.UNSET ? Val.Poison.WORD : frame.locals[i]);
            for (FlowNode exit : new LinkedHashSet<>(node.branches)) {
                byExit.put(exit, frame);
                branches.add(new BranchTree.Branch(Var.fresh("unknown", Sort.BOOL), exit));
            }
        }
        afterLoops.put(node, byExit);
        return branches;
    }

    private void thrown(FlowNode node, Path path) {
        int at = node.first;
        String what = "this line is not reached";
        boolean isAssertion = false;
        for (int i = node.first; i < node.last; i++) {
            if (instructions[i] instanceof TypeInsnNode type && type.getOpcode() == Opcodes.NEW) {
                String name = type.desc.substring(type.desc.lastIndexOf('/') + 1);
                isAssertion = name.equals("AssertionError");
                what = isAssertion ? "the assertion holds" : "this line is not reached, which throws " + name;
                at = i;
                break;
            }
        }
        boolean silent = isAssertion && !code.owner().desiredAssertionStatus();
        machine.target.require(Literal.FALSE, what, path, site(at), !silent);
    }

    private List<BranchTree.Branch> block(FlowNode node, StackFrame frame, Path path) {
        try {
            for (int i = node.first; i < node.last; i++) {
                AbstractInsnNode instruction = instructions[i];
                int opcode = instruction.getOpcode();
                if (opcode < 0) {
                    continue;
                }
                Step step = new Step(this, frame, path, site(i));
                if (Flow.isReturn(opcode)) {
                    leave(opcode, frame, step);
                } else if (Flow.jumps(instruction) != null) {
                    Val top = frame.stack.isEmpty() ? Val.Unset.UNSET : frame.stack.get(frame.stack.size() - 1);
                    List<Term> conditions = Jumps.conditions(step, instruction);
                    machine.recorder.jumped(step, node, instruction, top, conditions);
                    if (tests.containsKey(node)) {
                        conditions = tests.get(node).apply(conditions);
                    }
                    branches(node, i, conditions, path);
                    conditions.forEach(condition -> machine.target.said(condition, step.site()));
                    return joined(node, conditions);
                } else {
                    machine.recorder.execute(step, instruction);
                }
            }
        } catch (Machine.NeverReturns end) {
            machine.recorder.fails(node);
            return List.of();
        }
        return joined(node, List.of(Literal.TRUE));
    }

    /** Tells which ways the jump has; one that only leads to an exception is an obligation instead. */
    private void branches(FlowNode node, int jump, List<Term> conditions, Path path) {
        for (int i = 0; conditions.size() > 1 && i < conditions.size(); i++) {
            if (node.branches.get(i).kind != FlowNode.Kind.THROW) {
                machine.target.branch(code.method(), jump, i, conditions.get(i), path, site(jump));
            }
        }
    }

    private void leave(int opcode, StackFrame frame, Step step) {
        Val result = opcode == Opcodes.RETURN ? null : frame.pop();
        frame.stack.clear();
        Arrays.fill(frame.locals, Val.Unset.UNSET);
        if (result != null) {
            Type type = Type.getReturnType(code.method().desc);
            Val value = result;
            Term part = Numbers.term(result);
            if (part != null && part.sort() == Sort.BOOL) {
                machine.target.said(part, step.site());
            }
            frame.push(machine.attempt(type.getSize(), step.site(), () -> Convert.toDeclared(value, type)));
        }
    }

    /** The branches with the conditions in order; those that go to the same node as one. */
    private static List<BranchTree.Branch> joined(FlowNode node, List<Term> conditions) {
        Map<FlowNode, Term> byNode = new LinkedHashMap<>();
        for (int i = 0; i < conditions.size(); i++) {
            byNode.merge(node.branches.get(i), conditions.get(i), Terms::or);
        }
        List<BranchTree.Branch> branches = new ArrayList<>();
        byNode.forEach((to, condition) -> branches.add(new BranchTree.Branch(condition, to)));
        return branches;
    }
}
