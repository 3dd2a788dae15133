package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What one round does, pointwise and total: every state function after the round is a term over the states before it,
 * the heard-of sets, the results of mailbox operators, and coins.
 *
 * @param index the place of the round in the phase, counted from 0
 * @param name the simple name of its class
 * @param messageType the type of its messages, as the author wrote it
 * @param where the first line of {@code update}
 * @param sender free in {@code sends} and {@code message}: who sends
 * @param process free in all of the relation: who receives and updates
 * @param sends when the sender sends to the process
 * @param message what it sends then
 * @param arrival what arrives in its place, if messages may be altered; otherwise the sent message arrives
 * @param values the value of each state variable at the end of the round, in order
 * @param updates the same for each state function
 * @param operators the mailbox operators that occur
 * @param coins the coin tosses, in the order in which they are made
 * @param defined the conditions under which {@code send}, {@code update} and {@code output} do not throw; those of
 *     {@code send} are about the process as sender, those of {@code output} about a separate variable
 * @param waiting what must hold so that {@code enough} does not throw, for any subset of the sent messages; absent if
 *     it cannot be read as logic
 * @param isOutputRead whether {@code output} can be read as logic; else nothing in {@code defined} is about it
 * @param branches the branches of its code; those of {@code send} are about the process as sender
 */
public record RoundRelation(
        int index,
        String name,
        String messageType,
        CodePlace where,
        Var sender,
        Var process,
        Term sends,
        Datum message,
        Optional<Arrival> arrival,
        List<Datum> values,
        List<Layout.Update> updates,
        List<MailboxOperator> operators,
        List<Coin> coins,
        List<Definedness> defined,
        Optional<List<Definedness>> waiting,
        boolean isOutputRead,
        List<Branch> branches) {
    /** Copies the lists. */
    public RoundRelation {
        values = List.copyOf(values);
        updates = List.copyOf(updates);
        operators = List.copyOf(operators);
        coins = List.copyOf(coins);
        defined = List.copyOf(defined);
        waiting = waiting.map(List::copyOf);
        branches = List.copyOf(branches);
    }

    /** Whether p receives a message of q: p hears of q, and q sends to p. */
    public Term received(Term p, Term q) {
        return Terms.and(Vocabulary.heard(p, q), sent(q, p));
    }

    /** Whether q sends to p. */
    public Term sent(Term q, Term p) {
        return Rewriting.substitute(sends, Map.of(sender, q, process, p));
    }

    /** What q sends to p, if it does. */
    public Datum message(Term q, Term p) {
        return message.map(term -> Rewriting.substitute(term, Map.of(sender, q, process, p)));
    }

    /** Whether it is about what a process puts out at the start of the round, rather than about the round. */
    public boolean isOfOutput(Definedness each) {
        return each.process().filter(var -> var == sender || var == process).isEmpty();
    }

    /** Whether it is about {@code send} or {@code output}, which run before the round has heard-of sets. */
    public boolean isBeforeHearing(Definedness each) {
        return each.process().filter(var -> var == process).isEmpty();
    }

    /** The operators on which {@code send} depends. They speak only of the state of the sender. */
    public List<MailboxOperator> operatorsOfSend() {
        if (operators.stream().allMatch(it -> it.sender().sort() == Sort.PID)) {
            return List.of();
        }
        Set<Function> used = new HashSet<>();
        var unused = message.map(term -> {
            used.addAll(Rewriting.functions(term));
            return term;
        });
        Stream.concat(
                        Stream.of(sends),
                        defined.stream().filter(this::isBeforeHearing).map(Definedness::condition))
                .forEach(term -> used.addAll(Rewriting.functions(term)));
        // an operator uses only those before it
        for (int i = operators.size() - 1; i >= 0; i--) {
            MailboxOperator operator = operators.get(i);
            if (used.contains(operator.function())) {
                Stream.of(operator.member(), operator.key()).forEach(term -> used.addAll(Rewriting.functions(term)));
            }
        }
        return operators.stream().filter(it -> used.contains(it.function())).toList();
    }

    /** The relation as a formula: for all processes, each state function after the round is its term. */
    public Term formula() {
        List<Term> parts = new ArrayList<>();
        for (Layout.Update update : updates) {
            Term left = Terms.apply(Tense.AFTER.of(update.function()), List.copyOf(update.arguments()));
            parts.add(Terms.forAll(update.arguments(), Terms.eq(left, update.value())));
        }
        return Terms.and(parts);
    }

    RoundRelation map(UnaryOperator<Term> change, List<StateVariable> variables) {
        List<Datum> changed = values.stream().map(value -> value.map(change)).toList();
        return new RoundRelation(
                index,
                name,
                messageType,
                where,
                sender,
                process,
                change.apply(sends),
                message.map(change),
                arrival.map(it -> it.map(change)),
                changed,
                RoundSystem.write(variables, process, changed),
                operators.stream()
                        .map(operator -> new MailboxOperator(
                                operator.kind(),
                                operator.function(),
                                operator.receivers(),
                                operator.sender(),
                                change.apply(operator.member()),
                                change.apply(operator.key()),
                                change.apply(operator.rank())))
                        .toList(),
                Coin.mapped(coins, change),
                Definedness.mapped(defined, change),
                waiting.map(all -> Definedness.mapped(all, change)),
                isOutputRead,
                branches.stream().map(branch -> branch.map(change)).toList());
    }

    /** Whether the round takes one of several messages, so that a model may take a different one than the code does. */
    public boolean chooses() {
        return operators.stream().anyMatch(MailboxOperator::isChoice);
    }
}
