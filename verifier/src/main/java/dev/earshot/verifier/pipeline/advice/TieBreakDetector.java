package dev.earshot.verifier.pipeline.advice;

import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.RoundRelation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the counterexamples that need {@code maxBy} or {@code any} to choose between different messages. */
final class TieBreakDetector {
    /**
     * Two different messages that one call may give.
     *
     * @param text both messages, their senders and their receiver, as a sentence
     */
    record Tie(boolean isOfMaximum, String text) {}

    private TieBreakDetector() {}

    /** A tie in the model without which no group of that size has a counterexample to the sequent. */
    static Optional<Tie> deciding(OpenObligation open, Structure model, AdviceChecker trials) {
        return IntStream.rangeClosed(0, open.step())
                .boxed()
                .flatMap(step -> inStep(open, step, open.view(model, step), trials).stream())
                .findFirst();
    }

    private static Optional<Tie> inStep(OpenObligation open, int step, SolverModelView model, AdviceChecker trials) {
        RoundRelation round = open.round(step);
        for (MailboxOperator operator : round.operators()) {
            boolean isOfMaximum = operator.kind() == MailboxOperator.Kind.ARG_MAX;
            if ((isOfMaximum || operator.kind() == MailboxOperator.Kind.ANY)
                    && operator.sender().sort() == Sort.PID
                    && model.structure().functions().contains(operator.function())) {
                Optional<String> tie = tie(operator, round, model, 0, Map.of());
                Labelled none = new Labelled("no tie", open.at(step, noTie(operator, round)));
                if (tie.isPresent() && trials.holdsUpTo(open.assuming(List.of(none))) >= model.n()) {
                    return Optional.of(new Tie(isOfMaximum, tie.get()));
                }
            }
        }
        return Optional.empty();
    }

    /** That the operator may give the message of its sender variable. */
    private static Term eligible(MailboxOperator operator) {
        Term key = operator.kind() == MailboxOperator.Kind.ANY
                ? operator.key()
                : Terms.eq(operator.key(), Rewriting.substitute(operator.key(), operator.sender(), operator.result()));
        return Terms.and(operator.member(), key);
    }

    private static Term noTie(MailboxOperator operator, RoundRelation round) {
        List<Term> same = new ArrayList<>();
        Var sender = operator.sender();
        SolverModelView.arriving(round, operator.receivers().get(0), sender).map(part -> {
            Term equal = Terms.eq(part, Rewriting.substitute(part, sender, operator.result()));
            // a set or a map in the message has a variable of its own
            same.add(Terms.forAll(
                    part.free().stream()
                            .filter(free -> !free.equals(sender)
                                    && !operator.receivers().contains(free))
                            .toList(),
                    equal));
            return part;
        });
        Term body = Terms.forAll(sender, Terms.implies(eligible(operator), Terms.and(same)));
        return Terms.forAll(operator.receivers(), body);
    }

    /** The first tie, for any values of the receivers from this one on. */
    private static Optional<String> tie(
            MailboxOperator operator, RoundRelation round, SolverModelView model, int next, Map<Var, Value> bound) {
        if (next < operator.receivers().size()) {
            Var receiver = operator.receivers().get(next);
            for (Value value : model.structure().domain(receiver.sort())) {
                Map<Var, Value> more = new HashMap<>(bound);
                more.put(receiver, value);
                Optional<String> tie = tie(operator, round, model, next + 1, more);
                if (tie.isPresent()) {
                    return tie;
                }
            }
            return Optional.empty();
        }
        Var receiver = operator.receivers().get(0);
        String first = "";
        int from = -1;
        for (int q = 0; q < model.n(); q++) {
            Map<Var, Value> link = SolverModelView.with(bound, operator.sender(), q);
            if (model.holds(eligible(operator), link)) {
                String message = model.text(SolverModelView.arriving(round, receiver, operator.sender()), link);
                if (from < 0) {
                    first = message;
                    from = q;
                } else if (!message.equals(first)) {
                    String call = operator.kind() == MailboxOperator.Kind.ANY ? "any(…)" : "maxBy(…)";
                    return Optional.of("a tie decides: in " + round.name() + ", " + call + " of " + bound.get(receiver)
                            + " may give " + first + " from p" + from + " or " + message + " from p" + q);
                }
            }
        }
        return Optional.empty();
    }
}
