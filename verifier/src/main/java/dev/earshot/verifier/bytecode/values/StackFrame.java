package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.logic.formula.Term;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Local variables, stack and fields at a point of the code. */
public final class StackFrame {
    /** Places in the heap besides the fields of the process. */
    public enum Sent {
        /** Whether a send was executed. */
        CALLED,
        /** Whether the receiver was sent a message. */
        ADDRESSED,
        /** The message. */
        MESSAGE
    }

    /** The place of a field of a helper object. */
    public record Member(Val.Cell object, Field field) {}

    public final Val[] locals;
    public final List<Val> stack;
    public final Map<Object, Val> heap;

    public StackFrame(int locals, Map<Object, Val> heap) {
        this.locals = new Val[locals];
        Arrays.fill(this.locals, Val.Unset.UNSET);
        this.stack = new ArrayList<>();
        this.heap = new LinkedHashMap<>(heap);
    }

    private StackFrame(StackFrame frame) {
        this.locals = frame.locals.clone();
        this.stack = new ArrayList<>(frame.stack);
        this.heap = new LinkedHashMap<>(frame.heap);
    }

    public StackFrame copy() {
        return new StackFrame(this);
    }

    public void push(Val value) {
        stack.add(value);
    }

    public Val pop() {
        return stack.remove(stack.size() - 1);
    }

    /** Pops this many values; the first popped is the last of the list. */
    public List<Val> pop(int count) {
        List<Val> top = stack.subList(stack.size() - count, stack.size());
        List<Val> values = new ArrayList<>(top);
        top.clear();
        return values;
    }

    /** The frame in which each slot is chosen between those of the frames. */
    public static StackFrame choose(List<StackFrame> frames, Function<Function<StackFrame, Val>, Val> choice) {
        StackFrame first = frames.get(0);
        StackFrame result = new StackFrame(first.locals.length, Map.of());
        Arrays.setAll(result.locals, i -> slot(frames, choice, frame -> frame.locals[i]));
        for (int i = 0; i < first.stack.size(); i++) {
            int slot = i;
            result.stack.add(slot(frames, choice, frame -> frame.stack.get(slot)));
        }
        Set<Object> keys = new LinkedHashSet<>();
        frames.forEach(frame -> keys.addAll(frame.heap.keySet()));
        for (Object key : keys) {
            Val missing = key instanceof Val.Cell || key instanceof Member ? Val.Absent.ABSENT : Val.Unset.UNSET;
            result.heap.put(key, slot(frames, choice, frame -> frame.heap.getOrDefault(key, missing)));
        }
        return result;
    }

    /** {@code condition ? a : b}, slot by slot. */
    public static StackFrame join(Term condition, StackFrame a, StackFrame b) {
        return choose(List.of(a, b), slot -> Conditionals.join(condition, slot.apply(a), slot.apply(b)));
    }

    private static Val slot(
            List<StackFrame> frames, Function<Function<StackFrame, Val>, Val> choice, Function<StackFrame, Val> slot) {
        Val first = slot.apply(frames.get(0));
        return frames.stream().allMatch(frame -> slot.apply(frame).equals(first)) ? first : choice.apply(slot);
    }

    /** Replaces a value wherever it is. */
    public void replace(Val old, Val by) {
        Arrays.setAll(locals, i -> locals[i].equals(old) ? by : locals[i]);
        stack.replaceAll(value -> value.equals(old) ? by : value);
    }
}
