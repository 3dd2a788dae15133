package dev.earshot.verifier.bytecode.interpretation;

import dev.earshot.verifier.bytecode.classes.Site;
import dev.earshot.verifier.bytecode.flow.FieldAccumulation;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.SequentialCompositionFacts;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.UnreadCounters;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.objectweb.asm.tree.FieldInsnNode;

/**
 * Finds the {@link UnreadCounters} while the code is read. The terms alone do not tell who reads a field, since {@code lost + 1 >
 * lost} is read as true.
 */
@NullMarked
public final class UnreadCounterFinder {
    /** The names of the fields whose value goes anywhere but back into the field. */
    private final Set<String> used = new HashSet<>();

    /** By operation that may overflow, the functions in its operands and its result, for each time that it was read. Two operations on one line may share a site. */
    private final Map<SequentialCompositionFacts.Site, List<Set<Function>>> operations = new LinkedHashMap<>();

    void noteRead(FieldInsnNode read) {
        if (!used.contains(read.name) && !FieldAccumulation.startsAt(read)) {
            used.add(read.name);
        }
    }

    void noteOperation(Site at, String what, Term result, List<Term> operands) {
        Site shown = at.visible();
        Set<Function> functions = new HashSet<>(Rewriting.functions(result));
        operands.forEach(operand -> functions.addAll(Rewriting.functions(operand)));
        operations
                .computeIfAbsent(
                        new SequentialCompositionFacts.Site(shown.place(), shown.callerPlaces(), what + at.inherited()),
                        any -> new ArrayList<>())
                .add(functions);
    }

    /** The counters, once all code is read. A sequence has none, since its parts may share a class. */
    public UnreadCounters found(Model model) {
        if (model.whole().isSequence()) {
            return UnreadCounters.NONE;
        }
        Map<SequentialCompositionFacts.Site, Function> counters = new LinkedHashMap<>();
        for (StateVariable field : model.variables()) {
            if (!used.contains(field.name()) && field.layout() instanceof Layout.Plain plain) {
                operationsOn(plain.function()).forEach(operation -> counters.put(operation, plain.function()));
            }
        }
        return new UnreadCounters(counters);
    }

    /** All operations on the field; none if one of them cannot be told from an operation on something else. */
    private Set<SequentialCompositionFacts.Site> operationsOn(Function field) {
        Map<SequentialCompositionFacts.Site, List<Set<Function>>> own = new LinkedHashMap<>(operations);
        own.values().removeIf(readings -> readings.stream().noneMatch(it -> it.contains(field)));
        return own.values().stream().flatMap(List::stream).allMatch(it -> it.contains(field)) ? own.keySet() : Set.of();
    }
}
