package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.walk.TermMemo;
import dev.earshot.verifier.prove.smt.numbers.FractionThresholds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The integers and values among which counterexamples are searched, derived from the formulas.
 *
 * <p>The integers reach one beyond n and the constants in the formulas. They reach equally far below 0 if the formulas
 * add constants to a possibly negative term, negate it or divide it. The neighbours of distant constants are included
 * too. An ordered sort has one value more than a count of majorities tells apart, so that "some value" is never every
 * value.
 */
final class SearchDomains {
    private static final int VALUES = 3;
    private static final int LARGEST_INTEGER = 3;
    /** Constants up to this one are reached without a gap. */
    private static final long NEAR = 40;
    /** In larger groups only parameters are tried up to n + 1. */
    private static final int LARGE = 9;

    /** Terms with so many integer variables may have at most so many instances. */
    private static final int NESTED = 3;

    private static final int MOST_NESTED = 60_000;

    /** The most integers of a narrowed search. */
    private static final int FEW = 4;

    static final String TOO_MANY_KEYS = "too many combinations of keys";

    private final Set<Term> nested = new HashSet<>();
    /** How many integers are left, up to 2; 0 for all. */
    private int narrowed;

    private final Set<Sort> sorts = new LinkedHashSet<>();
    /** Functions that yield numbers of others, as the phase does that of coordinators: without a gap. */
    private final Set<Function> indices = new LinkedHashSet<>();

    private final Map<Function, List<Long>> ranges = new HashMap<>();
    /** The terms with which a quantified integer is compared. */
    private final Set<Term> limits = new LinkedHashSet<>();

    private final ForcedValues forced;
    private final int n;
    private final TreeSet<Long> far = new TreeSet<>();
    private long smallest = -1;
    private long largest = LARGEST_INTEGER;
    private boolean symmetric;
    private boolean hasRing;

    /**
     * The domains in which formulas are looked at.
     *
     * @param sequent as it was stated, with its divisions
     * @param plain as it is searched
     * @param n the number of processes
     */
    SearchDomains(Sequent sequent, List<Term> plain, int n) {
        this(sequent, plain, n, false);
    }

    /** @param isNarrow whether at most four integers are tried, even if more could be written out */
    SearchDomains(Sequent sequent, List<Term> plain, int n, boolean isNarrow) {
        this.n = n;
        for (Labelled hypothesis : sequent.hypotheses()) {
            Rewriting.visit(hypothesis.formula(), this::division);
        }
        Rewriting.visit(sequent.goal().formula(), this::division);
        plain.forEach(formula -> Rewriting.visit(FractionThresholds.withoutConstants(formula, LARGE), this::part));
        narrowed = isNarrow ? FEW : 0;
        for (int count = FEW; count >= 2 && isTooLarge(); count--) {
            narrowed = count;
        }
        forced = new ForcedValues(sequent, n, parameter -> List.copyOf(usual(parameter)));
    }

    /** The domains for a sequent as it was stated, which tell about what its search costs. */
    static SearchDomains of(Sequent sequent, int n) {
        List<Term> formulas = new ArrayList<>(List.of(sequent.goal().formula()));
        sequent.hypotheses().forEach(each -> formulas.add(each.formula()));
        return new SearchDomains(sequent, formulas, n);
    }

    /** About how many terms with nested keys a search writes out: each once for all values of its variables. */
    double instances() {
        int integers = nested.isEmpty() ? 0 : structure().domain(Sort.INT).size();
        return nested.stream()
                .mapToDouble(part -> part.free().stream()
                        .mapToDouble(it -> it.sort() == Sort.INT ? integers : n)
                        .reduce(1, (one, other) -> one * other))
                .sum();
    }

    /** Whether it takes too long to write out the nested quantifiers over integers. No effort of the solver counts that. */
    boolean isTooLarge() {
        return instances() > MOST_NESTED;
    }

    /** Whether only a few integers are tried, since it would be too large otherwise. */
    boolean isNarrowed() {
        return narrowed > 0;
    }

    private void division(Term part) {
        symmetric |= part instanceof Apply apply && apply.is(Operator.DIV) && mayBeNegative(apply.argument(0));
    }

    private void part(Term part) {
        sorts.add(part.sort());
        if (part.free().size() >= NESTED
                && part.free().stream().filter(it -> it.sort() == Sort.INT).count() >= NESTED) {
            nested.add(part);
        }
        if (!(part instanceof Apply apply)) {
            return;
        }
        for (Term argument : apply.arguments()) {
            if (argument instanceof Literal literal
                    && literal.sort() == Sort.INT
                    && !isSizeOfLargerGroup(literal, apply)) {
                reach(literal.value());
            }
        }
        if (apply.symbol() instanceof Function function) {
            hasRing |= function.role() == Role.RING;
            apply.arguments().stream()
                    .filter(argument -> argument.sort() == Sort.INT)
                    .forEach(argument -> indices.addAll(Rewriting.functions(argument)));
        } else if (apply.is(Operator.ADD)) {
            shifted(apply);
        } else if (apply.is(Operator.MUL)) {
            symmetric |= ((Literal) apply.argument(0)).value() < 0 && mayBeNegative(apply.argument(1));
        } else if (apply.is(Operator.EQ) || apply.is(Operator.LE) || apply.is(Operator.LT)) {
            balanced(apply);
            limited(apply);
        }
    }

    /** A test such as "more than 30 are heard" has one outcome in a small group, whatever integers the fields hold. */
    private boolean isSizeOfLargerGroup(Literal literal, Apply test) {
        return n <= LARGE
                && literal.value() > LARGE
                && (test.is(Operator.EQ) || test.is(Operator.LE) || test.is(Operator.LT))
                && test.arguments().stream().anyMatch(side -> side instanceof Bind || side == Terms.n());
    }

    /** What is compared after a constant was added to it is compared with the negative constant. */
    private void shifted(Apply sum) {
        for (Term constant : sum.arguments()) {
            if (constant instanceof Literal literal && literal.value() >= 2 && mayBeNegative(sum)) {
                reach(-literal.value());
            }
        }
    }

    /** Two numbers whose sum is compared with what is not positive are compared with each other's negatives. */
    private void balanced(Apply comparison) {
        for (int i = 0; i < 2; i++) {
            symmetric |= comparison.argument(i) instanceof Literal literal
                    && literal.sort() == Sort.INT
                    && literal.value() <= 0
                    && comparison.argument(1 - i) instanceof Apply sum
                    && sum.is(Operator.ADD)
                    && sum.arguments().stream()
                                    .filter(SearchDomains::mayBeNegative)
                                    .count()
                            > 1;
        }
    }

    private void limited(Apply comparison) {
        for (int i = 0; i < 2; i++) {
            if (comparison.argument(i) instanceof Var index && index.sort() == Sort.INT) {
                Term limit = comparison.argument(1 - i);
                limits.add(i == 0 && comparison.is(Operator.LT) ? Terms.add(limit, Terms.integer(-1)) : limit);
            }
        }
    }

    /** How large the number gets. The last index of a list that a step has made longer may be beyond all fields. */
    private double most(Term number, TermMemo<Double> known) {
        if (number instanceof Literal literal) {
            return literal.value();
        }
        if (!(number instanceof Apply apply) || number == Terms.n()) {
            return number instanceof Var ? largest() : n;
        }
        return known.of(apply, any -> {
            if (apply.is(Operator.ADD)) {
                return apply.arguments().stream()
                        .mapToDouble(it -> most(it, known))
                        .sum();
            }
            if (apply.is(Operator.MUL)) {
                return Math.max(0, most(apply.argument(0), known) * most(apply.argument(1), known));
            }
            return apply.is(Operator.ITE)
                    ? Math.max(most(apply.argument(1), known), most(apply.argument(2), known))
                    : largest();
        });
    }

    /** Whether what the code computes, and not only counts or what is fixed for a run, makes the number. */
    private static boolean mayBeNegative(Term number) {
        return mayBeNegative(number, new TermMemo<>());
    }

    private static boolean mayBeNegative(Term number, TermMemo<Boolean> known) {
        if (!(number instanceof Apply apply) || number.sort() != Sort.INT) {
            return false;
        }
        if (apply.symbol() instanceof Function function) {
            return function.role() != Role.PARAMETER;
        }
        return known.of(apply, any -> apply.arguments().stream().anyMatch(part -> mayBeNegative(part, known)));
    }

    private void reach(long constant) {
        if (Math.abs(constant) > NEAR) {
            far.add(constant);
        } else if (constant < 0) {
            smallest = Math.min(smallest, constant - 1);
        } else {
            largest = Math.max(largest, constant + 1);
        }
    }

    private long largest() {
        return isNarrowed() ? Math.min(2, narrowed - 1) : n > LARGE ? largest : Math.max(largest, n + 1);
    }

    private long smallest() {
        return isNarrowed() ? largest() + 1 - narrowed : symmetric ? Math.min(smallest, -largest()) : smallest;
    }

    private Set<Long> far() {
        if (isNarrowed()) {
            return Set.of();
        }
        Set<Long> all = new TreeSet<>(far);
        if (symmetric) {
            far.forEach(constant -> all.add(-constant));
        }
        return all;
    }

    /** A structure with these domains, and without functions. */
    Structure structure() {
        TreeSet<Long> integers = new TreeSet<>();
        TermMemo<Double> known = new TermMemo<>();
        double last = limits.stream()
                .mapToDouble(limit -> most(limit, known))
                .filter(most -> !isNarrowed() && most <= largest() + 2 * NEAR)
                .reduce(largest(), Math::max);
        for (long i = smallest(); i <= last; i++) {
            integers.add(i);
        }
        for (long constant : far()) {
            integers.addAll(List.of(constant - 1, constant, constant + 1));
        }
        Structure.Builder domains = Structure.of(n).integers(integers);
        for (Sort sort : sorts) {
            if (sort instanceof Sort.Values values) {
                domains.values(values, values());
            }
        }
        return domains.build();
    }

    private int values() {
        return Math.min(n, VALUES) + 1;
    }

    /** Whether the formulas tell processes apart by their places in the ring. */
    boolean hasRing() {
        return hasRing;
    }

    /** What is tried. */
    Bounds bounds() {
        return new Bounds(smallest(), largest(), List.copyOf(far()), values());
    }

    /** The integers that the function may yield, ascending. */
    List<Long> range(Function function) {
        return ranges.computeIfAbsent(function, this::ranging);
    }

    private List<Long> ranging(Function function) {
        Set<Long> range = usual(function);
        if (!indices.contains(function)) {
            range.addAll(forced.of(function));
        }
        return List.copyOf(range);
    }

    private TreeSet<Long> usual(Function function) {
        boolean fixed = function.role() == Role.PARAMETER && !isNarrowed();
        TreeSet<Long> range = new TreeSet<>();
        for (long i = fixed ? -1 : smallest(); i <= (fixed ? Math.max(largest(), n + 1) : largest()); i++) {
            range.add(i);
        }
        if (!indices.contains(function)) {
            far().forEach(constant -> range.addAll(List.of(constant - 1, constant, constant + 1)));
        }
        return range;
    }

    /** Why finding nothing means little, if it does: the formulas speak of integers that are not searched. */
    Optional<String> beyond() {
        if (isNarrowed()) {
            return Optional.of(TOO_MANY_KEYS);
        }
        return far.isEmpty() || indices.isEmpty()
                ? Optional.empty()
                : Optional.of("numbers of coordinators near " + far.first() + " are not searched");
    }
}
