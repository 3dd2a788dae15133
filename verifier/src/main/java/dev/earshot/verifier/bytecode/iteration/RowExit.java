package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.verifier.bytecode.flow.FlowNode;
import dev.earshot.verifier.bytecode.folds.FoldDomain;
import dev.earshot.verifier.bytecode.interpretation.Loop;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * One of the two exits of a loop over rows of processes, with a quantifier for when it is taken. The test of a crumbling wall
 * returns true at a full row, and false at an empty one. It is read as "some row is full, and no earlier one is empty". With an
 * operator for the row at which the loop ends, it would be no {@link QuorumSystem}.
 */
@NullMarked
record RowExit(FlowNode target, Term isTaken) {
    /**
     * The exit that needs processes to be heard; empty for any other loop.
     *
     * @param isOpen whether a term depends on earlier iterations
     */
    static Optional<RowExit> of(FoldDomain domain, Map<FlowNode, Loop.Way> exits, Predicate<Term> isOpen) {
        List<Term> conditions = exits.values().stream().map(Loop.Way::condition).toList();
        if (conditions.size() != 2
                || !domain.isOrdered()
                || !QuorumSystem.isFixed(domain.member())
                || !conditions.stream().allMatch(it -> !isOpen.test(it) && isOfRow(domain, it))) {
            return Optional.empty();
        }
        int index = fitToSilence(conditions.get(0)) > fitToSilence(conditions.get(1)) ? 1 : 0;
        return Optional.of(new RowExit(
                List.copyOf(exits.keySet()).get(index),
                domain.comesFirst(conditions.get(index), conditions.get(1 - index))));
    }

    /** Whether the condition speaks of processes that it finds by the position of the element. */
    private static boolean isOfRow(FoldDomain domain, Term condition) {
        return Rewriting.contains(
                condition,
                it -> (it instanceof Bind || (it instanceof Apply process && process.is(Function.IN_TURN)))
                        && domain.varies(it)
                        && Rewriting.functions(it).contains(Function.POSITION));
    }

    /** A guess how well the condition fits a process that hears nobody: -1 if it fails, 1 if a conjunct holds, and otherwise 0. */
    private static int fitToSilence(Term condition) {
        List<Term> conjuncts = condition.operands(Operator.AND).stream()
                .map(it -> Rewriting.replace(
                        it,
                        (function, arguments) ->
                                function.role() == Role.HEARD ? Literal.FALSE : Terms.apply(function, arguments)))
                .toList();
        if (conjuncts.contains(Literal.FALSE)) {
            return -1;
        }
        return conjuncts.contains(Literal.TRUE) ? 1 : 0;
    }

    /** When this exit or the other one is taken, given when one of them is. */
    Term condition(FlowNode exit, Term isLeft) {
        return exit.equals(target) ? isTaken : unlessTaken(isLeft);
    }

    /** The condition of another way out, written so that the ways are seen to exclude each other. */
    Term unlessTaken(Term condition) {
        return Terms.and(Terms.not(isTaken), condition);
    }
}
