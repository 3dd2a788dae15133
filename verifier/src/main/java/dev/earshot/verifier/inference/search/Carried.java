package dev.earshot.verifier.inference.search;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.walk.Choices;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The integer fields that only carry inputs around. They are values, as those of a type variable are. Taken for counters
 * and timestamps, they give thousands of useless candidates.
 */
final class Carried {
    private final Set<Function> functions = new HashSet<>();

    private Carried() {}

    /** None if the code computes with an input, or compares one with anything but inputs. */
    static Set<Function> of(TransitionSystem system) {
        List<Map.Entry<Function, Term>> assignments = new ArrayList<>();
        List<Layout.Update> updates = new ArrayList<>(system.initial().updates());
        for (RoundRelation round : system.rounds()) {
            updates.addAll(round.updates());
            round.operators().forEach(operator -> assignments.add(Map.entry(operator.function(), operator.key())));
        }
        updates.forEach(update -> assignments.add(Map.entry(update.function(), update.value())));
        Carried carried = new Carried();
        system.initial().input().stream()
                .flatMap(input -> input.functions().stream())
                .filter(input -> input.result() == Sort.INT)
                .forEach(carried.functions::add);
        for (int known = -1; known < carried.functions.size(); ) {
            known = carried.functions.size();
            assignments.stream()
                    .filter(each -> each.getKey().result() == Sort.INT && carried.isInput(each.getValue()))
                    .forEach(each -> carried.functions.add(each.getKey()));
        }
        return assignments.stream().anyMatch(each -> carried.computes(each.getValue())) ? Set.of() : carried.functions;
    }

    private boolean isInput(Term term) {
        return Choices.outcomes(term).stream()
                .anyMatch(outcome -> outcome instanceof Apply apply
                        && apply.symbol() instanceof Function function
                        && functions.contains(function));
    }

    private boolean computes(Term term) {
        return Rewriting.contains(
                term,
                part -> part instanceof Apply apply
                        && !apply.is(Operator.ITE)
                        && apply.arguments().stream().anyMatch(this::isInput)
                        && (apply.sort() != Sort.BOOL
                                || !apply.arguments().stream().allMatch(this::isInput)));
    }
}
