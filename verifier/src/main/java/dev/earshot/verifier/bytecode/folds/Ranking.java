package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.MailboxOperator.Tie;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** An order of elements: by the keys, lexicographically, and then as the tie says. */
public record Ranking(List<Key> keys, Tie tie) {
    /** The order of a mailbox and of a {@code PidSet}. */
    public static final Ranking BY_SENDER = new Ranking(List.of(), Tie.FIRST);

    /** The order of a hash table. */
    public static final Ranking UNKNOWN = new Ranking(List.of(), Tie.UNKNOWN);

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

    public Ranking {
        keys = List.copyOf(keys);
    }

    public Ranking reversed() {
        return new Ranking(
                keys.stream().map(key -> new Key(key.term, !key.descending)).toList(), tie.reversed());
    }

    /** The order after a stable sort by these keys. */
    public Ranking sortedBy(List<Key> first) {
        return new Ranking(
                Stream.concat(first.stream(), keys.stream()).distinct().toList(), tie);
    }

    public Ranking withUnknownTies() {
        return new Ranking(keys, Tie.UNKNOWN);
    }

    Ranking map(UnaryOperator<Term> change) {
        return new Ranking(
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
