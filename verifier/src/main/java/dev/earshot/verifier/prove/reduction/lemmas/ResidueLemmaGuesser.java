package dev.earshot.verifier.prove.reduction.lemmas;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.ite;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.sub;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.kernel.ResidueCountLemma;
import dev.earshot.verifier.prove.reduction.normal.CountNormaliser;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Guesses the interval and the remainders of the sets that are counted by position. */
public final class ResidueLemmaGuesser {
    /** A lemma has a summand for each remainder. */
    private static final int LARGEST_MODULUS = 32;

    private static final Term PERIOD = apply(Function.of("any period", List.of(), Sort.INT, Role.SKOLEM));

    private final Var q = Var.fresh("q", Sort.PID);
    private final Term position = apply(Function.POSITION, q);

    private final Map<Function, Division> divisions = new HashMap<>();

    private final Set<Term> seen = new HashSet<>();
    private final List<ResidueCountLemma> lemmas = new ArrayList<>();

    /** {@code 0 <= slope * position + offset}. */
    private record Limit(long slope, Term offset) {}

    /** {@code (position + shift) / modulus}. */
    private record Division(int modulus, long shift) {}

    private ResidueLemmaGuesser() {}

    /** The lemmas for the counts in these formulas without divisions. */
    public static List<ResidueCountLemma> of(List<Term> formulas) {
        ResidueLemmaGuesser found = new ResidueLemmaGuesser();
        formulas.forEach(formula -> Rewriting.visit(formula, found::division));
        formulas.forEach(formula -> Rewriting.visit(formula, part -> {
            if (part instanceof Bind count && count.is(Binder.COUNT)) {
                found.collect(Rewriting.instantiate(count, List.of(found.q)));
            }
        }));
        return found.lemmas;
    }

    /** Looks for {@code m * quotient(p) <= position(p) + shift}. */
    private void division(Term part) {
        if (part instanceof Apply bound
                && bound.is(Operator.LE)
                && bound.argument(0) instanceof Apply multiple
                && multiple.is(Operator.MUL)
                && multiple.argument(0) instanceof Literal divisor
                && divisor.value() <= LARGEST_MODULUS
                && multiple.argument(1) instanceof Apply quotient
                && quotient.symbol() instanceof Function function
                && function.role() == Role.SKOLEM
                && function.parameters().equals(List.of(Sort.PID))
                && sub(bound.argument(1), apply(Function.POSITION, quotient.arguments())) instanceof Literal shift) {
            divisions.putIfAbsent(function, new Division((int) divisor.value(), shift.value()));
        }
    }

    private void collect(Term condition) {
        if (!condition.free().contains(q) || !seen.add(condition)) {
            return;
        }
        if (isOfPosition(condition)) {
            Optional<ResidueCountLemma> lemma = guess(condition).or(() -> guess(Terms.not(condition)));
            if (lemma.isPresent()) {
                lemmas.add(lemma.get());
                return;
            }
        }
        if (condition instanceof Apply joined && (joined.is(Operator.AND) || joined.is(Operator.OR))) {
            collect(Terms.rebuild(
                    joined.symbol(),
                    joined.arguments().stream().filter(this::isOfPosition).toList()));
            joined.arguments().forEach(this::collect);
        }
    }

    private boolean isOfPosition(Term condition) {
        return condition.free().equals(Set.of(q))
                && !Rewriting.contains(
                        condition,
                        part -> part instanceof Apply use
                                && use.arguments().contains(q)
                                && !use.equals(position)
                                && !isQuotient(use));
    }

    private Term at(Term term, Term place, Term quotient) {
        return Rewriting.rewrite(term, part -> part.equals(position) ? place : isQuotient(part) ? quotient : part);
    }

    private boolean isQuotient(Term term) {
        return term instanceof Apply apply
                && divisions.containsKey(apply.symbol())
                && apply.argument(0).equals(q);
    }

    private Optional<ResidueCountLemma> guess(Term condition) {
        Optional<Function> divided = Rewriting.functions(condition).stream()
                .filter(it -> divisions.containsKey(it) && Rewriting.contains(condition, apply(it, q)::equals))
                .findFirst();
        Division division = divided.map(divisions::get).orElse(new Division(1, 0));
        Term natural = Terms.le(integer(-division.shift()), position);
        List<Term> periodic = new ArrayList<>();
        List<Limit> limits = new ArrayList<>();
        for (Term conjunct :
                CountNormaliser.conjuncts(Rewriting.rewrite(condition, it -> it.equals(natural) ? Literal.TRUE : it))) {
            if (residues(conjunct, division).stream().noneMatch(it -> Rewriting.contains(it, PERIOD::equals))) {
                periodic.add(conjunct);
            } else if (!limits.addAll(limits(conjunct, division))) {
                return Optional.empty();
            }
        }
        long scale =
                limits.stream().mapToLong(it -> Math.abs(it.slope())).distinct().reduce(1, Math::multiplyExact);
        Term from = integer(0);
        Term to = mul(scale, Terms.n());
        for (Limit limit : limits) {
            Term edge = mul(-scale / limit.slope(), limit.offset());
            if (limit.slope() > 0) {
                from = ite(lt(from, edge), edge, from);
            } else {
                to = ite(lt(edge, to), add(edge, integer(1)), to);
            }
        }
        Term quotient = divided.map(it -> unshifted(apply(it, q), division)).orElse(position);
        return Optional.of(new ResidueCountLemma(
                q, condition, quotient, residues(Terms.and(periodic), division), scale, from, to));
    }

    private Term unshifted(Term quotient, Division division) {
        Term near = sub(quotient, integer(division.shift() / division.modulus()));
        return ite(lt(position, mul(division.modulus(), near)), sub(near, integer(1)), near);
    }

    private List<Term> residues(Term condition, Division division) {
        int modulus = division.modulus();
        return IntStream.range(0, modulus)
                .mapToObj(r -> at(
                        condition,
                        add(mul(modulus, PERIOD), integer(r)),
                        add(PERIOD, integer((r + division.shift()) / modulus))))
                .toList();
    }

    /** None, unless the condition is a linear comparison of the position or of its quotient. */
    private List<Limit> limits(Term condition, Division division) {
        if (!(condition instanceof Apply test)
                || !(test.symbol() instanceof Operator operator)
                || !test.argument(0).sort().equals(Sort.INT)) {
            return List.of();
        }
        Term gap = sub(test.argument(1), test.argument(0));
        Stream<Term> naturals = switch (operator) {
            case LT -> Stream.of(sub(gap, integer(1)));
            case EQ -> Stream.of(gap, mul(-1, gap));
            default -> Stream.of(gap);
        };
        return naturals.flatMap(it -> limit(it, division).stream()).toList();
    }

    private Optional<Limit> limit(Term natural, Division division) {
        int modulus = division.modulus();
        Term offset = at(natural, integer(0), integer(0));
        if (sub(at(natural, integer(1), integer(0)), offset) instanceof Literal slope
                && sub(at(natural, integer(0), integer(1)), offset) instanceof Literal step) {
            if (slope.value() != 0 && step.value() == 0) {
                return Optional.of(new Limit(slope.value(), offset));
            }
            if (slope.value() == 0 && Math.abs(step.value()) == 1) {
                return Optional.of(new Limit(
                        step.value(),
                        add(
                                mul(modulus, offset),
                                integer(step.value() > 0 ? division.shift() : modulus - 1 - division.shift()))));
            }
        }
        return Optional.empty();
    }
}
