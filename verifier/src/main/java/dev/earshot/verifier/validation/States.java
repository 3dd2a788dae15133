package dev.earshot.verifier.validation;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.StateVariable;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.List;

/** States of processes against functions. */
final class States {
    private States() {}

    /** What one form says of a step: the structure before it, with operators and coins, and the one after it. */
    record Step(TransitionSystem form, Choices choices, Structure before, Structure after) {
        static Step of(
                TransitionSystem form, Choices choices, Structure before, List<Layout.Update> updates, World world) {
            Structure.Builder after = Structure.of(world.n);
            updates.forEach(update -> update(update, before, after));
            return new Step(form, choices, before, after.build());
        }
    }

    /** Gives the function after the step its values, of the terms in the structure before. */
    private static void update(Layout.Update update, Structure before, Structure.Builder after) {
        Function function = Tense.AFTER.of(update.function());
        after.computed(
                function,
                at -> Evaluator.evaluate(update.value(), before, KeyedValues.binding(update.arguments(), at)));
    }

    /** Compares every field of the process with the functions after the step. */
    static <P extends RoundProcess<?, ?>> void compare(
            Protocol<P> protocol, P process, int p, Step step, World world, Compared comparison, String when) {
        Object[] values = protocol.fields().values(process);
        for (int i = 0; i < values.length; i++) {
            Object result = values[i];
            StateVariable variable = step.form().variables().get(i);
            comparison.equal(
                    "field " + variable.name() + " of p" + p + " " + when,
                    values[i],
                    () -> world.images(step.before(), result)
                            .read(variable.layout(), given(step.after()), List.of(new Value.Process(p)), Tense.AFTER));
        }
    }

    private static JavaValues.Values given(Structure structure) {
        return (function, arguments) -> structure
                .valueOf(function, arguments)
                .orElseThrow(() -> new IllegalArgumentException("no value of " + function + " for " + arguments));
    }
}
