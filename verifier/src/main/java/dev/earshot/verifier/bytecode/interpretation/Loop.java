package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.bytecode.flow.LiveVariables;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * A loop in the code, as a step function on states. A state holds the heap and the live local variables. The first block
 * of a loop usually ends with its test, which decides whether it goes on.
 */
public final class Loop {
    /** Gives loops, streams, collections and arrays their meaning. */
    public interface Iteration {
        /** The ways out of the loop. */
        Map<FlowNode, Way> read(Loop loop);

        /** The meaning of the call, if it iterates or is made on the result of an iteration. */
        Optional<Meaning> meaning(Call call, Method named);

        /** A new collection or array, of the arguments of its constructor; a helper object, of the values of its fields. */
        Val construct(Call call, Class<?> type);

        /** Of an array, the length; with an index, the element; with a value too, an assignment. */
        Val access(Call call);

        /** Of a helper object, the field; with a value, an assignment. */
        Val access(Call call, Field field);

        /** A collection as a value, which it may not change afterwards; anything else as it is. */
        Val snapshot(Call call, Val value);
    }

    /** The key of a local variable in a state; the stack counts down from -1. */
    public record Local(Object owner, int slot) {}

    /** When the code goes a certain way, and in which state. */
    public record Way(Term condition, Map<Object, Val> state) {}

    /** Where iterations lead: on to the next one, or out of the loop. */
    public record Outcome(Optional<Way> next, Map<FlowNode, Way> exits) {}

    /** A way out of the loop. */
    record Exit(FlowNode to, Term condition, StackFrame frame) {}

    private final Activation activation;
    private final FlowNode node;
    private final Call context;

    private Loop(Activation activation, FlowNode node, StackFrame before, Path path) {
        this.activation = activation;
        this.node = node;
        this.context = new Call(
                activation.machine,
                "a loop",
                "",
                List.of(),
                state(before, node),
                path,
                activation.site(Math.max(node.first, node.last - 1)));
    }

    /** Where the loop leads to, in which states. */
    static List<Exit> read(Activation activation, FlowNode node, StackFrame frame, Path path) {
        Loop loop = new Loop(activation, node, frame, path);
        List<Exit> exits = new ArrayList<>();
        activation
                .machine
                .iteration
                .read(loop)
                .forEach((to, way) -> exits.add(new Exit(to, way.condition, loop.frame(way.state))));
        return exits;
    }

    /** The place of the loop; its heap is the state before the first iteration. */
    public Call context() {
        return context;
    }

    /** The variable that holds the iterator, if the test is {@code hasNext()} and nothing else. */
    public Optional<Local> iterator() {
        return activation.asksFirst(node.loop) ? Optional.of(tested().get(0)) : Optional.empty();
    }

    /** Whether a compiler made it of a switch, where matching restarts at the next case if a guard fails. */
    public boolean isSwitch() {
        return IntStream.range(node.first, node.last)
                .anyMatch(i -> activation.code.method().instructions.get(i) instanceof InvokeDynamicInsnNode call
                        && call.bsm.getOwner().equals("java/lang/runtime/SwitchBootstraps"));
    }

    /** The local variables that the test reads. */
    public List<Local> tested() {
        List<Local> read = new ArrayList<>();
        for (int i = node.first; i < node.last; i++) {
            if (activation.code.method().instructions.get(i) instanceof VarInsnNode load
                    && load.getOpcode() < Opcodes.ISTORE) {
                read.add(new Local(activation, load.var));
            }
        }
        return read;
    }

    /** Whether the loop assigns the variable. */
    public boolean assigns(Local local) {
        return node.loop.order.stream()
                .flatMapToInt(block -> IntStream.range(block.first, block.last))
                .mapToObj(activation.code.method().instructions::get)
                .anyMatch(each -> each instanceof IincInsnNode step
                        ? step.var == local.slot
                        : each instanceof VarInsnNode store
                                && store.getOpcode() == Opcodes.ISTORE
                                && store.var == local.slot);
    }

    /**
     * Reads one iteration.
     *
     * @param test gets the condition under which the test lets the loop go on, and gives the one to use instead
     */
    public Outcome iterate(Map<Object, Val> state, Path path, UnaryOperator<Term> test) {
        FlowNode header = node.loop.entry;
        int leaving = Activation.leaving(node.loop);
        if (leaving >= 0) {
            activation.tests.put(header, conditions -> {
                Term stays = test.apply(conditions.get(1 - leaving));
                return leaving == 0 ? List.of(Terms.not(stays), stays) : List.of(stays, Terms.not(stays));
            });
        }
        Activation.Outcome outcome = activation.execute(node.loop, frame(state), path);
        Map<FlowNode, Way> exits = new LinkedHashMap<>();
        for (int i = 0; i < node.branches.size(); i++) {
            FlowNode outer = node.branches.get(i);
            way(outcome, node.loop.exits.get(i)).ifPresent(way -> exits.put(outer, way));
        }
        return new Outcome(way(outcome, node.loop.end), exits);
    }

    private Optional<Way> way(Activation.Outcome outcome, FlowNode end) {
        return Optional.ofNullable(outcome.ends().get(end))
                .map(frame -> new Way(outcome.reached().get(end), state(frame, end)))
                .filter(way -> way.condition != Literal.FALSE);
    }

    private Map<Object, Val> state(StackFrame frame, FlowNode at) {
        Map<Object, Val> state = new LinkedHashMap<>();
        for (int i = 0; i < frame.locals.length; i++) {
            if (frame.locals[i] != Val.Unset.UNSET
                    && LiveVariables.isLive(activation.code.method().instructions, at.first, i)) {
                state.put(new Local(activation, i), frame.locals[i]);
            }
        }
        for (int i = 0; i < frame.stack.size(); i++) {
            state.put(new Local(activation, -1 - i), frame.stack.get(i));
        }
        state.putAll(frame.heap);
        return state;
    }

    private StackFrame frame(Map<Object, Val> state) {
        StackFrame frame = new StackFrame(activation.code.method().maxLocals, state);
        frame.heap.keySet().removeIf(key -> key instanceof Local local && local.owner == activation);
        Arrays.setAll(frame.locals, i -> state.getOrDefault(new Local(activation, i), Val.Unset.UNSET));
        for (int i = -1; state.containsKey(new Local(activation, i)); i--) {
            frame.push(state.get(new Local(activation, i)));
        }
        return frame;
    }
}
