package dev.earshot.verifier.prove.smt.strategy;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.prove.reduction.lemmas.DoubleCountedRelation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The sequents for which a strategy is tried. */
public enum StrategyApplicability {
    /** All. */
    ANY,
    /** Those with the heard-of sets of several rounds. */
    SEVERAL_ROUNDS,
    /** Those of several rounds in which messages may be altered. */
    SEVERAL_ROUNDS_WITH_LIARS,
    /** Those with a count. */
    COUNTS,
    /** Those that count by positions. */
    POSITIONS,
    /** Those that may test a set by the positions of its members. With liars, positions say who is honest, and no quorum system is meant. */
    QUORUM_SYSTEMS,

    /** Those whose goal reads positions, and otherwise only n and the parameters. */
    GOAL_OF_POSITIONS,

    /** Those that count the rows of a relation between processes. */
    RELATIONS;

    boolean includes(Sequent sequent) {
        return switch (this) {
            case ANY -> true;
            case SEVERAL_ROUNDS -> rounds(sequent) > 1;
            case SEVERAL_ROUNDS_WITH_LIARS -> rounds(sequent) > 1 && hasAlteredMessages(sequent);
            case COUNTS -> hasCount(sequent, any -> true);
            case POSITIONS -> hasCount(sequent, it -> Rewriting.functions(it).contains(Function.POSITION));
            case QUORUM_SYSTEMS ->
                !hasAlteredMessages(sequent)
                        && formulas(sequent)
                                .anyMatch(it -> Rewriting.contains(it, StrategyApplicability::namesPosition));
            case GOAL_OF_POSITIONS ->
                QuorumSystem.isFixed(sequent.goal().formula())
                        && Rewriting.contains(sequent.goal().formula(), StrategyApplicability::namesPosition);
            case RELATIONS ->
                !DoubleCountedRelation.in(formulas(sequent).toList()).isEmpty();
        };
    }

    /** Who is heard safely is defined by who is heard, and is no further round. */
    private static int rounds(Sequent sequent) {
        Set<Symbol> heard = new HashSet<>();
        sequent.functions().stream().filter(it -> it.role() == Role.HEARD).forEach(heard::add);
        for (Labelled hypothesis : sequent.hypotheses()) {
            for (Term part : hypothesis.formula().operands(Operator.AND)) {
                if (part instanceof Bind all
                        && all.variables().size() == 2
                        && all.body() instanceof Apply equation
                        && equation.is(Operator.EQ)
                        && equation.argument(0) instanceof Apply defined) {
                    heard.remove(defined.symbol());
                }
            }
        }
        return heard.size();
    }

    /** Only then does the environment choose what a receiver gets from a sender. */
    private static boolean hasAlteredMessages(Sequent sequent) {
        return sequent.functions().stream()
                .anyMatch(it -> it.role() == Role.ENVIRONMENT && it.parameters().equals(List.of(Sort.PID, Sort.PID)));
    }

    /** The turn of a coordinator names none, since it reads the phase. */
    private static boolean namesPosition(Term term) {
        return term instanceof Apply it
                && (it.is(Function.POSITION) || it.is(Function.IN_TURN))
                && QuorumSystem.isFixed(it);
    }

    private static boolean hasCount(Sequent sequent, Predicate<Term> withCondition) {
        return formulas(sequent)
                .anyMatch(it ->
                        Rewriting.contains(it, part -> isCount(part) && withCondition.test(((Bind) part).body())));
    }

    private static Stream<Term> formulas(Sequent sequent) {
        return Stream.concat(sequent.hypotheses().stream(), Stream.of(sequent.goal()))
                .map(Labelled::formula);
    }

    private static boolean isCount(Term term) {
        return term instanceof Bind bind && bind.is(Binder.COUNT);
    }
}
