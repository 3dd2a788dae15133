package dev.earshot.verifier.infer.clauses;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.StateVariable;
import java.util.ArrayList;
import java.util.List;

/** The state of which no inferred lemma can speak, so that its invariants are the author's to state. */
public final class UnspokenFields {
    private UnspokenFields() {}

    /** Each as a phrase, such as "the contents of pending", in the order of the fields. */
    public static List<String> of(Protocol<?> protocol, RoundSystem system) {
        StateAccessPaths parts = new StateAccessPaths(protocol, system);
        StateSlots slots = new StateSlots(parts, new PredicateMiner(system, parts));
        List<String> phrases = new ArrayList<>();
        for (StateVariable variable : system.variables()) {
            List<Function> lacking =
                    variable.functions().stream().filter(slots::lacks).toList();
            if (lacking.isEmpty()) {
                continue;
            }
            boolean areEntries = lacking.stream().allMatch(it -> it.parameters().size() > 1);
            phrases.add((areEntries ? "the contents of " : "some parts of ") + variable.name());
        }
        return phrases;
    }
}
