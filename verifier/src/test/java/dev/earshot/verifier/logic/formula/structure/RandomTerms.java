package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Shadowed;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Random terms with every operator, binder and kind of function. They have few variables and often repeat a subterm, so
 * one subterm occurs inside and beside several binders of its variables.
 */
final class RandomTerms {
    static final List<Sort> SORTS = List.of(Sort.BOOL, Sort.INT, Sort.PID, Shadowed.V, Shadowed.KIND);

    static final List<Var> VARIABLES = List.of(
            Var.fresh("p", Sort.PID),
            Var.fresh("p", Sort.PID),
            Var.fresh("i", Sort.INT),
            Var.fresh("b", Sort.BOOL),
            Var.fresh("v", Shadowed.V),
            Var.fresh("k", Shadowed.KIND));

    private static final List<List<Sort>> PARAMETERS = List.of(
            List.of(),
            List.of(Sort.PID),
            List.of(Sort.PID, Sort.PID),
            List.of(Sort.PID, Sort.INT),
            List.of(Shadowed.V),
            List.of(Sort.PID, Sort.BOOL, Sort.BOOL, Shadowed.KIND));

    /** One for each list of parameters and each result. */
    static final List<Function> FUNCTIONS = SORTS.stream()
            .flatMap(result -> PARAMETERS.stream()
                    .map(parameters ->
                            Function.of("f" + PARAMETERS.indexOf(parameters) + result, parameters, result, Role.STATE)))
            .toList();

    private final SplittableRandom random;
    private final Map<Sort, List<Term>> earlier = new HashMap<>();

    RandomTerms(SplittableRandom random) {
        this.random = random;
    }

    Term of(Sort sort, int depth) {
        if (depth == 0) {
            return leaf(sort);
        }
        List<Term> known = earlier.computeIfAbsent(sort, any -> new ArrayList<>());
        if (!known.isEmpty() && random.nextInt(3) == 0) {
            return known.get(known.size() - 1 - random.nextInt(Math.min(3, known.size())));
        }
        Term term = compound(sort, depth - 1);
        known.add(term);
        return term;
    }

    private Term leaf(Sort sort) {
        if (sort == Sort.INT && random.nextBoolean()) {
            return random.nextBoolean() ? Terms.n() : Terms.integer(random.nextInt(-2, 4));
        }
        if (sort.equals(Shadowed.KIND) && random.nextBoolean()) {
            return Terms.constant(Shadowed.KIND, pick(Shadowed.KIND.constants()));
        }
        return sort == Sort.BOOL && random.nextBoolean() ? call(sort, 0) : variable(sort);
    }

    private Term compound(Sort sort, int depth) {
        int choice = random.nextInt(10);
        if (choice == 0) {
            return Terms.ite(of(Sort.BOOL, depth), of(sort, depth), of(sort, depth));
        }
        if (choice > 1 && sort == Sort.BOOL) {
            return formula(depth);
        }
        if (choice > 2 && sort == Sort.INT) {
            return number(depth);
        }
        return choice > 7 && sort == Sort.PID ? Terms.apply(Function.IN_TURN, of(Sort.INT, depth)) : call(sort, depth);
    }

    private Term formula(int depth) {
        Sort compared = pick(SORTS);
        Sort ordered = compared == Sort.PID ? Sort.INT : compared;
        return switch (random.nextInt(10)) {
            case 0 -> Terms.not(of(Sort.BOOL, depth));
            case 1 -> Terms.and(of(Sort.BOOL, depth), of(Sort.BOOL, depth), of(Sort.BOOL, depth));
            case 2 -> Terms.or(of(Sort.BOOL, depth), of(Sort.BOOL, depth), of(Sort.BOOL, depth));
            case 3, 4 -> Terms.eq(of(compared, depth), of(compared, depth));
            case 5 -> Terms.lt(of(ordered, depth), of(ordered, depth));
            case 6 -> Terms.le(of(ordered, depth), of(ordered, depth));
            case 7, 8 -> Terms.forAll(List.of(pick(VARIABLES), pick(VARIABLES)), of(Sort.BOOL, depth));
            default -> Terms.exists(List.of(pick(VARIABLES), pick(VARIABLES)), of(Sort.BOOL, depth));
        };
    }

    private Term number(int depth) {
        return switch (random.nextInt(7)) {
            case 0, 1 -> Terms.add(of(Sort.INT, depth), of(Sort.INT, depth));
            case 2 -> Terms.mul(random.nextInt(-3, 4), of(Sort.INT, depth));
            case 3 -> Terms.div(of(Sort.INT, depth), Terms.integer(random.nextInt(2, 4)));
            case 4 -> Terms.apply(Function.POSITION, of(Sort.PID, depth));
            default -> Terms.count(variable(Sort.PID), of(Sort.BOOL, depth));
        };
    }

    private Term call(Sort result, int depth) {
        Function function =
                pick(FUNCTIONS.stream().filter(it -> it.result().equals(result)).toList());
        return Terms.apply(
                function,
                function.parameters().stream().map(sort -> of(sort, depth)).toList());
    }

    private Var variable(Sort sort) {
        return pick(VARIABLES.stream().filter(it -> it.sort().equals(sort)).toList());
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
