package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A quantifier over keys, taken apart so that Java can execute it. In {@code forall k. !set(p) || !has(p, k) || a(k)},
 * the keys are those of the set of p, {@code !set(p)} is outside, and {@code a(k)} is inside.
 *
 * @param type of a key, as declared
 * @param components the types of those of a record
 * @param source the membership of the key in a set or map, or the length below which it is an index
 * @param outside the operands that say whether the collection exists
 * @param inside the others, without those that say what the source says
 */
record KeyRange(List<Var> variables, Class<?> type, List<Class<?>> components, Term source, Term outside, Term inside) {
    /** The range of the first of these variables, or of the first few, unless it is a process or the body gives none. */
    static Optional<KeyRange> of(Binder binder, List<Var> open, Term body, StateAccessPaths parts) {
        if (binder == Binder.COUNT) {
            return Optional.empty();
        }
        // a universal formula is the negation of an existential one
        boolean isAll = binder == Binder.FOR_ALL;
        List<Term> facts =
                isAll ? body.operands(Operator.OR).stream().map(Terms::not).toList() : body.operands(Operator.AND);
        Term notNegative = open.get(0).sort() == Sort.INT ? Terms.le(Terms.integer(0), open.get(0)) : Literal.FALSE;
        for (Term fact : facts) {
            Optional<StateAccessPaths.Keys> level = keys(fact, open, parts);
            if (level.isPresent()) {
                List<Term> others = without(facts, fact);
                List<Term> guards = parts.guard(fact).operands(Operator.AND);
                return Optional.of(new KeyRange(
                        open.subList(0, level.get().variables().size()),
                        level.get().type(),
                        level.get().components(),
                        fact,
                        joined(others, isAll, guards, false),
                        joined(others, isAll, guards, true)));
            }
            Optional<Term> length = facts.contains(notNegative) ? length(fact, open, parts) : Optional.empty();
            if (length.isPresent()) {
                List<Term> others = without(without(facts, fact), notNegative);
                List<Term> guards = parts.guard(length.get()).operands(Operator.AND);
                return Optional.of(new KeyRange(
                        open.subList(0, 1),
                        int.class,
                        List.of(),
                        length.get(),
                        joined(others, isAll, guards, false),
                        joined(others, isAll, guards, true)));
            }
        }
        return Optional.empty();
    }

    private static List<Term> without(List<Term> facts, Term fact) {
        return facts.stream().filter(it -> !it.equals(fact)).toList();
    }

    /** The operands for the facts that are no guards, or for those that are. */
    private static Term joined(List<Term> facts, boolean isAll, List<Term> guards, boolean isInside) {
        List<Term> chosen =
                facts.stream().filter(it -> guards.contains(it) != isInside).toList();
        return isAll ? Terms.or(chosen.stream().map(Terms::not).toList()) : Terms.and(chosen);
    }

    /** The keys of the set or map, if the fact says that the first variables are one of them. */
    private static Optional<StateAccessPaths.Keys> keys(Term fact, List<Var> open, StateAccessPaths parts) {
        return parts.of(fact)
                .filter(StateAccessPaths.Part::isMembership)
                .map(StateAccessPaths.Part::innermost)
                .filter(level -> {
                    List<Term> arguments = ((Apply) fact).arguments();
                    int size = level.variables().size();
                    int first = arguments.size() - size;
                    return !level.isRaw()
                            && (level.type().isRecord() || open.get(0).sort() != Sort.PID)
                            && size <= open.size()
                            && arguments.subList(first, arguments.size()).equals(open.subList(0, size))
                            && arguments.subList(0, first).stream()
                                    .allMatch(it -> Collections.disjoint(it.free(), open));
                });
    }

    /** The length of a list or array, if the fact says that the first variable is below it. */
    private static Optional<Term> length(Term fact, List<Var> open, StateAccessPaths parts) {
        if (!(fact instanceof Apply order
                && (order.is(Operator.LT) || order.is(Operator.LE))
                && order.argument(0).equals(open.get(0)))) {
            return Optional.empty();
        }
        return Optional.of(Terms.add(order.argument(1), Terms.integer(order.is(Operator.LE) ? 1 : 0)))
                .filter(it -> Collections.disjoint(it.free(), open))
                .filter(it -> parts.lengthOf(it).isPresent() || parts.isFixedLength(it));
    }
}
