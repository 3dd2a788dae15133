package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.infer.groups.QuorumTable;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.EvaluationMeter;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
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

    /** The work of making a test and looking it up. */
    private static final int LOOK_UP = 40;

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

    public final List<Guarded> literals = new ArrayList<>();
    final List<Order> orders = new ArrayList<>();
    public final List<Term> thresholds;

    public final PredicateMiner landmarks;

    /** Counts the work of evaluating states and of making conjectures. */
    public final EvaluationMeter work = new EvaluationMeter();

    final StateSlots slots;
    final List<KeySpace> spaces;
    final List<KeyedLocks.Lock> keyedLocks;
    /** The terms that are evaluated in a state; all else is computed from their values. */
    final List<Term> features = new ArrayList<>();

    final BitSet firstOfAtom = new BitSet();

    /** The literals that compare numbers of different {@link NumberKinds}. */
    final BitSet acrossKinds = new BitSet();

    private final StateAccessPaths parts;
    private final ConstantTests constantTests;
    private final List<Function> parameters;
    private final List<Layout.Update> initial;
    private final Map<Term, Integer> numbers = new HashMap<>();
    /** By the key of a test, whether it is negated, and its value where a part is absent. */
    private final Map<List<Object>, Integer> byTest = new HashMap<>();

    private final Map<Term, String> keys = new HashMap<>();
    private final List<Integer> spacesOfFeatures = new ArrayList<>();
    private final Map<List<Object>, QuorumTable> quorums = new HashMap<>();

    public ClauseGrammar(RoundSystem system, StateAccessPaths parts) {
        this.parts = parts;
        this.parameters = system.parameters();
        this.initial = system.initial().updates();
        this.constantTests = new ConstantTests(system, parts);
        this.landmarks = new PredicateMiner(system, parts);
        this.thresholds = List.copyOf(landmarks.thresholds);
        this.slots = new StateSlots(parts, landmarks);
        this.spaces = slots.spaces();
        this.keyedLocks = KeyedLocks.of(system, this, parts);
        new LiteralMiner(this, parts).mine(system);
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

    /**
     * Adds the literals of a comparison, and returns the number of the plain one, or -1 if there is none.
     *
     * @param condition guards it, besides that its parts exist
     */
    int atom(boolean isOrder, Term left, Term right, Term condition, double cost) {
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

    int spaceOf(Term term) {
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
        work.spend(LOOK_UP);
        Term signed = isNegated ? Terms.not(test) : test;
        String key = keys.computeIfAbsent(signed, any -> CandidateClause.key(signed, P));
        return byTest.getOrDefault(List.of(key, ifAbsent), numbers.getOrDefault(signed, -1));
    }

    /** The clauses that state one fact of one process, or of each of its keys: bounds, and what a round resets. */
    public List<CandidateClause> singles() {
        List<Integer> ofOne = IntStream.range(0, literals.size())
                .filter(i -> !literals.get(i).term().free().contains(Q) && !acrossKinds.get(i))
                .boxed()
                .toList();
        List<CandidateClause> clauses = new ArrayList<>();
        for (int number : ofOne) {
            Guarded literal = literals.get(number);
            if (literal.space() == LiteralValuation.NO_KEY || literal.isAnchor()) {
                clauses.add(new CandidateClause(ConjectureFamily.BASICS, new int[] {number}, List.of()));
            } else if (literal.ifAbsent()) {
                spaces.get(literal.space()).anchors().stream()
                        .filter(has -> parts.of(has).isPresent() && !has.free().contains(Q))
                        .mapToInt(has -> literal(has, true, true))
                        .filter(lacks ->
                                lacks >= 0 && !literals.get(lacks).atom().equals(literal.atom()))
                        .forEach(lacks -> clauses.add(
                                new CandidateClause(ConjectureFamily.BASICS, new int[] {lacks, number}, List.of())));
            }
        }
        return clauses;
    }

    /** How many thresholds are reached without some process, in a group with these parameters. */
    public long properQuorums(int n, Map<String, Integer> values) {
        Structure.Builder group = Structure.of(n);
        parameters.forEach(it -> group.set(it, new Value.Int(values.getOrDefault(Vocabulary.fieldOf(it), 0))));
        return quorums(group.build()).properQuorums();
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

    /** Those of them that compare only what the code or a claim relates. */
    public BitSet relatedOver(Set<Function> symbols) {
        BitSet slice = over(symbols);
        slice.andNot(acrossKinds);
        return slice;
    }

    /** Whether clauses range over keys or indices besides processes. */
    public boolean hasKeys() {
        return spaces.stream().anyMatch(it -> !it.isOfProcesses());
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

    QuorumTable quorums(Structure state) {
        return quorums.computeIfAbsent(QuorumTable.key(state, parameters), any -> new QuorumTable(thresholds, state));
    }
}
