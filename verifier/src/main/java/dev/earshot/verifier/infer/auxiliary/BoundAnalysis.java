package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.infer.auxiliary.UpperBound.Origin;
import dev.earshot.verifier.infer.auxiliary.UpperBoundEstimator.Policy;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.prove.obligation.StateCell;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Computes bounds on the integers of the state at the start of each round, by abstract interpretation. It runs phases
 * until the bounds are stable. A bound that keeps rising gets that rise as its factor of the phase, and the analysis
 * starts again; one that rises even so is given up.
 */
final class BoundAnalysis {
    /** How often a bound is widened before it is given up. */
    private static final int WIDENINGS = 3;
    /** A value may take a phase to get from one field to the next. Longer chains than this look like growth. */
    private static final int LONGEST_CHAIN = 16;

    private static final int LEAST_PHASES = 3;

    /** What {@code init} or a round makes of a cell, and when the cell then exists. */
    private record Written(Term value, Term exists) {}

    private final IntegerFacts arithmetic;
    private final Policy policy;
    private final int rounds;
    private final Map<IntegerRangeEnd, StateCell> cells = new LinkedHashMap<>();
    /** For {@code init}, then for each round. */
    private final List<Map<Function, Written>> written = new ArrayList<>();

    /** By round; a side is absent where its cell does not exist. */
    private final List<Map<IntegerRangeEnd, UpperBound>> bounds = new ArrayList<>();

    private final Map<IntegerRangeEnd, BigInteger> rates = new HashMap<>();
    private final Map<IntegerRangeEnd, Integer> widenings = new HashMap<>();
    /** Those that grow by n or a parameter. The product with the phase is not linear, so the limits take their place. */
    private final Set<IntegerRangeEnd> coarse = new HashSet<>();
    /** Those of which only the type is known. */
    private final Set<IntegerRangeEnd> givenUp = new HashSet<>();

    /** Those that are taken to stay in the range of the initial values, with that bound. */
    private final Map<IntegerRangeEnd, AffineForm> confined = new HashMap<>();

    /** @param integers cells of the state, with all that their values depend on */
    BoundAnalysis(IntegerFacts arithmetic, Policy policy, List<StateCell> integers) {
        RoundSystem system = arithmetic.system();
        this.arithmetic = arithmetic;
        this.policy = policy;
        this.rounds = system.rounds().size();
        for (StateCell cell : integers) {
            cells.put(new IntegerRangeEnd(cell.function(), -1), cell);
            cells.put(new IntegerRangeEnd(cell.function(), 1), cell);
        }
        written.add(writes(integers, system.initial().updates()));
        system.rounds().forEach(round -> written.add(writes(integers, round.updates())));
        int phases = LEAST_PHASES + Math.min(integers.size(), LONGEST_CHAIN);
        for (Map<IntegerRangeEnd, AffineForm> rising = run(phases);
                !givenUp.containsAll(rising.keySet());
                rising = run(phases)) {
            rising.forEach(policy == Policy.CONFINED ? (side, rise) -> confine(side) : this::widen);
        }
    }

    private static Map<Function, Written> writes(List<StateCell> integers, List<Layout.Update> updates) {
        Map<Function, Written> written = new HashMap<>();
        for (StateCell cell : integers) {
            written.put(
                    cell.function(),
                    new Written(
                            DataDependencies.updated(cell.term(), updates, Tense.NOW),
                            DataDependencies.updated(cell.guard(), updates, Tense.NOW)));
        }
        return written;
    }

    /** Runs twice so many phases; the result is how much bounds rose at most in one of the later ones. */
    private Map<IntegerRangeEnd, AffineForm> run(int phases) {
        bounds.clear();
        for (int round = 0; round < rounds; round++) {
            bounds.add(new LinkedHashMap<>());
        }
        step(IntegerFacts.INIT, new HashMap<>());
        Map<IntegerRangeEnd, AffineForm> late = new LinkedHashMap<>();
        for (int phase = 0; phase < 2 * phases; phase++) {
            Map<IntegerRangeEnd, AffineForm> rises = new LinkedHashMap<>();
            for (int round = 0; round < rounds; round++) {
                step(round, rises);
            }
            if (rises.isEmpty()) {
                return rises;
            }
            if (phase >= phases) {
                rises.forEach((side, rise) -> late.merge(side, rise, AffineForm::max));
            }
        }
        return late;
    }

    private void step(int round, Map<IntegerRangeEnd, AffineForm> rises) {
        Map<IntegerRangeEnd, UpperBound> after = new LinkedHashMap<>();
        UpperBoundEstimator estimator = estimator(round);
        for (IntegerRangeEnd side : cells.keySet()) {
            written(estimator, round, side)
                    .ifPresent(estimate -> after.put(side, estimate.map(form -> stored(side, round, form))));
        }
        Map<IntegerRangeEnd, UpperBound> next =
                bounds.get(arithmetic.system().places().place(round + 1));
        after.forEach((side, estimate) -> {
            UpperBound before = next.get(side);
            UpperBound now = clamped(side, before == null ? estimate : before.max(estimate));
            next.put(side, now);
            if (before == null || !before.form().equals(now.form())) {
                AffineForm rise = before == null
                        ? AffineForm.ZERO
                        : now.form().plus(before.form().times(BigInteger.ONE.negate()));
                rises.merge(side, rise, AffineForm::max);
            }
        });
    }

    private Optional<UpperBound> written(UpperBoundEstimator estimator, int round, IntegerRangeEnd side) {
        return Optional.ofNullable(written.get(round + 1).get(side.function()))
                .filter(cell -> !cell.exists().equals(Literal.FALSE))
                .flatMap(cell -> estimator.where(cell.exists(), cell.value(), side.sign(), List.of()));
    }

    /** A bound on what a round writes, as one on the state at the start of the next. */
    private AffineForm stored(IntegerRangeEnd side, int round, AffineForm bound) {
        AffineForm pinned = confined.get(side);
        if (pinned != null) {
            return pinned;
        }
        AffineForm form = coarse.contains(side) ? arithmetic.symbols().inPhaseOnly(bound) : bound;
        form = form.with(
                AffineForm.PHASE, form.factor(AffineForm.PHASE).max(rates.getOrDefault(side, BigInteger.ZERO)));
        return round == rounds - 1 ? form.inNextPhase() : form;
    }

    /** The end of the type in place of a bound that says no more. */
    private UpperBound clamped(IntegerRangeEnd side, UpperBound estimate) {
        UpperBound any = any(side, estimate.origin());
        BigInteger end = any.form().factor(AffineForm.CONSTANT);
        boolean isIdle = estimate.form().factors().stream().anyMatch(factor -> factor.compareTo(end) >= 0);
        return isIdle || givenUp.contains(side) ? any : estimate;
    }

    private UpperBound any(IntegerRangeEnd side, Origin origin) {
        return UpperBound.ofAny(cell(side).range(), side.sign(), origin);
    }

    private void widen(IntegerRangeEnd side, AffineForm rise) {
        if (widenings.merge(side, 1, Integer::sum) > WIDENINGS) {
            givenUp.add(side);
        } else if (arithmetic.symbols().constants(rise).isEmpty() || !coarse.add(side)) {
            BigInteger rate =
                    at(0, side).map(it -> it.form().factor(AffineForm.PHASE)).orElse(BigInteger.ZERO);
            rates.put(side, rate.add(rise.factor(AffineForm.CONSTANT).max(BigInteger.ZERO)));
        }
    }

    /** Averages and other weighted sums stay between their operands, which bounds on each operand do not show. */
    private void confine(IntegerRangeEnd side) {
        Optional<AffineForm> initial = cells.keySet().stream()
                .filter(other -> other.sign() == side.sign())
                .flatMap(other -> written(estimator(IntegerFacts.INIT), IntegerFacts.INIT, other)
                        .filter(bound -> !isOfType(other, bound))
                        .stream())
                .map(UpperBound::form)
                .reduce(AffineForm::max);
        if (initial.isEmpty() || confined.put(side, initial.get()) != null) {
            givenUp.add(side);
        }
    }

    /** Estimates the terms of a round by the bounds at its start. */
    UpperBoundEstimator estimator(int round) {
        Map<IntegerRangeEnd, UpperBound> state = new HashMap<>();
        if (round != IntegerFacts.INIT) {
            bounds.get(round)
                    .forEach((side, bound) -> state.put(
                            side,
                            new UpperBound(
                                    bound.form(), isOfType(side, bound) ? Set.of() : Set.of(side), bound.origin())));
        }
        return new UpperBoundEstimator(arithmetic, policy, round, state);
    }

    private boolean isOfType(IntegerRangeEnd side, UpperBound bound) {
        return bound.form().equals(any(side, Origin.COMPUTED).form());
    }

    Set<IntegerRangeEnd> sides() {
        return cells.keySet();
    }

    StateCell cell(IntegerRangeEnd side) {
        return Optional.ofNullable(cells.get(side)).orElseThrow();
    }

    /** The bound at the start of a round; empty if the cell does not exist there. */
    Optional<UpperBound> at(int round, IntegerRangeEnd side) {
        return Optional.ofNullable(bounds.get(round).get(side));
    }

    /** Whether there is a bound at the start of the round that says more than the type. */
    boolean isBounded(int round, IntegerRangeEnd side) {
        return at(round, side).filter(bound -> isOfType(side, bound)).isEmpty();
    }

    /** By how much it rises in a phase, of itself and not as a copy; 0 if it does not. */
    BigInteger rate(IntegerRangeEnd side) {
        return rates.getOrDefault(side, BigInteger.ZERO);
    }

    /** The bounds from which the one on this side follows. */
    Set<IntegerRangeEnd> used(IntegerRangeEnd side) {
        Set<IntegerRangeEnd> used = new LinkedHashSet<>();
        bounds.forEach(each -> Optional.ofNullable(each.get(side)).ifPresent(it -> used.addAll(it.used())));
        return used;
    }
}
