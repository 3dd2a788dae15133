package dev.earshot.verifier.prove.smt;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.and;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.count;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.forAll;
import static dev.earshot.verifier.logic.formula.Terms.implies;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.le;
import static dev.earshot.verifier.logic.formula.Terms.lt;
import static dev.earshot.verifier.logic.formula.Terms.mul;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.not;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.transition.Vocabulary.heard;
import static dev.earshot.verifier.logic.transition.Vocabulary.safelyHeard;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BinaryOperator;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * A random round of up to nine processes with liars, and bounds on its counts that are as tight as that round allows.
 * The round is a counterexample to a goal that is tighter by one, so no search is needed to know that it is false.
 */
final class RandomThresholdRound {
    private static final Function F = Function.of("f", List.of(), Sort.INT, Role.PARAMETER);
    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function X_AFTER = X.as("x'", Role.STATE_PRIMED);
    private static final Function FLAG = Function.of("flag", List.of(Sort.PID), Sort.BOOL, Role.STATE);
    private static final Function SAID = Function.of("said", List.of(Sort.PID, Sort.PID), Sort.INT, Role.ENVIRONMENT);
    private static final Function ANY = Function.of("any", List.of(Sort.PID), Sort.PID, Role.OPERATOR);
    private static final Function RECEIVER = Function.of("receiver", List.of(), Sort.PID, Role.ENVIRONMENT);

    private final SplittableRandom random;
    private final int n;
    private final int f;
    private final Structure round;
    private final List<Labelled> known = new ArrayList<>();

    /** Conditions on a receiver and a sender. There are few, so that the bounds have to do with each other. */
    private final List<BinaryOperator<Term>> sets = new ArrayList<>();

    private final LongFunction<Term> goal;
    private final long least;

    RandomThresholdRound(long seed) {
        random = new SplittableRandom(seed);
        n = 1 + random.nextInt(random.nextBoolean() ? 4 : 9);
        f = chance(8) ? random.nextInt(-1, n + 2) : 1 + random.nextInt(n / 3 + 1);
        round = round();
        for (int i = 2 + random.nextInt(2); i > 0; i--) {
            sets.add(set());
        }
        knowFaults();
        knowPick();
        if (chance(2)) {
            describeOneReceiver();
        } else {
            describeAllReceivers();
        }
        knowTight(bound());
        LongFunction<Term> asked = bound();
        while (least(asked).isEmpty()) {
            asked = bound();
        }
        goal = asked;
        least = least(goal).orElseThrow();
    }

    /** A sequent that is false in the round. */
    Sequent wrong() {
        return new Sequent("thresholds", known, new Labelled("goal", goal.apply(least - 1)));
    }

    /** The sequent of {@link #wrong} with a bound that is larger by one, and true in the round. */
    Sequent weaker() {
        return wrong().withGoal("goal", goal.apply(least));
    }

    private boolean chance(int oneIn) {
        return random.nextInt(oneIn) == 0;
    }

    private static Var process() {
        return Var.fresh("p", Sort.PID);
    }

    private Structure round() {
        Structure.Builder built =
                Structure.of(n).set(F, new Value.Int(f)).set(RECEIVER, new Value.Process(random.nextInt(n)));
        int values = 1 + random.nextInt(3);
        int[] x = random.ints(n, 0, values).toArray();
        double loss = chance(10) ? 1 : random.nextInt(3) / 4.0;
        double flagged = random.nextInt(4) / 3.0;
        for (int p = 0; p < n; p++) {
            List<Value> one = List.of(new Value.Process(p));
            int picked = random.nextInt(n);
            for (int q = 0; q < n; q++) {
                List<Value> two = List.of(new Value.Process(p), new Value.Process(q));
                boolean hears = random.nextDouble() >= loss;
                int said = q < f ? random.nextInt(values + 1) : x[q];
                built.set(Vocabulary.HEARD, two, new Value.Truth(hears))
                        .set(Vocabulary.SAFELY_HEARD, two, new Value.Truth(hears && said == x[q]))
                        .set(SAID, two, new Value.Int(said));
                picked = hears && said == 0 ? q : picked;
            }
            built.set(X, one, new Value.Int(x[p]))
                    .set(X_AFTER, one, new Value.Int(chance(3) ? 0 : x[p]))
                    .set(FLAG, one, new Value.Truth(random.nextDouble() < flagged))
                    .set(ANY, one, new Value.Process(picked))
                    .set(Function.NUMBER, one, new Value.Int(p));
        }
        return built.build();
    }

    private static Term lies(Term q) {
        return lt(apply(Function.POSITION, q), apply(F));
    }

    private static Term wanted(Term p, Term q) {
        return and(heard(p, q), eq(apply(SAID, p, q), integer(0)));
    }

    private static Term someWanted(Term p) {
        Var q = process();
        return exists(q, wanted(p, q));
    }

    private static Term size(BinaryOperator<Term> set, Term p) {
        Var q = process();
        return count(q, set.apply(p, q));
    }

    private BinaryOperator<Term> condition() {
        Term k = integer(random.nextInt(2));
        List<BinaryOperator<Term>> conditions = List.of(
                (p, q) -> apply(FLAG, q),
                (p, q) -> eq(apply(X, q), k),
                (p, q) -> eq(apply(X_AFTER, q), k),
                (p, q) -> eq(apply(X, q), apply(X, p)),
                (p, q) -> eq(apply(SAID, p, q), k),
                (p, q) -> eq(apply(SAID, p, q), apply(SAID, p, apply(ANY, p))),
                (p, q) -> eq(apply(FLAG, q), apply(FLAG, p)),
                (p, q) -> Terms.ite(apply(FLAG, p), eq(apply(X, q), k), apply(FLAG, q)),
                (p, q) -> safelyHeard(p, q),
                (p, q) -> heard(q, p),
                (p, q) -> eq(p, q),
                (p, q) -> lies(q),
                (p, q) -> someWanted(q),
                (p, q) -> lt(apply(F), size(RandomThresholdRound::wanted, q)),
                (p, q) -> isFirstHolder(q));
        BinaryOperator<Term> chosen = conditions.get(random.nextInt(chance(2) ? 5 : conditions.size()));
        return chance(4) ? (p, q) -> not(chosen.apply(p, q)) : chosen;
    }

    /** As the reader writes {@code distinct}. */
    private static Term isFirstHolder(Term p) {
        Var q = process();
        Term isEarlier = lt(apply(Function.NUMBER, q), apply(Function.NUMBER, p));
        return not(exists(q, and(isEarlier, eq(apply(X, p), apply(X, q)))));
    }

    private BinaryOperator<Term> set() {
        BinaryOperator<Term> one = condition();
        BinaryOperator<Term> other = condition();
        List<BinaryOperator<Term>> shapes = List.of(
                one,
                Vocabulary::heard,
                (p, q) -> and(heard(p, q), one.apply(p, q)),
                (p, q) -> and(heard(p, q), other.apply(p, q), not(one.apply(p, q))),
                (p, q) -> and(not(lies(q)), one.apply(p, q)),
                (p, q) -> or(lies(q), one.apply(p, q)),
                (p, q) -> or(one.apply(p, q), other.apply(p, q)));
        return shapes.get(random.nextInt(shapes.size()));
    }

    private void knowIfTrue(Term formula) {
        if (!formula.equals(Literal.TRUE) && Evaluator.holds(formula, round)) {
            known.add(new Labelled("known " + known.size(), formula));
        }
    }

    private void knowTight(LongFunction<Term> bound) {
        least(bound).ifPresent(k -> knowIfTrue(bound.apply(k)));
    }

    private void knowFaults() {
        Var p = process();
        Var q = process();
        Term unaltered = eq(apply(SAID, p, q), apply(X, q));
        knowIfTrue(le(integer(0), apply(F)));
        knowTight(k -> le(mul(3, apply(F)), add(n(), integer(k))));
        if (chance(2)) {
            knowIfTrue(and(eq(n(), integer(n)), eq(apply(F), integer(f))));
        }
        knowIfTrue(forAll(List.of(p, q), eq(safelyHeard(p, q), and(heard(p, q), unaltered))));
        Term hasLied = exists(p, and(heard(p, q), not(safelyHeard(p, q))));
        Term isKernel = forAll(p, safelyHeard(p, q));
        switch (random.nextInt(4)) {
            case 0 -> knowTight(k -> le(count(q, hasLied), add(apply(F), integer(k))));
            case 1 -> knowTight(k -> le(n(), add(count(q, isKernel), apply(F), integer(k))));
            default -> knowIfTrue(forAll(List.of(p, q), or(lies(q), not(heard(p, q)), safelyHeard(p, q))));
        }
    }

    private void knowPick() {
        Var p = process();
        if (chance(2)) {
            knowIfTrue(forAll(p, implies(someWanted(p), wanted(p, apply(ANY, p)))));
        }
    }

    /** Its sets have exact sizes, and all that holds of two of them is known. A false axiom contradicts that. */
    private void describeOneReceiver() {
        Term p = apply(RECEIVER);
        Var q = process();
        sets.add(Vocabulary::heard);
        knowIfTrue(and(eq(n(), integer(n)), eq(apply(F), integer(f))));
        knowIfTrue(eq(count(q, lies(q)), integer(Math.max(0, Math.min(f, n)))));
        List<Term> literals = new ArrayList<>(List.of(Literal.FALSE));
        for (BinaryOperator<Term> set : sets) {
            Term size = size(set, p);
            knowIfTrue(eq(size, integer(((Value.Int) Evaluator.evaluate(size, round)).value())));
            literals.addAll(List.of(set.apply(p, q), not(set.apply(p, q))));
        }
        for (Term others : List.of(lies(q), not(lies(q)))) {
            for (int i = 0; i < literals.size(); i++) {
                for (int j = 0; j < i; j++) {
                    knowIfTrue(forAll(q, or(others, literals.get(i), literals.get(j))));
                }
            }
        }
    }

    private void describeAllReceivers() {
        Var p = process();
        Var q = process();
        for (BinaryOperator<Term> set : sets) {
            knowTight(bound(List.of(set), List.of(1)));
            knowTight(bound(List.of(set), List.of(-1)));
        }
        for (int i = 0; i < 4; i++) {
            Term one = someSet().apply(p, q);
            Term other = someSet().apply(p, q);
            Term clause = or(chance(2) ? one : not(one), chance(2) ? other : not(other));
            knowIfTrue(forAll(
                    List.of(p, q), or(clause, chance(2) ? Literal.FALSE : chance(2) ? lies(q) : not(lies(q)))));
        }
    }

    private BinaryOperator<Term> someSet() {
        return sets.get(random.nextInt(sets.size()));
    }

    private LongFunction<Term> bound() {
        int terms = 1 + random.nextInt(3);
        return bound(
                IntStream.range(0, terms)
                        .mapToObj(i -> chance(6) ? set() : someSet())
                        .toList(),
                IntStream.range(0, terms)
                        .mapToObj(i -> (chance(2) ? 1 : -1) * (chance(6) ? 2 : 1))
                        .toList());
    }

    /** That a weighted sum of sizes, for one or two receivers, is at most the argument. */
    private LongFunction<Term> bound(List<BinaryOperator<Term>> counted, List<Integer> weights) {
        Var p = process();
        Var r = process();
        Term sum = add(mul(random.nextInt(-1, 2), n()), mul(random.nextInt(-1, 2), apply(F)));
        for (int i = 0; i < counted.size(); i++) {
            sum = add(sum, mul(weights.get(i), size(counted.get(i), i > 0 && chance(3) ? r : p)));
        }
        Term number = chance(10) ? Terms.div(sum, integer(2 + random.nextInt(2))) : sum;
        Term excused = chance(2)
                ? Literal.FALSE
                : List.of(lies(p), apply(FLAG, p), someWanted(p), not(someWanted(p)), eq(apply(X, p), apply(X, r)))
                        .get(random.nextInt(5));
        boolean isOfSome = chance(6);
        return k -> {
            Term body = forAll(r, or(excused, le(number, integer(k))));
            return isOfSome ? exists(p, body) : forAll(p, body);
        };
    }

    /** The least argument for which the bound is true in the round; empty if it is true of all. */
    private Optional<Long> least(LongFunction<Term> bound) {
        long wrong = -10L * n - 10;
        long right = -wrong;
        if (Evaluator.holds(bound.apply(wrong), round)) {
            return Optional.empty();
        }
        while (right - wrong > 1) {
            long middle = (wrong + right) / 2;
            if (Evaluator.holds(bound.apply(middle), round)) {
                right = middle;
            } else {
                wrong = middle;
            }
        }
        return Optional.of(right);
    }
}
