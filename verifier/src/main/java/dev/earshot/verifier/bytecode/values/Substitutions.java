package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Replacing variables in values. */
public final class Substitutions {
    private Substitutions() {}

    public static Val in(Val value, Map<Var, ? extends Term> replacements) {
        Map<Var, Term> all = Map.copyOf(replacements);
        return map(value, term -> Rewriting.substitute(term, all));
    }

    /** The value with each of its terms replaced. */
    public static Val map(Val value, UnaryOperator<Term> change) {
        if (value instanceof Val.Either either) {
            return Conditionals.join(
                    change.apply(either.condition()), map(either.then(), change), map(either.otherwise(), change));
        }
        if (value instanceof Val.Slice slice) {
            return new Val.Slice(
                    map(slice.list(), change), slice.token(), map(slice.part(), change), map(slice.start(), change));
        }
        if (value instanceof Val.Entry entry) {
            return new Val.Entry(map(entry.owner(), change), entry.key().map(change));
        }
        if (value instanceof Val.Sequence sequence) {
            return new Val.Sequence(
                    sequence.runs().stream()
                            .map(run -> new ElementComprehension(run.domain().map(change), map(run.element(), change)))
                            .toList(),
                    sequence.sharers());
        }
        if (value instanceof Val.Data data) {
            return new Val.Data(data.datum().map(change));
        }
        if (value instanceof Val.Cases cases) {
            return new Val.Cases(
                    cases.cases().stream()
                            .map(each -> new Val.Case(change.apply(each.guard()), each.value()))
                            .toList(),
                    cases.signOnly());
        }
        if (value instanceof Val.Fraction fraction) {
            return new Val.Fraction(change.apply(fraction.numerator()), fraction.denominator(), fraction.roundings());
        }
        if (value instanceof Val.Gathered gathered) {
            return new Val.Gathered(change.apply(gathered.term()), gathered.type());
        }
        if (value instanceof Val.Process process) {
            return new Val.Process(change.apply(process.pid()), process.view());
        }
        if (value instanceof Val.Mailbox mailbox) {
            Datum.Members senders = mailbox.senders();
            return new Val.Mailbox(new Datum.Members(senders.element(), change.apply(senders.body())));
        }
        if (value instanceof Val.Lambda lambda) {
            return new Val.Lambda(
                    lambda.handle(),
                    lambda.captured().stream().map(part -> map(part, change)).toList(),
                    lambda.shape());
        }
        return value;
    }

    /** The terms in a value. */
    public static List<Term> terms(Val value) {
        List<Term> terms = new ArrayList<>();
        map(value, term -> {
            terms.add(term);
            return term;
        });
        return terms;
    }
}
