package dev.earshot.verifier.tla;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.DatumLayouts;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Restates an update in terms of what is received. The relation has {@code ho(p, q) && commit(q)} and {@code vote(q)}
 * where the code has a mailbox; these become {@code q \in rcvd} and {@code msg(q)}.
 */
final class ReceivedMessages implements UnaryOperator<Term> {
    /** {@code rcvd(q)}: the process has a message of q. */
    static final Function RECEIVED = Function.of("rcvd", List.of(Sort.PID), Sort.BOOL, Role.NAME);

    /** A term over the sender's state, and the part of its message that has the same value. */
    private record Part(Term sent, List<Var> variables, Term read) {}

    private final RoundRelation round;
    private final Layout layout;
    private final List<Part> parts = new ArrayList<>();

    ReceivedMessages(RoundRelation round) {
        this.round = round;
        Datum message = round.message().map(Formulas::tidied);
        this.layout = DatumLayouts.of(message, "msg", List.of(Sort.PID));
        if (round.arrival().isPresent()) {
            return;
        }
        List<Var> sender = List.of(round.sender());
        if (message instanceof Datum.Choice choice
                && layout.read(round.sender(), Tense.NOW) instanceof Datum.Choice read) {
            IntStream.range(0, choice.cases().size())
                    .forEach(i -> parts.add(new Part(
                            choice.cases().get(i).guard(),
                            sender,
                            read.cases().get(i).guard())));
        }
        List<Layout.Update> updates = layout.write(sender, message);
        Set<Function> always = always(layout).collect(Collectors.toSet());
        for (Layout.Update update : updates) {
            // where a part may be absent, nothing else in the message may be mistaken for it
            if (always.contains(update.function())
                    || updates.stream().allMatch(it -> it.equals(update) || !shareFields(it.value(), update.value()))) {
                parts.add(new Part(update.value(), update.arguments(), update.before()));
            }
        }
        // a message with parts may have no value unless it is sent
        parts.removeIf(it -> !shareFields(it.sent(), it.sent())
                || (!(message instanceof Datum.Atom) && shareFields(it.sent(), round.sends())));
    }

    /** The functions of {@code msg(q)}. */
    Layout layout() {
        return layout;
    }

    /** The functions that have a value in every message. */
    private static Stream<Function> always(Layout layout) {
        if (layout instanceof Layout.Product product) {
            return product.components().stream().flatMap(ReceivedMessages::always);
        }
        return layout instanceof Layout.Table table
                ? always(table.content())
                : layout.functions().stream().limit(1);
    }

    private static boolean shareFields(Term a, Term b) {
        Set<Function> others = Rewriting.functions(b);
        return Formulas.speaksOf(
                a, it -> (it.role() == Role.STATE || it.role() == Role.OPERATOR) && others.contains(it));
    }

    @Override
    public Term apply(Term term) {
        return Formulas.fromTheTop(
                term, (part, inside) -> received(part, inside).or(() -> read(part, inside)));
    }

    private Optional<Term> received(Term term, UnaryOperator<Term> inside) {
        boolean isOr = term instanceof Apply or && or.is(Operator.OR);
        List<Term> conjuncts = isOr ? Formulas.negated(term.operands(Operator.OR)) : term.operands(Operator.AND);
        for (Term conjunct : conjuncts) {
            if (conjunct instanceof Apply heard && heard.is(Vocabulary.HEARD)) {
                List<Term> all = Formulas.tidied(round.received(round.process(), heard.argument(1)))
                        .operands(Operator.AND);
                if (conjuncts.containsAll(all)) {
                    Term received = Terms.apply(RECEIVED, heard.argument(1));
                    List<Term> rest = conjuncts.stream()
                            .map(it -> all.contains(it) ? received : it)
                            .toList();
                    return Optional.of(inside.apply(isOr ? Terms.or(Formulas.negated(rest)) : Terms.and(rest)));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Term> read(Term term, UnaryOperator<Term> inside) {
        for (Part part : parts) {
            Optional<Map<Var, Term>> found = TermPattern.match(part.sent(), Set.copyOf(part.variables()), term)
                    .filter(it -> it.size() == part.variables().size()
                            && !round.process().equals(it.get(round.sender())));
            if (found.isPresent()) {
                found.get().replaceAll((variable, value) -> inside.apply(value));
                return found.map(it -> Rewriting.substitute(part.read(), it));
            }
        }
        return Optional.empty();
    }
}
