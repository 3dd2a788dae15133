package dev.earshot.verifier.infer.roles;

import dev.earshot.verifier.infer.groups.Thresholds;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Reads the whole guard of an assignment as a predicate on the senders.
 *
 * <p>For example, {@code id() == coord() && (in.isMajority() || 2 * in.size() == n() && in.has(inTurn(0)))} says that the
 * senders are more than half, or at least half with p0 among them. Tests of anything else are taken to pass, and so are
 * upper bounds, since a larger set is a quorum too.
 */
public final class GuardQuorums {
    private final CountingTerms counts;
    private final Map<Term, Term> quorums = new HashMap<>();

    /** The sets that the guard counts. */
    private final Set<Set<Term>> counted = new HashSet<>();

    private GuardQuorums(CountingTerms counts) {
        this.counts = counts;
    }

    /** What the senders must satisfy for the update to change its field or set its flag; empty if it counts no set, or several. */
    public static Optional<Term> of(Layout.Update update, CountingTerms counts) {
        Term old = Terms.apply(update.function(), List.<Term>copyOf(update.arguments()));
        Term guard = old.sort() == Sort.BOOL
                ? Rewriting.rewrite(update.value(), it -> it.equals(old) ? Literal.FALSE : it)
                : changes(update.value(), old, new TermMemo<>());
        GuardQuorums reader = new GuardQuorums(counts);
        return Optional.of(reader.quorum(guard)).filter(it -> !(it instanceof Literal) && reader.counted.size() == 1);
    }

    private static Term changes(Term value, Term old, TermMemo<Term> known) {
        return value instanceof Apply choice && choice.is(Operator.ITE)
                ? known.of(
                        choice,
                        any -> Terms.ite(
                                choice.argument(0),
                                changes(choice.argument(1), old, known),
                                changes(choice.argument(2), old, known)))
                : Literal.of(!value.equals(old));
    }

    private Term quorum(Term guard) {
        Term known = quorums.get(guard);
        if (known == null) {
            known = guard instanceof Apply not && not.is(Operator.NOT)
                    ? read(not.argument(0), true)
                    : read(guard, false);
            quorums.put(guard, known);
        }
        return known;
    }

    private Term read(Term formula, boolean isNegated) {
        if (!(formula instanceof Apply test)) {
            return Literal.of(!formula.equals(Literal.FALSE));
        }
        UnaryOperator<Term> part = it -> quorum(isNegated ? Terms.not(it) : it);
        if (test.is(Operator.AND) || test.is(Operator.OR)) {
            List<Term> parts = test.arguments().stream().map(part).toList();
            return test.is(Operator.AND) == isNegated ? Terms.or(parts) : Terms.and(parts);
        }
        if (test.is(Operator.ITE)) {
            return Terms.or(
                    Terms.and(quorum(test.argument(0)), part.apply(test.argument(1))),
                    Terms.and(quorum(Terms.not(test.argument(0))), part.apply(test.argument(2))));
        }
        return isNegated ? Literal.TRUE : atom(test);
    }

    private Term atom(Apply test) {
        if (test.is(Vocabulary.HEARD) && test.argument(1).free().isEmpty() && CountingTerms.isFixed(test.argument(1))) {
            return Thresholds.includes(test.argument(1));
        }
        if (test.is(Operator.EQ) && test.argument(0).sort() == Sort.INT) {
            return Terms.and(
                    quorum(Terms.le(test.argument(0), test.argument(1))),
                    quorum(Terms.le(test.argument(1), test.argument(0))));
        }
        if (!(test.is(Operator.LT) || test.is(Operator.LE))
                || !CountingTerms.isFixed(test.argument(0))
                || !test.argument(0).free().isEmpty()) {
            return Literal.TRUE;
        }
        List<Term> sizes = counts.cases(test.argument(1));
        if (sizes.size() != 1) {
            return Literal.TRUE;
        }
        Rewriting.visit(test.argument(1), it -> {
            if (it instanceof Bind count && count.is(Binder.COUNT)) {
                counted.add(CountingTerms.membership(count));
            }
        });
        return Terms.rebuild(test.symbol(), List.of(test.argument(0), sizes.get(0)));
    }
}
