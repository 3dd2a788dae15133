package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.bytecode.values.ElementComprehension;
import dev.earshot.verifier.bytecode.values.Substitutions;
import dev.earshot.verifier.bytecode.values.Val;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/** A list to which a loop appends. */
record GrowingList(List<ElementComprehension> initial) {
    private static final String ONLY_APPEND =
            "a loop reads the list that it fills; collect in a Set, or use a second loop";

    /** Stands for what earlier iterations have appended. */
    private static final ElementComprehension EARLIER =
            ElementComprehension.of(Literal.TRUE, new Val.Clash(ONLY_APPEND));

    /** The list before an iteration. */
    Val.Sequence value() {
        return new Val.Sequence(ComprehensionOperations.concat(initial, List.of(EARLIER)));
    }

    /**
     * The list after the loop.
     *
     * @param next the list after an iteration
     * @param solved replaces the symbols of the loop
     */
    Val after(FoldDomain domain, Val next, UnaryOperator<Term> solved) {
        List<ElementComprehension> known = value().runs();
        if (!(next instanceof Val.Sequence list) || Collections.indexOfSubList(list.runs(), known) != 0) {
            throw new Unreadable(ONLY_APPEND);
        }
        Val.Sequence added =
                new Val.Sequence(list.runs().subList(known.size(), list.runs().size()));
        return new Val.Sequence(ComprehensionOperations.concat(
                initial,
                ComprehensionOperations.forEachOf(domain, ((Val.Sequence) Substitutions.map(added, solved)).runs())));
    }
}
