package dev.earshot.verifier.inference.clauses;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The literals about two processes p and q of which {@link CandidateClause}s are made, and their values in a state. */
public final class ClauseGrammar {
    public static final Var P = Var.fresh("p", Sort.PID);
    public static final Var Q = Var.fresh("q", Sort.PID);

    /** Bounds the memory of the examples. */
    private static final int MOST_LITERALS = 3_000;

    /**
     * A test that is true, or false, where a part that it reads is absent.
     *
     * @param symbols of the test without its guard
     * @param cost how unwelcome it is in an invariant
     */
    public record Guarded(
            Term term, Set<Function> symbols, double cost, Atom atom, boolean isNegated, boolean ifAbsent) {}

    /** A comparison of two features, which are given by their numbers like their guards. */
    public record Atom(boolean isOrder, int left, int right, int leftGuard, int rightGuard) {}

    /** The literals that a number of q is greater than one of p, and that they are equal. */
    record Order(int greater, int equal) {}

    private record Quantity(Term term, boolean isCarried) {}

    public final List<Guarded> literals = new ArrayList<>();
    final List<Order> orders = new ArrayList<>();
    public final List<Term> thresholds;

    public final PredicateMiner landmarks;
    private final StateAccessPaths parts;
    private final List<Function> parameters;
    private final Map<Term, Integer> numbers = new HashMap<>();
    /** By the key of a test, whether it is negated, and its value where a part is absent. */
    private final Map<List<Object>, Integer> byTest = new HashMap<>();
    /** The terms that are evaluated in a state; all else is computed from their values. */
    private final List<Term> features = new ArrayList<>();

    private final List<Quantity> quantities = new ArrayList<>();
    private final BitSet firstOfAtom = new BitSet();
    private final Map<List<Object>, int[]> leastCounts = new HashMap<>();

    public ClauseGrammar(RoundSystem system, StateAccessPaths parts) {
        this.parts = parts;
        this.parameters = system.parameters();
        this.landmarks = new PredicateMiner(system, parts);
        this.thresholds = List.copyOf(landmarks.thresholds);
        for (Var process : List.of(P, Q)) {
            if (system.speaksOf(Vocabulary.ALIVE)) {
                flag(Terms.apply(Vocabulary.ALIVE, process));
            }
            parts.all().stream()
                    .filter(part -> part.arguments().size() == 1 && !landmarks.constants.containsKey(part.function()))
                    .forEach(part ->
                            read(Terms.apply(part.function(), process), landmarks.carried.contains(part.function())));
            quantities.add(new Quantity(process, false));
        }
        collections(landmarks.carried);
        landmarks.quantities.forEach(term -> quantities.add(new Quantity(term, false)));
        landmarks.carried.sentinels().forEach(term -> quantities.add(new Quantity(term, true)));
        for (int i = 0; i < quantities.size(); i++) {
            Quantity one = quantities.get(i);
            for (Quantity other : quantities.subList(i + 1, quantities.size())) {
                if (one.term().sort().equals(other.term().sort()) && one.isCarried() == other.isCarried()) {
                    compare(
                            one,
                            other.term(),
                            one.isCarried()
                                    ? landmarks.carried.isOrdered()
                                    : landmarks.ordered.contains(one.term().sort()));
                }
            }
        }
        Set<Optional<String>> seen = new HashSet<>();
        landmarks.tests.stream()
                .filter(test -> seen.add(JavaClaimPrinter.of(test, parts, List.of(P, Q))))
                .forEach(this::flag);
    }

    private void read(Term part, boolean isCarried) {
        if (part.sort() == Sort.BOOL) {
            flag(part);
        } else if (part.sort() instanceof Sort.Enumeration sort) {
            sort.constants().forEach(name -> atom(false, part, Terms.constant(sort, name), 1));
        }
        if (part.sort() != Sort.BOOL || isCarried) {
            quantities.add(new Quantity(part, isCarried && part.sort() == Sort.INT));
        }
    }

    private void collections(InputCarryingFields carried) {
        List<Term> keys = quantities.stream().map(Quantity::term).toList();
        Map<Sort, Var> elements = new HashMap<>();
        List<Apply> members = new ArrayList<>();
        for (Var process : List.of(P, Q)) {
            for (StateAccessPaths.Part part : parts.all()) {
                if (part.arguments().size() == 2) {
                    Sort sort = part.arguments().get(1).sort();
                    keys.stream()
                            .filter(key ->
                                    key.sort().equals(sort) && (part.isSet() || sort != Sort.PID || key instanceof Var))
                            .forEach(key -> read(
                                    Terms.apply(part.function(), process, key), carried.contains(part.function())));
                    if (part.isSet()) {
                        members.add((Apply) Terms.apply(
                                part.function(), process, elements.computeIfAbsent(sort, it -> Var.fresh("e", it))));
                    }
                }
            }
        }
        for (Apply one : members) {
            members.stream()
                    .filter(other -> other.argument(1).equals(one.argument(1)))
                    .forEach(other -> flag(Terms.forAll((Var) one.argument(1), Terms.implies(one, other))));
        }
    }

    private void compare(Quantity quantity, Term other, boolean isOrdered) {
        Term one = quantity.term();
        boolean isValue = quantity.isCarried() || one.sort() != Sort.INT;
        // what singles out a phase or a number is seldom the reason why an algorithm is correct
        double cost = other instanceof Literal || one.free().isEmpty() ? 1.2 : 1;
        int greater = -1;
        if (isOrdered && PredicateMiner.isSmall(other)) {
            greater = atom(true, one, other, isValue ? cost + 0.3 : cost);
            atom(true, other, one, isValue ? cost + 0.3 : cost);
        }
        int equal = atom(false, one, other, cost);
        if (!isValue
                && greater >= 0
                && equal >= 0
                && one.free().contains(P)
                && other.free().contains(Q)) {
            orders.add(new Order(greater, equal));
        }
    }

    private void flag(Term test) {
        atom(
                false,
                test,
                Literal.TRUE,
                Rewriting.functions(test).contains(Function.NUMBER)
                        ? 1.6
                        : test.free().isEmpty() ? 1.2 : 1);
    }

    /** Adds the literals of a comparison, and returns the number of the plain one, or -1 if there is none. */
    private int atom(boolean isOrder, Term left, Term right, double cost) {
        Term test;
        try {
            test = isOrder ? Terms.lt(left, right) : Terms.eq(left, right);
        } catch (ArithmeticException e) {
            // a sentinel at the end of the range of long
            return -1;
        }
        if (test instanceof Literal
                || literals.size() > MOST_LITERALS
                || JavaClaimPrinter.of(test, parts, List.of(P, Q)).isEmpty()) {
            return -1;
        }
        Term guard = Terms.and(parts.guard(left), parts.guard(right));
        Term plain = Terms.and(guard, test);
        if (!numbers.containsKey(plain)) {
            Atom atom = new Atom(
                    isOrder, feature(left), feature(right), feature(parts.guard(left)), feature(parts.guard(right)));
            Term absent = Terms.or(
                    guard.operands(Operator.AND).stream().map(Terms::not).toList());
            firstOfAtom.set(literals.size());
            for (boolean ifAbsent : List.of(true, false)) {
                for (boolean isNegated : List.of(false, true)) {
                    Term signed = isNegated ? Terms.not(test) : test;
                    Term term = ifAbsent ? Terms.or(absent, signed) : Terms.and(guard, signed);
                    if (numbers.putIfAbsent(term, literals.size()) == null) {
                        literals.add(new Guarded(
                                term,
                                Rewriting.functions(test),
                                ifAbsent ? cost : cost + 0.1,
                                atom,
                                isNegated,
                                ifAbsent));
                    }
                    byTest.putIfAbsent(
                            List.of(CandidateClause.key(test, P), isNegated, ifAbsent), numbers.getOrDefault(term, -1));
                }
            }
        }
        return numbers.getOrDefault(plain, -1);
    }

    /** The number of the literal for a test; -1 if there is none. */
    public int literal(Term test, boolean isNegated, boolean ifAbsent) {
        int same = numbers.getOrDefault(isNegated ? Terms.not(test) : test, -1);
        return byTest.getOrDefault(List.of(CandidateClause.key(test, P), isNegated, ifAbsent), same);
    }

    /** Whether the one threshold takes at least as many processes as the other, in each group that was seen. */
    boolean isAsHigh(int one, int other) {
        return one == other || leastCounts.values().stream().allMatch(least -> least[one] >= least[other]);
    }

    /** How many thresholds are reached without some process, in a group with these parameters. */
    public long properQuorums(int n, Map<String, Integer> values) {
        Structure.Builder group = Structure.of(n);
        parameters.forEach(it -> group.set(it, new Value.Int(values.getOrDefault(Vocabulary.fieldOf(it), 0))));
        return IntStream.of(leastCounts(group.build()))
                .filter(least -> least < n)
                .count();
    }

    private int feature(Term term) {
        if (!features.contains(term)) {
            features.add(term);
        }
        return features.indexOf(term);
    }

    /** The literals that speak of no other state than this. */
    public BitSet over(Set<Function> symbols) {
        BitSet slice = new BitSet();
        for (int i = 0; i < literals.size(); i++) {
            slice.set(
                    i,
                    literals.get(i).symbols().stream()
                            .allMatch(it -> symbols.contains(it)
                                    || it.role() == Role.PARAMETER
                                    || it.equals(Vocabulary.ALIVE)));
        }
        return slice;
    }

    public BitSet all() {
        BitSet all = new BitSet();
        all.set(0, literals.size());
        return all;
    }

    /** The literals that test or equate fields. Which of them hold everywhere is the rough shape of a state. */
    public int[] outline() {
        return IntStream.range(0, literals.size())
                .filter(i -> {
                    Guarded literal = literals.get(i);
                    return literal.ifAbsent()
                            && !literal.atom().isOrder()
                            && (!literal.isNegated() || literal.term().free().size() == 1)
                            && (literal.term().free().size() == 2
                                    || literal.symbols().size() == 1)
                            && literal.symbols().stream().allMatch(it -> it.role() == Role.STATE)
                            && (literal.cost() == 1);
                })
                .toArray();
    }

    /** The state from each of its processes. */
    public List<LiteralValuation> views(Structure state) {
        return views(state, UnaryOperator.identity());
    }

    /** @param shift moves a term to the moment that is meant */
    public List<LiteralValuation> views(Structure state, UnaryOperator<Term> shift) {
        int n = state.n();
        long[][] values = new long[features.size()][];
        Arrays.setAll(values, i -> values(shift.apply(features.get(i)), state));
        int[] least = leastCounts(state);
        List<LiteralValuation> views = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            byte[] masks = new byte[literals.size()];
            int holds = 0;
            int present = 0;
            for (int i = 0; i < masks.length; i++) {
                Guarded literal = literals.get(i);
                Atom atom = literal.atom();
                if (firstOfAtom.get(i)) {
                    holds = 0;
                    present = 0;
                    for (int q = 0, at = p * n; q < n; q++, at++) {
                        long left = values[atom.left()][at];
                        long right = values[atom.right()][at];
                        holds |= (atom.isOrder() ? left < right : left == right) ? 1 << q : 0;
                        present |= (int) (values[atom.leftGuard()][at] & values[atom.rightGuard()][at]) << q;
                    }
                }
                int signed = literal.isNegated() ? ~holds : holds;
                masks[i] = (byte) ((literal.ifAbsent() ? signed | ~present : signed & present) & ((1 << n) - 1));
            }
            views.add(new LiteralValuation(masks, n, least));
        }
        return views;
    }

    private static long[] values(Term feature, Structure state) {
        int n = state.n();
        List<Value> processes = state.domain(Sort.PID);
        boolean ofP = feature.free().contains(P);
        boolean ofQ = feature.free().contains(Q);
        long[] values = new long[n * n];
        for (int p = 0; p < n; p++) {
            for (int q = 0; q < n; q++) {
                values[p * n + q] = !ofP && p > 0
                        ? values[q]
                        : !ofQ && q > 0
                                ? values[p * n]
                                : number(Evaluator.evaluate(
                                        feature, state, Map.of(P, processes.get(p), Q, processes.get(q))));
            }
        }
        return values;
    }

    private static long number(Value value) {
        if (value instanceof Value.Truth truth) {
            return truth.value() ? 1 : 0;
        }
        if (value instanceof Value.Int integer) {
            return integer.value();
        }
        if (value instanceof Value.Process process) {
            return process.index();
        }
        return value instanceof Value.Constant constant ? constant.index() : ((Value.Element) value).rank();
    }

    private int[] leastCounts(Structure state) {
        List<Object> group = new ArrayList<>(List.of(state.n()));
        parameters.forEach(parameter -> group.add(state.valueOf(parameter, List.of())));
        return leastCounts.computeIfAbsent(
                group,
                any -> thresholds.stream()
                        .mapToInt(threshold -> IntStream.rangeClosed(0, state.n())
                                .filter(count ->
                                        Evaluator.holds(PredicateMiner.reached(threshold, Terms.integer(count)), state))
                                .findFirst()
                                .orElse(state.n() + 1))
                        .toArray());
    }
}
