package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.infer.auxiliary.UpperBound.Origin;
import dev.earshot.verifier.infer.auxiliary.UpperBoundEstimator.Policy;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.StateCell;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Says why an integer may overflow, and what its author can do. It needs no solver. */
public final class OverflowExplainer {
    /** An int is compared with constants below this, however its comparison is normalised. */
    private static final int BITS_OF_INT = 40;

    /**
     * Two clauses for a report.
     *
     * @param cause names the field, if one is to blame, and says why it has no bound that is small enough
     * @param cure what to change in the code or the specification
     */
    public record Explanation(String cause, String cure) {}

    /** A sum that is positive exactly where the operation overflows, with a bound on it. */
    private record Excess(LinearSum sum, UpperBound estimate) {}

    private final RoundSystem system;
    private final ProofObligation obligation;
    private final AffineSymbols symbols;
    private final DataDependencies flow;
    private final List<StateCell> integers;
    private final BoundAnalysis analysis;

    private OverflowExplainer(RoundSystem system, ProofObligation obligation) {
        // a bound that was found would hide why it is no smaller
        IntegerFacts arithmetic =
                new IntegerFacts(system, it -> !(system.presence().contains(it) && InvariantGuesser.isBound(it)));
        List<StateCell> all =
                StateCell.ofState(system).stream().filter(StateCell::isInteger).toList();
        this.system = system;
        this.obligation = obligation;
        this.symbols = arithmetic.symbols();
        this.flow = new DataDependencies(system);
        this.integers = OperationObligation.sources(
                OperationObligation.reading(all, ProofObligation.Kind.IN_RANGE, List.of(obligation), flow), all, flow);
        this.analysis = new BoundAnalysis(arithmetic, Policy.GUARDED, integers);
    }

    /** The explanation of an obligation of kind {@code IN_RANGE} that is not proved. */
    public static Explanation explained(RoundSystem system, ProofObligation obligation) {
        return DeepStack.call(() -> new OverflowExplainer(system, obligation).explanation());
    }

    private Explanation explanation() {
        Term result = conclusion(obligation.alternatives().get(0).goal().formula());
        Term now = DataDependencies.updated(
                result, system.rounds().get(obligation.round()).updates(), Tense.AFTER);
        List<Function> inputs = system.initial().input().map(Layout::functions).orElse(List.of());
        int round = Collections.disjoint(flow.read(now), inputs) ? obligation.round() : IntegerFacts.INIT;
        UpperBoundEstimator estimator = analysis.estimator(round);
        return LinearInequality.of(now, List.of()).stream()
                .map(fact -> fact.nonNegative().times(-1))
                .flatMap(sum -> estimator.bound(sum, List.of()).map(it -> new Excess(sum, it)).stream())
                .filter(excess -> symbols.largest(excess.estimate().form()).signum() > 0)
                .max(Comparator.comparing(
                        excess -> symbols.largest(excess.estimate().form())))
                .map(this::explanation)
                .or(() ->
                        round == IntegerFacts.INIT ? Optional.of(ofInput(List.of(), "a wider type")) : Optional.empty())
                .orElseGet(() -> new Explanation(
                        "no bound was proved on " + names(fields(flow.read(now)), "its operands"),
                        "state one as an invariant, or test it before the operation"));
    }

    /** The part of a goal that says that the result is in range: it follows the path and the ranges of the operands. */
    private static Term conclusion(Term goal) {
        if (goal instanceof Bind all) {
            return conclusion(all.body());
        }
        return goal instanceof Apply any && any.is(Operator.OR) ? conclusion(any.argument(any.arity() - 1)) : goal;
    }

    private Explanation explanation(Excess excess) {
        boolean isLong = excess.sum().constant().bitLength() > BITS_OF_INT;
        String wider = isLong ? "BigInteger" : "long";
        UpperBound estimate = excess.estimate();
        List<StateCell> read =
                fields(flow.read(Terms.add(excess.sum().factors().keySet().toArray(Term[]::new))));
        if (estimate.origin() != Origin.COMPUTED) {
            List<StateCell> open =
                    read.stream().filter(cell -> has(cell, estimate.origin())).toList();
            return estimate.origin() == Origin.INPUT ? ofInput(open, wider) : ofAltered(open);
        }
        List<StateCell> unbounded = read.stream().filter(this::isUnbounded).toList();
        if (!unbounded.isEmpty()) {
            String name = names(unbounded, "");
            return new Explanation(
                    name + " may grow faster than by a constant in each phase",
                    "keep " + name + " below a limit, by a test or by Math.min, or use BigInteger");
        }
        Optional<IntegerRangeEnd> growing = Stream.concat(
                        estimate.used().stream(), estimate.used().stream().flatMap(it -> analysis.used(it).stream()))
                .filter(side -> analysis.rate(side).signum() > 0)
                .findFirst();
        if (growing.isPresent()) {
            return ofGrowth(growing.get(), wider);
        }
        String holder = names(read, "the result");
        List<String> constants = symbols.constants(estimate.form());
        if (estimate.form().factor(AffineForm.PHASE).signum() > 0) {
            boolean isOfField = estimate.used().stream()
                    .flatMap(side -> analysis.at(obligation.round(), side).stream())
                    .anyMatch(bound -> bound.form().factor(AffineForm.PHASE).signum() > 0);
            return new Explanation(
                    (isOfField ? holder : "the result") + " grows with the phase, and engines run up to 2^30 rounds",
                    "compute it in " + wider);
        }
        if (constants.isEmpty()) {
            return new Explanation(holder + " is too large for the operation", "compute it in " + wider);
        }
        String name = String.join(" and ", constants);
        return new Explanation(
                holder + " grows with " + name + ", which may be as large as 2^24",
                "compute it in " + wider + ", or limit " + name + " with spec.constrain");
    }

    private static Explanation ofInput(List<StateCell> fields, String wider) {
        if (fields.isEmpty()) {
            return new Explanation(
                    "the input may be any number of its type",
                    "keep the input in a field of its own and bound that in the first spec.given, or compute in "
                            + wider);
        }
        return new Explanation(
                names(fields, "") + " may hold an input, which is any number of its type",
                "bound the field that init puts the input in with spec.given, or compute in " + wider);
    }

    private static Explanation ofAltered(List<StateCell> fields) {
        return new Explanation(
                (fields.isEmpty() ? "it reads" : names(fields, "") + " may hold")
                        + " a number from an altered message, which is any of its type",
                "ignore numbers that no correct process sends, as in in.where(m -> 0 <= m && m <= phase())");
    }

    private Explanation ofGrowth(IntegerRangeEnd side, String wider) {
        String name = side.function().name();
        String cause = String.format(
                Locale.ROOT,
                "%s may %s by up to %,d in each phase, and engines run up to %,d phases",
                name,
                side.sign() > 0 ? "grow" : "fall",
                analysis.rate(side),
                symbols.largest(AffineForm.ZERO.with(AffineForm.PHASE, BigInteger.ONE)));
        String test = name + (side.sign() > 0 ? " < LIMIT" : " > -LIMIT");
        return new Explanation(cause, "use " + wider + " for " + name + ", or stop it at a limit: if (" + test + ")");
    }

    private List<StateCell> fields(Set<Function> read) {
        return integers.stream().filter(cell -> read.contains(cell.function())).toList();
    }

    private Stream<IntegerRangeEnd> sides(StateCell cell) {
        return Stream.of(new IntegerRangeEnd(cell.function(), 1), new IntegerRangeEnd(cell.function(), -1));
    }

    private boolean has(StateCell cell, Origin origin) {
        return sides(cell)
                .flatMap(side -> analysis.at(obligation.round(), side).stream())
                .anyMatch(bound -> bound.origin() == origin);
    }

    private boolean isUnbounded(StateCell cell) {
        return has(cell, Origin.COMPUTED)
                && sides(cell).anyMatch(side -> !analysis.isBounded(obligation.round(), side));
    }

    private static String names(List<StateCell> fields, String otherwise) {
        return fields.isEmpty()
                ? otherwise
                : String.join(
                        " or ", fields.stream().map(it -> it.function().name()).toList());
    }
}
