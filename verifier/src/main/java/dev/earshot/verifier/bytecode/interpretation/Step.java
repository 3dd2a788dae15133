package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.ClassFiles;
import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.values.Path;
import dev.earshot.verifier.bytecode.values.PrintValues;
import dev.earshot.verifier.bytecode.values.StackFrame;
import dev.earshot.verifier.bytecode.values.Val;
import java.util.List;
import java.util.function.Supplier;

/** One instruction at its place. */
record Step(Activation activation, StackFrame frame, Path path, Site site) {
    Machine machine() {
        return activation.machine;
    }

    /** Pushes what is computed from operands that were popped; poison if one of them is, or after an error. */
    void push(int size, List<Val> operands, Supplier<Val> computation) {
        frame.push(compute(size, operands, computation));
    }

    Val compute(int size, List<Val> operands, Supplier<Val> computation) {
        for (Val operand : operands) {
            if (operand instanceof Val.Poison) {
                return new Val.Poison(size);
            }
        }
        return machine().attempt(size, site, () -> {
            operands.forEach(Val::requireUsable);
            return computation.get();
        });
    }

    /** The same for an operation that decides itself whether it admits the values that serve only for printing. */
    Val computeWithPrints(int size, List<Val> operands, Supplier<Val> computation) {
        return compute(
                size, operands.stream().filter(it -> !PrintValues.isOne(it)).toList(), computation);
    }

    /** The class with this internal name, as the code sees it. */
    Class<?> load(String internalName) {
        return ClassFiles.load(internalName, activation.code.owner());
    }

    Call call(String name, String descriptor, List<Val> arguments) {
        return new Call(machine(), name, descriptor, arguments, frame.heap, path, site);
    }
}
