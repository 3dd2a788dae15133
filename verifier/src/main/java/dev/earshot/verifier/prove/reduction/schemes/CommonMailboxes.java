package dev.earshot.verifier.prove.reduction.schemes;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes into a sequent that all receivers of a round hear the same processes, or get the same message from each, where a
 * hypothesis says so. Their counts are then the same terms, and need no argument to be equal.
 *
 * @param sequent valid only if the given one is: under those hypotheses each of its formulas says the same
 * @param used the labels of those hypotheses
 */
public record CommonMailboxes(Sequent sequent, Set<String> used) {
    private static final Term RECEIVER = Terms.apply(Function.of("some receiver", List.of(), Sort.PID, Role.SKOLEM));

    /** A hypothesis {@code said(p, q) = value(q)}, as in a round with liars in which no message is altered. */
    private record CommonMessage(Labelled hypothesis, Function said, Var sender, Term value) {
        static Optional<CommonMessage> of(Labelled hypothesis, Apply formula) {
            return formula.is(Operator.EQ)
                    ? of(hypothesis, formula.argument(0), formula.argument(1))
                            .or(() -> of(hypothesis, formula.argument(1), formula.argument(0)))
                    : Optional.empty();
        }

        private static Optional<CommonMessage> of(Labelled hypothesis, Term received, Term value) {
            return received instanceof Apply use
                            && use.symbol() instanceof Function said
                            && said.role() == Role.ENVIRONMENT
                            && isOfAnyPair(use, said)
                            && use.argument(1) instanceof Var sender
                            && Set.of(sender).containsAll(value.free())
                    ? Optional.of(new CommonMessage(hypothesis, said, sender, value))
                    : Optional.empty();
        }
    }

    public static CommonMailboxes of(Sequent plain) {
        Map<Function, CommonMessage> messages = new HashMap<>();
        Map<Function, Labelled> uniform = new HashMap<>();
        Map<Function, Labelled> complete = new HashMap<>();
        List<Labelled> parts = ExistentialForm.conjuncts(plain);
        for (Labelled part : parts) {
            if (part.formula() instanceof Bind all && all.is(Binder.FOR_ALL) && all.body() instanceof Apply body) {
                uniformRelation(body).ifPresent(heard -> uniform.putIfAbsent(heard, part));
                completeRelation(body).ifPresent(heard -> complete.putIfAbsent(heard, part));
                CommonMessage.of(part, body).ifPresent(message -> messages.putIfAbsent(message.said(), message));
            }
        }
        uniform.keySet().removeAll(complete.keySet());
        Set<Labelled> kept = new HashSet<>(uniform.values());
        kept.addAll(complete.values());
        messages.values().forEach(message -> kept.add(message.hypothesis()));
        UnaryOperator<Term> common = Rewriting.rewriter(term -> {
            if (term instanceof Apply use && use.symbol() instanceof Function heard) {
                return complete.containsKey(heard)
                        ? Literal.TRUE
                        : uniform.containsKey(heard) ? Terms.apply(heard, RECEIVER, use.argument(1)) : term;
            }
            return term;
        });
        UnaryOperator<Labelled> each =
                it -> kept.isEmpty() ? it : new Labelled(it.label(), common.apply(asSent(it.formula(), messages)));
        return new CommonMailboxes(
                new Sequent(plain.name(), parts.stream().map(each).toList(), each.apply(plain.goal())),
                parts.stream()
                        .filter(kept::contains)
                        .map(Labelled::label)
                        .collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    private static Term asSent(Term formula, Map<Function, CommonMessage> messages) {
        if (messages.isEmpty()) {
            return formula;
        }
        return Rewriting.replace(formula, (function, arguments) -> {
            CommonMessage message = messages.get(function);
            return message == null
                    ? Terms.apply(function, arguments)
                    : Rewriting.substitute(message.value(), message.sender(), arguments.get(1));
        });
    }

    /** The relation ho, if the formula is {@code ho(p, r) <=> ho(q, r)} with three variables. */
    private static Optional<Function> uniformRelation(Apply formula) {
        if (formula.is(Operator.EQ)
                && formula.free().size() == 3
                && formula.argument(0) instanceof Apply left
                && formula.argument(1) instanceof Apply right) {
            return relation(left)
                    .filter(heard -> relation(right).equals(Optional.of(heard))
                            && left.argument(1).equals(right.argument(1)));
        }
        return Optional.empty();
    }

    /** The relation ho, if the formula is {@code ho(p, q)} or {@code |{q : ho(p, q)}| = n} with two variables. */
    private static Optional<Function> completeRelation(Apply formula) {
        if (formula.is(Operator.EQ) && formula.arguments().contains(Terms.n())) {
            return formula.arguments().stream()
                    .flatMap(side -> side instanceof Bind count
                                    && count.body() instanceof Apply heard
                                    && heard.free().contains(count.variable())
                            ? relation(heard).stream()
                            : Stream.empty())
                    .findFirst();
        }
        return relation(formula);
    }

    private static Optional<Function> relation(Apply use) {
        return use.symbol() instanceof Function heard
                        && heard.role() == Role.HEARD
                        && heard.result() == Sort.BOOL
                        && isOfAnyPair(use, heard)
                ? Optional.of(heard)
                : Optional.empty();
    }

    /** Whether the arguments are two different variables for processes. */
    private static boolean isOfAnyPair(Apply use, Function function) {
        return function.parameters().equals(List.of(Sort.PID, Sort.PID))
                && use.free().size() == 2
                && use.arguments().stream().allMatch(Var.class::isInstance);
    }
}
