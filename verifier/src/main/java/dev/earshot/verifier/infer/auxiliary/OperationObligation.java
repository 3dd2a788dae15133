package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.IntegerRange;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.StateCell;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An obligation about an operation that can fail, which an auxiliary invariant may close.
 *
 * @param functions those that the operation and the path to it read
 */
record OperationObligation(ProofObligation obligation, Set<Function> functions) {
    /** The obligations of a kind that read one of the cells. */
    static List<OperationObligation> reading(
            List<StateCell> cells,
            ProofObligation.Kind kind,
            List<ProofObligation> obligations,
            DataDependencies flow) {
        return obligations.stream()
                .filter(each -> each.kind() == kind && !each.alternatives().isEmpty() && !cells.isEmpty())
                .map(each -> new OperationObligation(each, flow.read(withoutTypes(each, cells))))
                .filter(need -> cells.stream().anyMatch(cell -> need.functions.contains(cell.function())))
                .toList();
    }

    /** The cells on which what the obligations read depends. */
    static List<StateCell> sources(List<OperationObligation> needs, List<StateCell> cells, DataDependencies flow) {
        Set<Function> sources = flow.sources(
                needs.stream().flatMap(need -> need.functions.stream()).toList());
        return cells.stream().filter(cell -> sources.contains(cell.function())).toList();
    }

    /** The goal without the comparisons that the types decide. One about overflow has them for every field. */
    private static Term withoutTypes(ProofObligation obligation, List<StateCell> cells) {
        Map<Object, IntegerRange> types = new HashMap<>();
        for (StateCell cell : cells) {
            for (Tense moment : Tense.values()) {
                types.put(moment.of(cell.function()), cell.range());
            }
        }
        IntegerRange.Known known = leaf ->
                leaf instanceof Apply apply ? types.getOrDefault(apply.symbol(), IntegerRange.ALL) : IntegerRange.ALL;
        return Rewriting.rewrite(obligation.alternatives().get(0).goal().formula(), part -> {
            if (isDecided(part, known)) {
                return Literal.TRUE;
            }
            return isComparison(part) && isDecided(Terms.not(part), known) ? Literal.FALSE : part;
        });
    }

    private static boolean isComparison(Term term) {
        return term instanceof Apply apply
                && (apply.is(Operator.LE) || apply.is(Operator.LT))
                && apply.argument(0).sort() == Sort.INT;
    }

    private static boolean isDecided(Term term, IntegerRange.Known known) {
        if (!isComparison(term)) {
            return false;
        }
        Apply comparison = (Apply) term;
        IntegerRange smaller = IntegerRange.of(comparison.argument(0), known);
        IntegerRange greater = IntegerRange.of(comparison.argument(1), known);
        return smaller.high() != null
                && greater.low() != null
                && smaller.high().compareTo(greater.low()) < (comparison.is(Operator.LE) ? 1 : 0);
    }
}
