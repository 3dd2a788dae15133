package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** An order of elements: by the keys, lexicographically, and then as the tie says. */
public record ElementOrder(List<Key> keys, Tie tie) {
    /** The order of a mailbox and of a {@code PidSet}. */
    public static final ElementOrder BY_SENDER = new ElementOrder(List.of(), Tie.FIRST);

    /** The order of a hash table. */
    public static final ElementOrder UNKNOWN = new ElementOrder(List.of(), Tie.UNKNOWN);

    /** A term of an ordered sort, over the variables of an element. */
    public record Key(Term term, boolean descending) {
        Term precedes(Map<Var, Term> a, Map<Var, Term> b) {
            return Terms.lt(
                    Rewriting.substitute(term, descending ? b : a), Rewriting.substitute(term, descending ? a : b));
        }

        Term ties(Map<Var, Term> a, Map<Var, Term> b) {
            return Terms.eq(Rewriting.substitute(term, a), Rewriting.substitute(term, b));
        }
    }

    public ElementOrder {
        keys = List.copyOf(keys);
    }

    public ElementOrder reversed() {
        return new ElementOrder(
                keys.stream().map(key -> new Key(key.term, !key.descending)).toList(), tie.reversed());
    }

    /** The order after a stable sort by these keys. */
    public ElementOrder sortedBy(List<Key> first) {
        return new ElementOrder(
                Stream.concat(first.stream(), keys.stream()).distinct().toList(), tie);
    }

    public ElementOrder withUnknownTies() {
        return new ElementOrder(keys, Tie.UNKNOWN);
    }

    ElementOrder map(UnaryOperator<Term> change) {
        return new ElementOrder(
                keys.stream()
                        .map(key -> new Key(change.apply(key.term), key.descending))
                        .toList(),
                tie);
    }

    /** Whether the keys put a strictly before b. */
    Term precedes(Map<Var, Term> a, Map<Var, Term> b) {
        Term result = Literal.FALSE;
        for (int i = keys.size() - 1; i >= 0; i--) {
            result = Terms.or(keys.get(i).precedes(a, b), Terms.and(keys.get(i).ties(a, b), result));
        }
        return result;
    }
}
