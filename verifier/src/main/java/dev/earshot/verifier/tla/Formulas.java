package dev.earshot.verifier.tla;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Layout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Rewritings that bring terms closer to how a person would write them. Each keeps the value of its term. */
final class Formulas {
    private Formulas() {}

    /** The conjuncts, also of a negated disjunction. Their order stays, since TLC evaluates from the left as Java does. */
    static List<Term> conjuncts(Term formula) {
        if (formula instanceof Apply not
                && not.is(Operator.NOT)
                && not.argument(0) instanceof Apply or
                && or.is(Operator.OR)) {
            return or.arguments().stream()
                    .flatMap(it -> conjuncts(Terms.not(it)).stream())
                    .toList();
        }
        if (formula instanceof Apply and && and.is(Operator.AND)) {
            return and.arguments().stream()
                    .flatMap(it -> conjuncts(it).stream())
                    .toList();
        }
        return formula.equals(Literal.TRUE) ? List.of() : List.of(formula);
    }

    static List<Term> disjuncts(Term formula) {
        return negated(conjuncts(Terms.not(formula)));
    }

    static List<Term> negated(List<Term> formulas) {
        return formulas.stream().map(Terms::not).toList();
    }

    /** The term where the condition holds. */
    static Term given(Term term, Term condition) {
        if (Rewriting.contains(
                term, it -> it instanceof Bind bind && !Collections.disjoint(bind.variables(), condition.free()))) {
            return term;
        }
        List<List<Term>> facts =
                conjuncts(condition).stream().map(Formulas::disjuncts).toList();
        Predicate<Term> follows = it -> facts.stream().anyMatch(disjuncts(it)::containsAll);
        return Rewriting.rewrite(term, it -> {
            if (it.sort() != Sort.BOOL || it instanceof Literal) {
                return it;
            }
            return follows.test(it) ? Literal.TRUE : follows.test(Terms.not(it)) ? Literal.FALSE : it;
        });
    }

    static Datum given(Datum value, Term condition) {
        return value.map(term -> given(term, condition));
    }

    /** The conditions that are evaluated first for the value, so that a case distinction may begin with any of them. */
    static Stream<Term> firstTests(Datum value) {
        if (value instanceof Datum.Product product) {
            return product.components().stream().flatMap(Formulas::firstTests);
        }
        if (value instanceof Datum.Table table) {
            return firstTests(table.content()).filter(it -> !it.free().contains(table.key()));
        }
        List<Var> keys = value instanceof Datum.Keyed keyed
                ? keyed.variables()
                : value instanceof Datum.Members members ? List.of(members.element()) : List.of();
        return terms(value).stream()
                .limit(1)
                .flatMap(Formulas::firstTest)
                .filter(it -> Collections.disjoint(it.free(), keys));
    }

    private static Stream<Term> firstTest(Term term) {
        if (!(term instanceof Apply apply)) {
            return Stream.empty();
        }
        if (apply.is(Operator.NOT)) {
            return firstTest(apply.argument(0));
        }
        return apply.is(Operator.ITE) || apply.is(Operator.AND) || apply.is(Operator.OR)
                ? Stream.concat(Stream.of(apply.argument(0)), firstTest(apply.argument(0)))
                : Stream.empty();
    }

    static List<Term> terms(Datum value) {
        List<Term> terms = new ArrayList<>();
        var unused = value.map(term -> {
            terms.add(term);
            return term;
        });
        return terms;
    }

    /** The term without tests that a length is not negative, and with the tests of a constant moved into its cases. */
    static Term tidied(Term term) {
        return Rewriting.rewrite(term, it -> {
            if (!(it instanceof Apply apply)) {
                return it;
            }
            if (apply.is(Operator.LE) && apply.argument(0).equals(Terms.integer(0)) && isLength(apply.argument(1))) {
                return Literal.TRUE;
            }
            return apply.is(Operator.EQ) && apply.argument(0).sort() instanceof Sort.Enumeration
                    ? equal(apply.argument(0), apply.argument(1))
                    : it;
        });
    }

    private static Term equal(Term a, Term b) {
        if (b instanceof Apply constant
                && constant.is(Shape.Kind.CONSTANT)
                && a instanceof Apply ite
                && ite.is(Operator.ITE)) {
            return Terms.ite(ite.argument(0), equal(ite.argument(1), b), equal(ite.argument(2), b));
        }
        return a instanceof Apply constant
                        && constant.is(Shape.Kind.CONSTANT)
                        && b instanceof Apply ite
                        && ite.is(Operator.ITE)
                ? equal(b, a)
                : Terms.eq(a, b);
    }

    private static boolean isLength(Term term) {
        return term instanceof Apply apply
                && apply.symbol() instanceof Function function
                && function.name().contains(Layout.Keyed.LENGTH);
    }

    /**
     * The term with each function replaced by its update. No variable that is free in an update, besides its arguments,
     * may be bound in the term.
     */
    static Term updated(Term term, List<Layout.Update> updates) {
        return fromTheTop(
                term,
                (part, inside) -> updates.stream()
                        .filter(update -> part instanceof Apply apply && apply.is(update.function()))
                        .findFirst()
                        .map(update -> update.at(
                                ((Apply) part).arguments().stream().map(inside).toList())));
    }

    /**
     * Replaces the outermost parts for which the rule has a result.
     *
     * @param rule gets a part, and this rewriting for what it takes over from the part
     */
    static Term fromTheTop(Term term, BiFunction<Term, UnaryOperator<Term>, Optional<Term>> rule) {
        return new UnaryOperator<Term>() {
            private final Map<Term, Term> done = new HashMap<>();

            @Override
            public Term apply(Term part) {
                Term result = done.get(part);
                if (result == null) {
                    result = rule.apply(part, this).orElseGet(() -> rebuilt(part, this));
                    done.put(part, result);
                }
                return result;
            }
        }.apply(term);
    }

    /** The term with the change applied to its operands, or to its body. */
    static Term rebuilt(Term term, UnaryOperator<Term> change) {
        if (term instanceof Bind bind) {
            return Terms.rebind(bind.binder(), bind.variables(), change.apply(bind.body()));
        }
        return term instanceof Apply apply
                ? Terms.rebuild(
                        apply.symbol(), apply.arguments().stream().map(change).toList())
                : term;
    }

    static boolean speaksOf(Term term, Predicate<Function> function) {
        return Rewriting.functions(term).stream().anyMatch(function);
    }
}
