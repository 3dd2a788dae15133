package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.prove.obligation.StateCell;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Guesses that a field always beats the constant with which a search for its maximum starts, as in {@code best = -1}. */
final class SentinelInvariants {
    private SentinelInvariants() {}

    static List<InvariantGuess> guesses(RoundSystem system, List<StateCell> integers) {
        Map<String, InvariantGuess> guesses = new LinkedHashMap<>();
        for (RoundRelation round : system.rounds()) {
            for (MailboxOperator operator : round.operators()) {
                for (StateCell cell : integers) {
                    if (operator.key() instanceof Apply key && key.symbol().equals(cell.function())) {
                        for (long least : lowerBounds(round, operator)) {
                            Term bound = Terms.le(Terms.integer(least), cell.term());
                            String id =
                                    "SENTINEL " + least + " " + cell.function().name();
                            if (DataDependencies.updated(
                                            Terms.implies(cell.guard(), bound),
                                            system.initial().updates(),
                                            Tense.NOW)
                                    .equals(Literal.TRUE)) {
                                guesses.putIfAbsent(
                                        cell.function().name(),
                                        new InvariantGuess(
                                                id,
                                                cell,
                                                Collections.nCopies(
                                                        system.rounds().size(), bound),
                                                Set.of(),
                                                List.of(),
                                                least + " <= ",
                                                ""));
                            }
                        }
                    }
                }
            }
        }
        return List.copyOf(guesses.values());
    }

    /** The constants of which the round asks whether the chosen key is at least that. */
    private static List<Long> lowerBounds(RoundRelation round, MailboxOperator operator) {
        Term chosen = operator.kind() == MailboxOperator.Kind.ARG_MAX
                ? Rewriting.substitute(operator.key(), operator.sender(), operator.result())
                : operator.result();
        List<Long> bounds = new ArrayList<>();
        for (Layout.Update update : round.updates()) {
            Rewriting.visit(update.value(), part -> {
                if (part instanceof Apply test && (test.is(Operator.LE) || test.is(Operator.LT))) {
                    Apply above = (Apply) (test.argument(0).equals(chosen) ? Terms.not(test) : test);
                    if (above.argument(1).equals(chosen) && above.argument(0) instanceof Literal constant) {
                        bounds.add(constant.value() + (above.is(Operator.LT) ? 1 : 0));
                    }
                }
            });
        }
        return bounds;
    }
}
