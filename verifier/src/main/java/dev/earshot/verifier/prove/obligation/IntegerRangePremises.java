package dev.earshot.verifier.prove.obligation;

import dev.earshot.specs.ProcessHost.Limits;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.IntegerRange;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.UnreadCounters;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * What is true of the integers in every run: each is of its Java type, and n, the parameters and the round are within
 * {@link Limits}. Large constants blind the search for counterexamples, so a sequent gets such a fact only if it has a
 * constant as large already. {@link UnreadCounters} get none.
 */
@NullMarked
final class IntegerRangePremises {
    /** A constant this close to the end of a range counts as the end: comparisons are normalised by adding to it. */
    private static final long CLOSE = 8;

    private static final String WITHIN = " is within ";
    private static final String LIMITS = "what engines accept";

    /** That the values of a function are in a range that ends at {@code largest}. */
    private record Range(Function function, long largest, Labelled premise) {}

    private final int roundsPerPhase;
    private final List<Range> ranges = new ArrayList<>();
    private final Map<Term, Long> largestConstants = new HashMap<>();

    IntegerRangePremises(RoundSystem system) {
        this.roundsPerPhase = system.places().perPhase();

        addTypes(StateCell.ofState(system).stream()
                .filter(cell -> !system.counters().has(cell.function()))
                .toList());
        system.initial().input().ifPresent(input -> addTypes(StateCell.of(input)));
        system.rounds().forEach(round -> addTypes(StateCell.ofArrivals(round)));
        addLimit(Function.N, 1, Limits.PROCESSES);
        system.parameters().forEach(parameter -> addLimit(parameter, -Limits.PARAMETER, Limits.PARAMETER));
        addLimit(Vocabulary.PHASE, 0, (Limits.ROUNDS - 1) / roundsPerPhase);
    }

    private void addTypes(List<StateCell> cells) {
        for (StateCell cell : cells) {
            IntegerRange range = cell.range();
            if (!range.equals(IntegerRange.ALL)) {
                add(
                        cell.function(),
                        range.low().longValueExact(),
                        range.high().longValueExact(),
                        cell.term(),
                        WITHIN + cell.type().getSimpleName(),
                        cell::everywhere);
            }
        }
    }

    private void addLimit(Function constant, long least, long largest) {
        add(constant, least, largest, Terms.apply(constant), WITHIN + LIMITS, it -> it);
    }

    private void add(Function function, long least, long largest, Term value, String what, UnaryOperator<Term> closed) {
        Term within = Terms.and(Terms.le(Terms.integer(least), value), Terms.le(value, Terms.integer(largest)));
        ranges.add(new Range(function, largest, new Labelled(function.name() + what, closed.apply(within))));
    }

    /** The sequent with the ranges whose ends its constants reach. */
    private Sequent withRanges(ProofObligation.Kind kind, Sequent sequent) {
        // a goal about overflow brings the ranges that it needs
        long largest = kind == ProofObligation.Kind.IN_RANGE
                ? 0
                : largestConstant(sequent.goal().formula());
        for (Labelled hypothesis : sequent.hypotheses()) {
            largest = Math.max(largest, largestConstant(hypothesis.formula()));
        }
        long reached = largest;
        List<Range> near = ranges.stream()
                .filter(range -> range.largest() - CLOSE <= reached)
                .toList();
        if (near.isEmpty()) {
            return sequent;
        }
        Set<Function> spoken = sequent.functions();
        List<Labelled> hypotheses = new ArrayList<>(sequent.hypotheses());
        near.stream().filter(range -> spoken.contains(range.function())).forEach(it -> hypotheses.add(it.premise()));
        return new Sequent(sequent.name(), hypotheses, sequent.goal());
    }

    /** The obligation with the ranges in each of its sequents. */
    ProofObligation withRanges(ProofObligation it) {
        List<Sequent> ranged = it.alternatives().stream()
                .map(each -> withRanges(it.kind(), each))
                .toList();
        List<Labelled> added = ranges.stream()
                .map(Range::premise)
                .filter(range ->
                        ranged.stream().anyMatch(each -> each.hypotheses().contains(range)))
                .toList();
        return it.with(it.name(), ranged, added);
    }

    private long largestConstant(Term formula) {
        return largestConstants.computeIfAbsent(formula, whole -> {
            long[] largest = {0};
            Rewriting.visit(whole, part -> {
                if (part instanceof Literal literal && literal.sort() == Sort.INT) {
                    largest[0] = Math.max(largest[0], Math.abs(Math.max(literal.value(), -Long.MAX_VALUE)));
                }
            });
            return largest[0];
        });
    }

    /** A condition against overflow, demanded only where engines begin the round with this place in the phase. */
    Definedness inBegunRounds(int round, Definedness each) {
        return upTo(Limits.ROUNDS - 1, round, each);
    }

    /**
     * A condition against overflow, demanded only where engines end the round. They refuse to end the last one, so
     * what is sent or computed in it has no effect.
     */
    Definedness inEndedRounds(int round, Definedness each) {
        return upTo(Limits.ROUNDS - 2, round, each);
    }

    private Definedness upTo(int last, int round, Definedness each) {
        if (!each.isInRange() || !Rewriting.functions(each.condition()).contains(Vocabulary.PHASE)) {
            return each;
        }
        Term isReached = Terms.le(Vocabulary.phase(), Terms.integer((last - round) / roundsPerPhase));
        return each.with(Terms.implies(isReached, each.condition()));
    }
}
