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
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The literals of which {@link CandidateClause}s are made, and their values in a state. They speak of two processes p
 * and q, and perhaps of one key.
 */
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
     * @param space the number of the {@link KeySpace} that it speaks of
     * @param isAnchor whether it makes a clause one about those keys
     */
    public record Guarded(
            Term term,
            Set<Function> symbols,
            double cost,
            Atom atom,
            boolean isNegated,
            boolean ifAbsent,
            int space,
            boolean isAnchor) {}

    /** A comparison of two features, which are given by their numbers like their guards. */
    public record Atom(boolean isOrder, int left, int right, int leftGuard, int rightGuard) {}

    /** The literals that a number of q is greater than one of p, and that they are equal. */
    record Order(int greater, int equal) {}

    /** @param keys by which it is reached in a collection */
    private record Quantity(Term term, boolean isCarried, List<Term> keys) {
        Quantity(Term term, boolean isCarried) {
            this(term, isCarried, List.of());
        }
    }

    public final List<Guarded> literals = new ArrayList<>();
    final List<Order> orders = new ArrayList<>();
    public final List<Term> thresholds;

    public final PredicateMiner landmarks;
    final StateSlots slots;
    final List<KeySpace> spaces;
    /** The terms that are evaluated in a state; all else is computed from their values. */
    final List<Term> features = new ArrayList<>();

    final BitSet firstOfAtom = new BitSet();

    private final StateAccessPaths parts;
    private final ConstantTests constantTests;
    private final List<Function> parameters;
    private final List<Layout.Update> initial;
    private final Map<Term, Integer> numbers = new HashMap<>();
    /** By the key of a test, whether it is negated, and its value where a part is absent. */
    private final Map<List<Object>, Integer> byTest = new HashMap<>();

    private final List<Integer> spacesOfFeatures = new ArrayList<>();
    private final Set<Quantity> quantities = new LinkedHashSet<>();
    private final Map<List<Object>, int[]> leastCounts = new HashMap<>();

    public ClauseGrammar(RoundSystem system, StateAccessPaths parts) {
        this.parts = parts;
        this.parameters = system.parameters();
        this.initial = system.initial().updates();
        this.constantTests = new ConstantTests(system, parts);
        this.landmarks = new PredicateMiner(system, parts);
        this.thresholds = List.copyOf(landmarks.thresholds);
        this.slots = new StateSlots(parts, landmarks);
        this.spaces = slots.spaces();
        for (Var process : List.of(P, Q)) {
            if (system.speaksOf(Vocabulary.ALIVE)) {
                flag(Terms.apply(Vocabulary.ALIVE, process));
            }
            slots.fields(process).forEach(this::read);
            quantities.add(new Quantity(process, false));
        }
        collections();
        landmarks.quantities.forEach(term -> quantities.add(new Quantity(term, false)));
        landmarks.carried.sentinels().forEach(term -> quantities.add(new Quantity(term, true)));
        // if there are too many, the comparisons of entries at fields and last indices are left out
        comparisons(List.copyOf(quantities), true);
        Set<Optional<String>> seen = new HashSet<>();
        landmarks.tests.stream()
                .filter(test -> seen.add(JavaClaimPrinter.of(test, parts, List.of(P, Q))))
                .forEach(this::flag);
        for (Var process : List.of(P, Q)) {
            allSlots(process)
                    .forEach(slot -> start(slot).ifPresent(start -> atom(true, start, slot.term(), Literal.TRUE, 1.2)));
        }
        records();
        comparisons(List.copyOf(quantities), false);
    }

    private Stream<Slot> allSlots(Var process) {
        return Stream.concat(slots.fields(process).stream(), slots.entries(process).stream());
    }

    /** The constant with which a number starts, unless it starts absent. */
    Optional<Term> start(Slot number) {
        if (number.isKey() || number.isValue() || number.part().isLength()) {
            return Optional.empty();
        }
        boolean startsAbsent = Rewriting.functions(number.part().guard()).stream()
                .anyMatch(guard -> initialConstant(guard)
                        .filter(it -> it.equals(Literal.FALSE) || it.equals(Terms.integer(0)))
                        .isPresent());
        return initialConstant(number.function())
                .filter(it -> !startsAbsent && it.sort() == Sort.INT && PredicateMiner.isSmall(it));
    }

    private Optional<Term> initialConstant(Function function) {
        return initial.stream()
                .filter(it -> it.function().equals(function) && it.value() instanceof Literal)
                .map(Layout.Update::value)
                .findFirst();
    }

    private void comparisons(List<Quantity> all, boolean arePlain) {
        List<Boolean> isPlain = all.stream().map(this::isPlain).toList();
        for (int i = 0; i < all.size(); i++) {
            Quantity one = all.get(i);
            for (int j = i + 1; j < all.size(); j++) {
                Quantity other = all.get(j);
                if (one.term().sort().equals(other.term().sort())
                        && one.isCarried() == other.isCarried()
                        && (isPlain.get(i) && isPlain.get(j)) == arePlain
                        && areRelated(one, other)) {
                    compare(
                            one,
                            other.term(),
                            one.isCarried()
                                    ? landmarks.carried.isOrdered()
                                    : landmarks.ordered.contains(one.term().sort()));
                }
            }
        }
    }

    /** Whether no key of it is read from the state. */
    private boolean isPlain(Quantity quantity) {
        return parts.of(quantity.term()).isEmpty()
                || ((Apply) quantity.term()).arguments().stream().noneMatch(ClauseGrammar::readsState);
    }

    static boolean readsState(Term term) {
        return Rewriting.functions(term).stream().anyMatch(it -> it.role() == Role.STATE || it.role() == Role.INITIAL);
    }

    /** Entries are compared with fields, and with those entries that an algorithm is likely to relate to them. */
    private boolean areRelated(Quantity one, Quantity other) {
        int common = Math.min(one.keys().size(), other.keys().size());
        if (one.keys().subList(0, common).equals(other.keys().subList(0, common))) {
            return true;
        }
        List<Term> keys =
                Stream.concat(one.keys().stream(), other.keys().stream()).toList();
        if (keys.stream().anyMatch(key -> readsState(key) || spaceOf(key) != LiteralValuation.NO_KEY)) {
            return false;
        }
        Set<Function> read = new HashSet<>(Rewriting.functions(one.term()));
        read.addAll(Rewriting.functions(other.term()));
        return keys.stream().noneMatch(key -> key.free().isEmpty())
                || read.size() == 1
                || read.stream().anyMatch(it -> it.role() == Role.INITIAL);
    }

    private void read(Slot slot) {
        Term term = slot.term();
        if (term.sort() == Sort.BOOL) {
            flag(term);
        } else if (term.sort() instanceof Sort.Enumeration sort) {
            sort.constants().forEach(name -> atom(false, term, Terms.constant(sort, name), Literal.TRUE, 1));
        }
        if (term.sort() != Sort.BOOL || slot.isCarried()) {
            quantities.add(new Quantity(term, slot.isCarried() && term.sort() == Sort.INT, slot.keys()));
        }
    }

    private void collections() {
        for (KeySpace space : spaces) {
            for (Term anchor : space.anchors()) {
                List<Term> bounds = anchor.operands(Operator.AND);
                if (bounds.size() == 2) {
                    // that an index is below the length means nothing of a negative one
                    atom(false, bounds.get(1), Literal.TRUE, bounds.get(0), 1);
                }
            }
        }
        slots.entries(P).forEach(this::read);
        slots.entries(Q).forEach(this::read);
        for (KeySpace space : spaces) {
            if (space.isOfProcesses()
                    || space.anchors().stream().anyMatch(it -> parts.of(it).isEmpty())) {
                Var index = space.variables.get(0);
                quantities.add(new Quantity(index, false, List.of(index)));
            }
            for (Var process : List.of(P, Q)) {
                slots.owns(space, process).forEach(test -> atom(false, test, Literal.TRUE, Literal.TRUE, 1));
            }
        }
        subsets();
        slots.entries(P).stream().filter(Slot::isKey).forEach(this::otherKeys);
    }

    private void subsets() {
        Map<Sort, Var> elements = new HashMap<>();
        List<Apply> members = new ArrayList<>();
        for (Var process : List.of(P, Q)) {
            for (StateAccessPaths.Part part : parts.all()) {
                if (part.isSet() && part.function().parameters().size() == 2) {
                    Var element = elements.computeIfAbsent(
                            part.function().parameters().get(1), it -> Var.fresh("e", it));
                    members.add((Apply) Terms.apply(part.function(), process, element));
                }
            }
        }
        for (Apply one : members) {
            members.stream()
                    .filter(other -> other.argument(1).equals(one.argument(1)))
                    .forEach(other -> flag(Terms.forAll((Var) one.argument(1), Terms.implies(one, other))));
        }
    }

    /** A clause has one key, so a literal speaks of the other entries of q. */
    private void otherKeys(Slot key) {
        if (key.isValue()) {
            flag(StateSlots.otherKey(key));
        } else if (key.term().sort() == Sort.INT) {
            Term any = StateSlots.anyKey(key);
            List.of(any, Rewriting.substitute(any, Q, P), StateSlots.largerKey(key))
                    .forEach(this::flag);
            for (Slot value : slots.entries(P)) {
                if (value.isValue()
                        && value.keys().equals(key.keys())
                        && value.part().levels().equals(key.part().levels())) {
                    flag(StateSlots.overruled(key, value));
                    if (value.isKey()) {
                        flag(StateSlots.conflict(key, value));
                    }
                }
            }
        }
    }

    /** That p and q hold equal records. */
    private void records() {
        Map<List<Object>, List<Term>> equalities = new LinkedHashMap<>();
        Set<Function> guards = new HashSet<>();
        parts.all().forEach(part -> guards.addAll(Rewriting.functions(part.guard())));
        for (Slot slot : allSlots(P).toList()) {
            if (slot.part().tense() == Tense.NOW
                    && parts.of(slot.term()).isPresent()
                    && !guards.contains(slot.function())
                    && !slot.term().free().contains(Q)) {
                slot.part()
                        .record()
                        .ifPresent(path -> equalities
                                .computeIfAbsent(
                                        List.of(path, ((Apply) slot.term()).arguments()), any -> new ArrayList<>())
                                .add(Terms.eq(slot.term(), slot.ofQ())));
            }
        }
        equalities.values().stream()
                .filter(each -> each.size() > 1)
                .forEach(each -> atom(false, Terms.and(each), Literal.TRUE, Literal.TRUE, 1.7));
    }

    private void compare(Quantity quantity, Term other, boolean isOrdered) {
        Term one = quantity.term();
        boolean isValue = quantity.isCarried() || one.sort() != Sort.INT;
        // what singles out a phase or a number is seldom the reason why an algorithm is correct
        double cost = other instanceof Literal || one.free().isEmpty() ? 1.2 : 1;
        if (isAtNumberOfProcess(one) && isAtNumberOfProcess(other)) {
            // the same at every index is easier to prove
            cost += 0.6;
        }
        int greater = -1;
        if (isOrdered && PredicateMiner.isSmall(other)) {
            greater = atom(true, one, other, Literal.TRUE, isValue ? cost + 0.3 : cost);
            atom(true, other, one, Literal.TRUE, isValue ? cost + 0.3 : cost);
        }
        int equal = atom(false, one, other, Literal.TRUE, cost);
        if (!isValue
                && greater >= 0
                && equal >= 0
                && one.free().contains(P)
                && other.free().contains(Q)) {
            orders.add(new Order(greater, equal));
        }
    }

    private boolean isAtNumberOfProcess(Term term) {
        return !Collections.disjoint(Rewriting.functions(term), landmarks.numberings);
    }

    private void flag(Term test) {
        boolean isOdd = Rewriting.functions(test).contains(Function.NUMBER)
                && parts.of(test).isEmpty();
        atom(false, test, Literal.TRUE, Literal.TRUE, isOdd ? 1.6 : test.free().isEmpty() ? 1.2 : 1);
    }

    /**
     * Adds the literals of a comparison, and returns the number of the plain one, or -1 if there is none.
     *
     * @param condition guards it, besides that its parts exist
     */
    private int atom(boolean isOrder, Term left, Term right, Term condition, double cost) {
        Term test;
        try {
            test = isOrder ? Terms.lt(left, right) : Terms.eq(left, right);
        } catch (ArithmeticException e) {
            // a sentinel at the end of the range of long
            return -1;
        }
        Term leftGuard = Terms.and(parts.guard(left), condition);
        Term guard = Terms.and(leftGuard, parts.guard(right));
        Term plain = Terms.and(guard, test);
        if (plain instanceof Literal || test instanceof Literal) {
            return -1;
        }
        boolean isNew = !numbers.containsKey(plain);
        if (isNew && (literals.size() > MOST_LITERALS || !isPrintable(plain) || constantTests.isConstant(test))) {
            return -1;
        }
        Term absent =
                Terms.or(guard.operands(Operator.AND).stream().map(Terms::not).toList());
        int space = spaceOf(plain);
        Optional<Atom> atom = isNew
                ? Optional.of(new Atom(
                        isOrder, feature(left), feature(right), feature(leftGuard), feature(parts.guard(right))))
                : Optional.empty();
        firstOfAtom.set(literals.size());
        for (boolean ifAbsent : List.of(true, false)) {
            for (boolean isNegated : List.of(false, true)) {
                Term signed = isNegated ? Terms.not(test) : test;
                Term term = ifAbsent ? Terms.or(absent, signed) : Terms.and(guard, signed);
                if (atom.isPresent()
                        && !(term instanceof Literal)
                        && numbers.putIfAbsent(term, literals.size()) == null) {
                    literals.add(new Guarded(
                            term,
                            Rewriting.functions(test),
                            ifAbsent ? cost : cost + 0.1,
                            atom.get(),
                            isNegated,
                            ifAbsent,
                            space,
                            space != LiteralValuation.NO_KEY
                                    && spaces.get(space).isAnchoredBy(term)));
                }
                if (numbers.containsKey(term)) {
                    byTest.putIfAbsent(List.of(CandidateClause.key(signed, P), ifAbsent), numbers.get(term));
                }
            }
        }
        return numbers.getOrDefault(plain, -1);
    }

    private boolean isPrintable(Term test) {
        List<KeySpace> spoken =
                spaces.stream().filter(it -> it.isSpokenBy(test)).toList();
        if (spoken.size() > 1) {
            return false;
        }
        Term closed = spoken.isEmpty()
                ? test
                : Terms.forAll(
                        spoken.get(0).variables,
                        Terms.or(
                                Terms.or(spoken.get(0).anchors().get(0).operands(Operator.AND).stream()
                                        .map(Terms::not)
                                        .toList()),
                                test));
        return JavaClaimPrinter.of(closed, parts, List.of(P, Q)).isPresent();
    }

    private int spaceOf(Term term) {
        return IntStream.range(0, spaces.size())
                .filter(i -> spaces.get(i).isSpokenBy(term))
                .findFirst()
                .orElse(LiteralValuation.NO_KEY);
    }

    int spaceOfFeature(int feature) {
        return spacesOfFeatures.get(feature);
    }

    /** What a report calls the formula of a clause. */
    public String name(Term clause) {
        return ClauseNamer.of(clause, parts);
    }

    /** The number of the literal for a test; -1 if there is none. */
    public int literal(Term test, boolean isNegated, boolean ifAbsent) {
        Term signed = isNegated ? Terms.not(test) : test;
        return byTest.getOrDefault(List.of(CandidateClause.key(signed, P), ifAbsent), numbers.getOrDefault(signed, -1));
    }

    /** The clauses that state one fact of one process, or of each of its keys: bounds, and what a round resets. */
    public List<CandidateClause> singles() {
        List<Integer> ofOne = IntStream.range(0, literals.size())
                .filter(i -> !literals.get(i).term().free().contains(Q))
                .boxed()
                .toList();
        List<CandidateClause> clauses = new ArrayList<>();
        for (int number : ofOne) {
            Guarded literal = literals.get(number);
            if (literal.space() == LiteralValuation.NO_KEY || literal.isAnchor()) {
                clauses.add(new CandidateClause(new int[] {number}, List.of()));
            } else if (literal.ifAbsent()) {
                spaces.get(literal.space()).anchors().stream()
                        .filter(has -> parts.of(has).isPresent() && !has.free().contains(Q))
                        .mapToInt(has -> literal(has, true, true))
                        .filter(lacks ->
                                lacks >= 0 && !literals.get(lacks).atom().equals(literal.atom()))
                        .forEach(lacks -> clauses.add(new CandidateClause(new int[] {lacks, number}, List.of())));
            }
        }
        return clauses;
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
            spacesOfFeatures.add(spaceOf(term));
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
                    long processes = Stream.of(P, Q)
                            .filter(literal.term().free()::contains)
                            .count();
                    return literal.ifAbsent()
                            && !literal.atom().isOrder()
                            && (!literal.isNegated() || processes == 1)
                            && (processes == 2 || literal.symbols().size() == 1)
                            && literal.symbols().stream().allMatch(it -> it.role() == Role.STATE)
                            && (literal.cost() == 1);
                })
                .toArray();
    }

    /** The state from each of its processes, and from each at each key that occurs in it. */
    public List<LiteralValuation> views(Structure state) {
        return views(state, UnaryOperator.identity());
    }

    /** @param shift moves a term to the moment that is meant */
    public List<LiteralValuation> views(Structure state, UnaryOperator<Term> shift) {
        return new ViewEvaluator(this, state, shift).views();
    }

    int[] leastCounts(Structure state) {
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
