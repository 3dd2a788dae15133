package dev.earshot.verifier.tla;

import static dev.earshot.verifier.tla.Blocks.cat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Layout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Finds a finite set for each bound variable, since TLC cannot range over all integers. For example, the variable of
 * {@code exists k. seen(p, k) || k = x(p)} ranges over {@code s.seen \cup {s.x}}.
 */
final class FiniteSets {
    /**
     * A set with all values of which a formula holds.
     *
     * @param isExact whether it has no others
     * @param isOperand whether it can be an operand of a union without parentheses
     */
    private record Cover(String text, boolean isExact, boolean isOperand) {
        String operand() {
            return isOperand ? text : cat("(", text, ")");
        }

        Cover loosely() {
            return new Cover(text, false, isOperand);
        }
    }

    private final Expressions in;

    FiniteSets(Expressions in) {
        this.in = in;
    }

    /** All values of a sort. A value of a type variable can only come from an input or a lie, which are in Values. */
    static Optional<String> all(Sort sort) {
        if (sort instanceof Sort.Enumeration enumeration) {
            return Optional.of(Blocks.list(
                    "{", enumeration.constants().stream().map(Names::constant).toList(), "}"));
        }
        if (sort instanceof Sort.Values) {
            return Optional.of("Values");
        }
        return sort == Sort.PID ? Optional.of("Proc") : sort == Sort.BOOL ? Optional.of("BOOLEAN") : Optional.empty();
    }

    /** The variables with the integers last, since the set of an integer may depend on a process. */
    static List<Var> inOrderOfBinding(List<Var> variables) {
        return variables.stream()
                .sorted(Comparator.comparing(it -> it.sort() == Sort.INT))
                .toList();
    }

    /** The set of the values of which the formula holds. */
    String those(Var variable, Term formula) {
        return in.locals.scope(
                List.of(variable),
                () -> cover(variable, formula)
                        .filter(Cover::isExact)
                        .orElseGet(() -> {
                            List<Term> conditions = new ArrayList<>(Formulas.conjuncts(formula));
                            return filtered(variable, new Cover(range(variable, conditions), true, false), conditions);
                        })
                        .text());
    }

    /** A set over which the variable may range in a conjunction. The conjuncts that it makes needless are removed. */
    String range(Var variable, List<Term> conjuncts) {
        return source(variable, conjuncts)
                .map(Cover::text)
                .or(() -> all(variable.sort()))
                .orElseThrow(() -> new Unexportable("a formula speaks of all integers, which TLC cannot list"));
    }

    private Optional<Cover> source(Var variable, List<Term> conjuncts) {
        boolean isSmall = variable.sort() != Sort.INT && !(variable.sort() instanceof Sort.Values);
        for (int i = 0; i < conjuncts.size(); i++) {
            Term conjunct = conjuncts.get(i);
            List<Term> guards = guards(conjuncts.subList(0, i));
            // a small sort is listed as well as any set, so a set is taken only if that reads better
            boolean isPlain = in.spellings
                    .ofMembership(conjunct)
                    .filter(it -> it.arity() == 0 || guards.isEmpty())
                    .isPresent();
            Optional<Cover> cover = conjunct.free().contains(variable) && (isPlain || !isSmall)
                    ? cover(variable, conjunct).filter(it -> it.isExact() || !isSmall)
                    : Optional.empty();
            if (cover.isPresent()) {
                if (cover.get().isExact()) {
                    conjuncts.remove(i);
                }
                return cover.map(it -> isSmall ? it : guarded(guards, it, conjuncts));
            }
        }
        return variable.sort() == Sort.INT ? interval(variable, conjuncts) : Optional.empty();
    }

    /** Those of the conjuncts without which a later one may have no value. */
    private List<Term> guards(List<Term> earlier) {
        return earlier.stream().filter(in.locals::knows).toList();
    }

    private Cover guarded(List<Term> guards, Cover set, List<Term> conjuncts) {
        conjuncts.removeAll(guards);
        return guards.isEmpty()
                ? set
                : new Cover(Blocks.branch(in.show(Terms.and(guards)), set.text(), "{}"), set.isExact(), false);
    }

    private Optional<Cover> interval(Var variable, List<Term> conjuncts) {
        Optional<Bound> least = bound(variable, conjuncts, -1, Set.of(variable));
        Optional<Bound> most = bound(variable, conjuncts, 1, Set.of(variable));
        if (least.isEmpty() || most.isEmpty()) {
            return Optional.empty();
        }
        List<Bound> both = List.of(least.get(), most.get());
        int last = Math.max(
                conjuncts.indexOf(least.get().conjunct()),
                conjuncts.indexOf(most.get().conjunct()));
        List<Term> guards = guards(conjuncts.subList(0, last));
        both.stream().filter(Bound::isExact).forEach(it -> conjuncts.remove(it.conjunct()));
        String text = cat(
                in.show(least.get().value(), Expressions.Level.SUM),
                " .. ",
                in.show(most.get().value(), Expressions.Level.SUM));
        return Optional.of(guarded(guards, new Cover(text, true, false), conjuncts));
    }

    /** @param isExact whether the conjunct says no more than that the value is a bound */
    private record Bound(Term value, Term conjunct, boolean isExact) {}

    /**
     * An upper bound for side 1, or a lower one for -1. It may come through variables that are bound later, as that of i
     * in {@code i < j && j < size}.
     */
    private Optional<Bound> bound(Var variable, List<Term> conjuncts, int side, Set<Var> met) {
        for (Term conjunct : conjuncts) {
            if (!(conjunct instanceof Apply test)
                    || !(test.is(Operator.LT) || test.is(Operator.LE))
                    || test.argument(0).sort() != Sort.INT) {
                continue;
            }
            Term excess = Terms.add(
                    Terms.sub(test.argument(0), test.argument(1)), Terms.integer(test.is(Operator.LT) ? 1 : 0));
            Optional<Term> value = root(excess, variable, side);
            if (value.filter(in.locals::knows).isPresent()) {
                return value.map(it -> new Bound(it, conjunct, true));
            }
            for (Var later : value.map(Term::free).orElse(Set.of())) {
                Set<Var> more = new HashSet<>(met);
                if (later.sort() == Sort.INT
                        && more.add(later)
                        && root(value.orElseThrow(), later, 1).isPresent()) {
                    Optional<Term> through = bound(later, conjuncts, side, more)
                            .map(it -> Rewriting.substitute(value.orElseThrow(), later, it.value()))
                            .filter(in.locals::knows);
                    if (through.isPresent()) {
                        return through.map(it -> new Bound(it, conjunct, false));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The value of the variable for which the sum is 0, if it occurs just as a summand with this factor, 1 or -1. */
    private static Optional<Term> root(Term sum, Var variable, int factor) {
        Term rest = Terms.sub(sum, Terms.mul(factor, variable));
        return rest.free().contains(variable) ? Optional.empty() : Optional.of(Terms.mul(-factor, rest));
    }

    private Optional<Cover> cover(Var variable, Term formula) {
        if (formula.equals(Literal.FALSE)) {
            return Optional.of(new Cover("{}", true, true));
        }
        List<Term> conjuncts = new ArrayList<>(Formulas.conjuncts(formula));
        if (conjuncts.size() > 1) {
            return source(variable, conjuncts).map(it -> filtered(variable, it, conjuncts));
        }
        if (Formulas.disjuncts(formula).size() > 1) {
            return union(variable, Formulas.disjuncts(formula));
        }
        boolean isNegated = formula instanceof Apply not && not.is(Operator.NOT);
        Term core = isNegated ? Terms.not(formula) : formula;
        UnaryOperator<Term> signed = it -> isNegated ? Terms.not(it) : it;
        if (core instanceof Bind bind && bind.is(isNegated ? Binder.FOR_ALL : Binder.EXISTS)) {
            return in.locals.scope(
                    bind.variables(),
                    () -> overAll(variable, inOrderOfBinding(bind.variables()), signed.apply(bind.body())));
        }
        if (core instanceof Apply ite && ite.is(Operator.ITE)) {
            return either(variable, ite.argument(0), signed.apply(ite.argument(1)), signed.apply(ite.argument(2)));
        }
        if (core instanceof Apply equation && equation.is(Operator.EQ)) {
            boolean isExclusiveOr = isNegated && equation.argument(0).sort() == Sort.BOOL;
            return isExclusiveOr
                    ? union(variable, equation.arguments()).map(Cover::loosely)
                    : single(variable, equation).filter(any -> !isNegated);
        }
        return in.spellings.ofMembership(formula).flatMap(it -> members(variable, (Apply) formula, it));
    }

    private Cover filtered(Var variable, Cover source, List<Term> conditions) {
        return in.locals.scope(List.of(), () -> {
            String name = in.locals.bind(variable);
            Term condition = Terms.and(conditions);
            if (conditions.isEmpty() || !in.locals.knows(condition)) {
                return new Cover(source.text(), conditions.isEmpty(), source.isOperand());
            }
            return new Cover(
                    cat("{", Blocks.hang(cat(name, " \\in ", source.text(), " :"), in.show(condition)), "}"),
                    true,
                    true);
        });
    }

    private Optional<Cover> union(Var variable, List<Term> disjuncts) {
        List<String> parts = new ArrayList<>();
        boolean isExact = true;
        for (Term disjunct : disjuncts) {
            Optional<Cover> cover = cover(variable, disjunct);
            if (cover.isEmpty()) {
                return cover;
            }
            parts.add(cat(parts.isEmpty() ? "" : "\\cup ", cover.get().operand()));
            isExact &= cover.get().isExact();
        }
        return Optional.of(new Cover(Blocks.chain(parts), isExact, true));
    }

    private Optional<Cover> either(Var variable, Term condition, Term yes, Term no) {
        if (!in.locals.knows(condition)) {
            return union(variable, List.of(Terms.and(condition, yes), Terms.and(Terms.not(condition), no)));
        }
        return cover(variable, yes)
                .flatMap(a -> cover(variable, no)
                        .map(b -> new Cover(
                                Blocks.branch(in.show(condition), a.text(), b.text()),
                                a.isExact() && b.isExact(),
                                false)));
    }

    /** The union, over all values of the other variables, of the sets for the formula. */
    private Optional<Cover> overAll(Var variable, List<Var> others, Term formula) {
        if (others.isEmpty()) {
            return cover(variable, formula);
        }
        Var other = others.get(0);
        List<Var> later = others.subList(1, others.size());
        List<Term> conjuncts = new ArrayList<>(Formulas.conjuncts(formula));
        Optional<String> range = source(other, conjuncts).map(Cover::text).or(() -> all(other.sort()));
        if (range.isEmpty()) {
            return overAll(variable, later, formula).map(Cover::loosely);
        }
        String choice = cat(": ", in.locals.bind(other), " \\in ", range.get());
        return overAll(variable, later, Terms.and(conjuncts))
                .map(it ->
                        new Cover(cat("UNION {", Blocks.chain(List.of(it.text(), choice)), "}"), it.isExact(), false));
    }

    private Optional<Cover> single(Var variable, Apply equation) {
        Term left = equation.argument(0);
        Term right = equation.argument(1);
        Optional<Term> value = left.equals(variable) || right.equals(variable)
                ? Optional.of(left.equals(variable) ? right : left)
                : Optional.empty();
        if (value.isEmpty() && variable.sort() == Sort.INT && left.sort() == Sort.INT) {
            value = root(Terms.sub(left, right), variable, 1).or(() -> root(Terms.sub(right, left), variable, 1));
        }
        return value.filter(in.locals::knows).map(it -> new Cover(cat("{", in.show(it), "}"), true, true));
    }

    private Optional<Cover> members(Var variable, Apply test, Spellings.Spelling set) {
        int position = test.arguments().indexOf(variable) - set.arity();
        if (position < 0 || !test.arguments().stream().limit(set.arity()).allMatch(in.locals::knows)) {
            return Optional.empty();
        }
        String text = set.place().at(in, test.arguments());
        if (set.key().filter(Layout.Product.class::isInstance).isEmpty()) {
            return Optional.of(new Cover(text, true, true));
        }
        String path = paths(set.key().orElseThrow()).get(position);
        String key = in.locals.scope(List.of(), () -> in.locals.bind(Var.fresh("key", Sort.INT)));
        return Optional.of(new Cover(cat("{", key, path, " : ", key, " \\in ", text, "}"), false, true));
    }

    /** The path to each term of a key. */
    private static List<String> paths(Layout key) {
        if (!(key instanceof Layout.Product product)) {
            return List.of("");
        }
        return IntStream.range(0, product.components().size())
                .boxed()
                .flatMap(i -> paths(product.components().get(i)).stream()
                        .map(it -> "." + Names.component(product.type(), i) + it))
                .toList();
    }
}
