package dev.earshot.verifier.validation;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** States of processes against functions. */
final class States {
    private States() {}

    /** What one form says of a step: the structure before it, with operators and coins, and the values after it. */
    record Step(RoundSystem form, Choices choices, Structure before, JavaValues.Values after) {
        static Step of(RoundSystem form, Choices choices, Structure before, List<Layout.Update> updates) {
            Map<Function, Layout.Update> byFunction = new HashMap<>();
            for (Layout.Update update : updates) {
                byFunction.put(Tense.AFTER.of(update.function()), update);
            }
            return new Step(form, choices, before, (function, at) -> {
                Layout.Update update = byFunction.get(function);
                if (update == null) {
                    throw new IllegalArgumentException("no value of " + function + " for " + at);
                }
                return Evaluator.evaluate(update.value(), before, CollectionConverter.binding(update.arguments(), at));
            });
        }
    }

    /** Compares every field of the process with the functions after the step. */
    static <P extends RoundProcess<?, ?>> void compare(
            Protocol<P> protocol, P process, int p, Step step, World world, Compared comparison, String when) {
        Object[] values = protocol.fields().values(process);
        for (int i = 0; i < values.length; i++) {
            Object result = values[i];
            StateVariable variable = step.form().variables().get(i);
            comparison.equal(
                    values[i],
                    () -> world.images(step.before(), result)
                            .read(variable.layout(), step.after(), List.of(new Value.Process(p)), Tense.AFTER),
                    "field %s of p%s %s",
                    variable.name(),
                    p,
                    when);
        }
    }
}
