package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.flow.FieldAccumulation;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.SequentialCompositionFacts;
import dev.earshot.verifier.transition.StateVariable;
import dev.earshot.verifier.transition.UnreadCounters;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.tree.FieldInsnNode;

/**
 * Finds the {@link UnreadCounters} while the code is read. The terms alone do not tell who reads a field, since {@code lost + 1 >
 * lost} is read as true.
 */
public final class UnreadCounterFinder {
    /** The names of the fields whose value goes anywhere but back into the field. */
    private final Set<String> used = new HashSet<>();

    /** By operation that may overflow, the functions that its result has had each time. */
    private final Map<SequentialCompositionFacts.Site, Set<Function>> operands = new LinkedHashMap<>();

    void noteRead(FieldInsnNode read) {
        if (!used.contains(read.name) && !FieldAccumulation.startsAt(read)) {
            used.add(read.name);
        }
    }

    void noteOperation(Site at, String what, Term result) {
        Site shown = at.visible();
        Set<Function> functions = Rewriting.functions(result);
        operands.computeIfAbsent(
                        new SequentialCompositionFacts.Site(shown.place(), shown.callerPlaces(), what + at.inherited()),
                        any -> new HashSet<>(functions))
                .retainAll(functions);
    }

    /** The counters, once all code is read. A sequence has none, since its parts may share a class. */
    public UnreadCounters found(Model model) {
        if (model.whole().isSequence()) {
            return UnreadCounters.NONE;
        }
        Map<SequentialCompositionFacts.Site, Function> counters = new LinkedHashMap<>();
        for (StateVariable field : model.variables()) {
            if (!used.contains(field.name()) && field.layout() instanceof Layout.Plain plain) {
                operands.forEach((operation, functions) -> {
                    if (functions.contains(plain.function())) {
                        counters.put(operation, plain.function());
                    }
                });
            }
        }
        return new UnreadCounters(counters);
    }
}
