package dev.earshot.verifier.logic.formula;

import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Random terms over few variables, so that binders are nested in binders of the same variable, stand beside them, and
 * beside free occurrences; with each, what it means by the rules of scope, told without {@link Term}.
 */
public final class Shadowed {
    /** What a term is worth, given the values of the variables around. */
    public interface Meaning {
        /** The value; by definition, nothing is remembered. */
        Value in(Structure structure, Map<Var, Value> variables);
    }

    /**
     * A term with its meaning.
     *
     * @param term as the factories made it
     */
    public record Formula(Term term, Meaning meaning) {}

    /** The values of the ordered sort. */
    public static final Sort.Values V = new Sort.Values("V");
    /** Three constants. */
    public static final Sort.Enumeration KIND = new Sort.Enumeration("Kind", List.of("A", "B", "C"));

    /** A truth value of a process. */
    public static final Function DECIDED = state("decided", Sort.BOOL);
    /** Another one, that may be known where the first one holds. */
    public static final Function FLAG = state("flag", Sort.BOOL);
    /** A value of a process. */
    public static final Function X = state("x", V);
    /** An integer of a process. */
    public static final Function TS = state("ts", Sort.INT);
    /** A process of a process. */
    public static final Function LEADER = state("leader", Sort.PID);
    /** A constant of a process. */
    public static final Function KINDS = state("kind", KIND);
    /** Who hears of whom. */
    public static final Function HO = Function.of("ho", List.of(Sort.PID, Sort.PID), Sort.BOOL, Role.HEARD);

    private static final List<Function> FUNCTIONS = List.of(DECIDED, FLAG, X, TS, LEADER, KINDS, HO);

    /** The variables: two of processes, of one name, and one of each other sort. */
    public static final List<Var> VARIABLES = List.of(
            Var.fresh("p", Sort.PID),
            Var.fresh("p", Sort.PID),
            Var.fresh("v", V),
            Var.fresh("b", Sort.BOOL),
            Var.fresh("k", KIND));

    private final SplittableRandom random;
    private final boolean quantifiedCounts;

    /** Terms in whose counts there are quantifiers, or not. */
    public Shadowed(SplittableRandom random, boolean quantifiedCounts) {
        this.random = random;
        this.quantifiedCounts = quantifiedCounts;
    }

    private static Function state(String name, Sort result) {
        return Function.of(name, List.of(Sort.PID), result, Role.STATE);
    }

    private static Var of(Sort sort, SplittableRandom random) {
        List<Var> fitting =
                VARIABLES.stream().filter(it -> it.sort().equals(sort)).toList();
        return fitting.get(random.nextInt(fitting.size()));
    }

    /** A random term of the sort, of which every variable may be free. */
    public Formula term(Sort sort, int depth) {
        return term(sort, depth, true);
    }

    private Formula term(Sort sort, int depth, boolean quantifiers) {
        if (sort == Sort.BOOL) {
            return truth(depth, quantifiers);
        }
        if (depth > 0 && random.nextInt(4) == 0) {
            return choice(sort, depth, quantifiers);
        }
        if (sort == Sort.INT) {
            return integer(depth, quantifiers);
        }
        boolean variable = depth == 0 || random.nextInt(2) == 0;
        if (variable) {
            return variable(of(sort, random));
        }
        Function function = sort == Sort.PID ? LEADER : sort == V ? X : KINDS;
        return call(function, List.of(term(Sort.PID, depth - 1, quantifiers)));
    }

    private static Formula variable(Var variable) {
        return new Formula(variable, (structure, variables) -> variables.get(variable));
    }

    private static Formula call(Function function, List<Formula> arguments) {
        return new Formula(
                Terms.apply(function, arguments.stream().map(Formula::term).toList()),
                (structure, variables) -> structure
                        .valueOf(
                                function,
                                arguments.stream()
                                        .map(it -> it.meaning().in(structure, variables))
                                        .toList())
                        .orElseThrow());
    }

    private Formula choice(Sort sort, int depth, boolean quantifiers) {
        Formula condition = truth(depth - 1, quantifiers);
        Formula then = term(sort, depth - 1, quantifiers);
        Formula otherwise = term(sort, depth - 1, quantifiers);
        return new Formula(
                Terms.ite(condition.term(), then.term(), otherwise.term()),
                (structure, variables) -> (isTrue(condition, structure, variables) ? then : otherwise)
                        .meaning()
                        .in(structure, variables));
    }

    private Formula integer(int depth, boolean quantifiers) {
        if (depth > 0 && random.nextInt(2) == 0) {
            Var variable = of(Sort.PID, random);
            Formula body = truth(depth - 1, quantifiers && quantifiedCounts);
            return new Formula(Terms.count(variable, body.term()), (structure, variables) -> {
                long count = structure.domain(Sort.PID).stream()
                        .filter(value -> isTrue(body, structure, with(variables, variable, value)))
                        .count();
                return new Value.Int(count);
            });
        }
        return switch (depth > 0 ? random.nextInt(4) : 0) {
            case 1 -> call(TS, List.of(term(Sort.PID, depth - 1, quantifiers)));
            case 2 -> {
                Formula a = term(Sort.INT, depth - 1, quantifiers);
                Formula b = term(Sort.INT, depth - 1, quantifiers);
                yield new Formula(
                        Terms.sub(a.term(), b.term()),
                        (structure, variables) ->
                                new Value.Int(number(a, structure, variables) - number(b, structure, variables)));
            }
            case 3 -> {
                Formula a = term(Sort.INT, depth - 1, quantifiers);
                yield new Formula(
                        Terms.div(a.term(), Terms.integer(2)),
                        (structure, variables) -> new Value.Int(number(a, structure, variables) / 2));
            }
            default -> {
                int value = random.nextInt(3);
                yield new Formula(Terms.integer(value), (structure, variables) -> new Value.Int(value));
            }
        };
    }

    private Formula truth(int depth, boolean quantifiers) {
        if (depth == 0) {
            return random.nextInt(4) == 0
                    ? variable(of(Sort.BOOL, random))
                    : call(random.nextBoolean() ? DECIDED : FLAG, List.of(variable(of(Sort.PID, random))));
        }
        return switch (random.nextInt(quantifiers ? 14 : 9)) {
            case 0 -> call(HO, List.of(term(Sort.PID, depth - 1, quantifiers), term(Sort.PID, depth - 1, quantifiers)));
            case 1 -> {
                Formula a = truth(depth - 1, quantifiers);
                yield new Formula(
                        Terms.not(a.term()),
                        (structure, variables) -> new Value.Truth(!isTrue(a, structure, variables)));
            }
            case 2, 3 -> joined(depth, quantifiers, true);
            case 4, 5 -> joined(depth, quantifiers, false);
            case 6 -> comparison(depth, quantifiers);
            case 7 -> choice(Sort.BOOL, depth, quantifiers);
            case 8 -> truth(0, quantifiers);
            default -> quantified(depth);
        };
    }

    private Formula joined(int depth, boolean quantifiers, boolean and) {
        List<Formula> parts = new ArrayList<>();
        for (int i = 0; i < 2 + random.nextInt(2); i++) {
            parts.add(truth(depth - 1, quantifiers));
        }
        List<Term> terms = parts.stream().map(Formula::term).toList();
        return new Formula(
                and ? Terms.and(terms) : Terms.or(terms),
                (structure, variables) -> new Value.Truth(
                        and
                                ? parts.stream().allMatch(part -> isTrue(part, structure, variables))
                                : parts.stream().anyMatch(part -> isTrue(part, structure, variables))));
    }

    private Formula comparison(int depth, boolean quantifiers) {
        Sort sort = List.of(Sort.INT, Sort.PID, V, Sort.BOOL, KIND).get(random.nextInt(5));
        Formula a = term(sort, depth - 1, quantifiers);
        Formula b = term(sort, depth - 1, quantifiers);
        boolean less = sort == Sort.INT && random.nextBoolean();
        return new Formula(
                less ? Terms.lt(a.term(), b.term()) : Terms.eq(a.term(), b.term()), (structure, variables) -> {
                    return new Value.Truth(
                            less
                                    ? number(a, structure, variables) < number(b, structure, variables)
                                    : a.meaning()
                                            .in(structure, variables)
                                            .equals(b.meaning().in(structure, variables)));
                });
    }

    private Formula quantified(int depth) {
        Set<Var> bound = new HashSet<>();
        for (int i = 0; i < 1 + random.nextInt(2); i++) {
            bound.add(VARIABLES.get(random.nextInt(VARIABLES.size())));
        }
        List<Var> variables = VARIABLES.stream().filter(bound::contains).toList();
        boolean all = random.nextBoolean();
        Formula body = truth(depth - 1, true);
        return new Formula(
                all ? Terms.forAll(variables, body.term()) : Terms.exists(variables, body.term()),
                (structure, values) -> new Value.Truth(search(body, variables, all, structure, values)));
    }

    private static boolean search(
            Formula body, List<Var> variables, boolean all, Structure structure, Map<Var, Value> values) {
        if (variables.isEmpty()) {
            return isTrue(body, structure, values);
        }
        List<Var> rest = variables.subList(1, variables.size());
        for (Value value : structure.domain(variables.get(0).sort())) {
            if (search(body, rest, all, structure, with(values, variables.get(0), value)) != all) {
                return !all;
            }
        }
        return all;
    }

    private static Map<Var, Value> with(Map<Var, Value> variables, Var variable, Value value) {
        Map<Var, Value> more = new HashMap<>(variables);
        more.put(variable, value);
        return more;
    }

    private static boolean isTrue(Formula formula, Structure structure, Map<Var, Value> variables) {
        return ((Value.Truth) formula.meaning().in(structure, variables)).value();
    }

    private static long number(Formula formula, Structure structure, Map<Var, Value> variables) {
        return ((Value.Int) formula.meaning().in(structure, variables)).value();
    }

    /** A random structure of up to three processes, in which the flag is set where a process has decided. */
    public static Structure structure(SplittableRandom random) {
        return structure(1 + random.nextInt(3), 1 + random.nextInt(2), random);
    }

    /** A random structure of so many processes and values. */
    public static Structure structure(int n, int values, SplittableRandom random) {
        Structure.Builder builder = Structure.of(n).values(V, values).integers(-1, 2);
        Structure domains = builder.build();
        for (Function function : FUNCTIONS) {
            fill(builder, function, List.of(), domains, random);
        }
        Structure structure = builder.build();
        for (Value process : structure.domain(Sort.PID)) {
            Optional<Value> decided = structure.valueOf(DECIDED, List.of(process));
            if (decided.equals(Optional.of(new Value.Truth(true)))) {
                builder.set(FLAG, List.of(process), new Value.Truth(true));
            }
        }
        return builder.build();
    }

    private static void fill(
            Structure.Builder builder,
            Function function,
            List<Value> arguments,
            Structure domains,
            SplittableRandom random) {
        if (arguments.size() == function.parameters().size()) {
            builder.set(function, arguments, any(function.result(), domains, random));
            return;
        }
        for (Value value : domains.domain(function.parameters().get(arguments.size()))) {
            List<Value> longer = new ArrayList<>(arguments);
            longer.add(value);
            fill(builder, function, longer, domains, random);
        }
    }

    /** A random value of the sort. */
    public static Value any(Sort sort, Structure domains, SplittableRandom random) {
        List<Value> values = domains.domain(sort);
        return values.get(random.nextInt(values.size()));
    }

    /** Random values of all variables. */
    public static Map<Var, Value> values(Structure structure, SplittableRandom random) {
        Map<Var, Value> values = new LinkedHashMap<>();
        VARIABLES.forEach(variable -> values.put(variable, any(variable.sort(), structure, random)));
        return values;
    }
}
