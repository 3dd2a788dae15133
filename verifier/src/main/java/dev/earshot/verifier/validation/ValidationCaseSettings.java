package dev.earshot.verifier.validation;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.ConstantFields;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What all cases of an algorithm have in common.
 *
 * @param system the form whose states are drawn
 * @param written its variables as they were read, with every flag for null, so that a structure serves both forms
 * @param moments those of which states are drawn
 * @param constrained by invariant about null, the places of the variables that it speaks of
 * @param sorts those of the fields and the input
 * @param choices a cache for {@link World#choicesIn}
 * @param width over how many further integers variables range
 */
@NullMarked
record ValidationCaseSettings(
        RoundSystem system,
        List<StateVariable> written,
        Aims aims,
        List<Tense> moments,
        List<List<Integer>> constrained,
        List<StateVariable> constants,
        List<Sort> sorts,
        Map<Term, List<Function>> choices,
        int width) {
    /** Where no list or key of a state says more, variables range over one of these numbers of further integers. */
    private static final List<Integer> WIDTHS = List.of(0, 40, 300, 2_000);

    static ValidationCaseSettings of(RoundSystem system, List<StateVariable> written, Aims aims, List<Tense> moments) {
        List<StateVariable> constants = ConstantFields.replacedIn(system);
        List<List<Integer>> constrained = new ArrayList<>();
        for (GuidedClaim fact : system.presence()) {
            Set<Function> mentioned = Rewriting.functions(fact.at().get(0).formula());
            constrained.add(IntStream.range(0, system.variables().size())
                    .filter(i -> !Collections.disjoint(
                            mentioned, system.variables().get(i).functions()))
                    .boxed()
                    .toList());
        }
        List<Sort> sorts = Stream.concat(
                        system.variables().stream().flatMap(it -> it.functions().stream()),
                        system.initial().input().stream().flatMap(it -> it.functions().stream()))
                .flatMap(it -> Stream.concat(Stream.of(it.result()), it.parameters().stream()))
                .distinct()
                .toList();
        return new ValidationCaseSettings(
                system, written, aims, moments, constrained, constants, sorts, new ConcurrentHashMap<>(), 0);
    }

    ValidationCaseSettings aimingAt(Aims other) {
        return new ValidationCaseSettings(
                system, written, other, moments, constrained, constants, sorts, choices, width);
    }

    /** Whether a state has functions of other things than one or two processes. */
    boolean hasCollections() {
        return system.functions().stream()
                .anyMatch(it ->
                        it.parameters().size() > 2 || !it.parameters().stream().allMatch(Sort.PID::equals));
    }

    /**
     * Makes a comparison, and returns the settings with which it agrees. The relation quantifies over all integers
     * and a case over some, so a difference counts only if more integers do not remove it. A step that appends 20
     * elements to a list needs 20 more indices, for example.
     *
     * @param comparison tells whether it came to its end
     * @throws AssertionError the first difference, unless a wider comparison finds none
     */
    ValidationCaseSettings wideEnough(Predicate<ValidationCaseSettings> comparison) {
        try {
            var unused = comparison.test(this);
            return this;
        } catch (AssertionError difference) {
            for (int more : WIDTHS.subList(WIDTHS.indexOf(width) + 1, WIDTHS.size())) {
                ValidationCaseSettings wider = new ValidationCaseSettings(
                        system, written, aims, moments, constrained, constants, sorts, choices, more);
                try {
                    if (comparison.test(wider)) {
                        return wider;
                    }
                } catch (AssertionError again) {
                    continue;
                }
                break;
            }
            throw difference;
        }
    }
}
