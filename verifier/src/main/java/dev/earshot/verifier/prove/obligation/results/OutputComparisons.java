package dev.earshot.verifier.prove.obligation.results;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.GuidedClaim.Kind;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the claims that compare the outputs of different processes in one state. Results are first outputs, which come
 * from different states, so such a claim says nothing of them if outputs can change.
 */
final class OutputComparisons {
    /** The functions by which a claim sees that a process has an output. */
    private final Set<Function> witnesses;

    private OutputComparisons(OutputReading output, Tense moment) {
        Set<Function> now = output.deciding().isEmpty() ? output.functions() : output.deciding();
        this.witnesses = now.stream().map(moment::of).collect(Collectors.toSet());
    }

    /** Their names, the properties before the invariants that serve them. */
    static List<String> of(OutputReading output) {
        OutputComparisons now = new OutputComparisons(output, Tense.NOW);
        OutputComparisons after = new OutputComparisons(output, Tense.AFTER);
        return output.claims().stream()
                .filter(claim -> claim.kind() != Kind.REACHABLE)
                .filter(claim ->
                        claim.at().stream().anyMatch(at -> now.compares(at.formula()) || after.compares(at.formula())))
                .sorted(Comparator.comparing(GuidedClaim::isInvariant))
                .map(GuidedClaim::name)
                .toList();
    }

    private boolean compares(Term formula) {
        if (formula instanceof Apply all && all.is(Operator.AND)) {
            return all.arguments().stream().anyMatch(this::compares);
        }
        return owners(formula).size() > 1
                || Rewriting.contains(formula, part -> part instanceof Bind bind && gathersOutputs(bind));
    }

    /** It counts outputs, or holds all of them against something that was chosen before. */
    private boolean gathersOutputs(Bind bind) {
        return (bind.is(Binder.COUNT) || !bind.free().isEmpty())
                && !Collections.disjoint(owners(bind.body()), bind.variables());
    }

    /** The terms for the processes whose outputs the formula reads. */
    private Set<Term> owners(Term formula) {
        return owners(formula, witnesses);
    }

    /** The terms for the processes at which the formula reads one of these state functions. */
    static Set<Term> owners(Term formula, Set<Function> fields) {
        Set<Term> owners = new HashSet<>();
        Rewriting.visit(formula, part -> {
            if (part instanceof Apply it && it.symbol() instanceof Function read && fields.contains(read)) {
                owners.add(it.argument(0));
            }
        });
        return owners;
    }
}
