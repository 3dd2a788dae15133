package dev.earshot.verifier.smt.strategy;

import static dev.earshot.verifier.reduction.Tier.EAGER;
import static dev.earshot.verifier.reduction.Tier.LEAN;
import static dev.earshot.verifier.reduction.Tier.NARROW;
import static dev.earshot.verifier.reduction.Tier.QUORUMS;
import static dev.earshot.verifier.reduction.Tier.RICH;
import static dev.earshot.verifier.reduction.Tier.SENDERS;
import static dev.earshot.verifier.reduction.Tier.SHALLOW;
import static dev.earshot.verifier.reduction.Tier.SIDES;
import static dev.earshot.verifier.reduction.Tier.SPARSE;
import static dev.earshot.verifier.reduction.Tier.TRIPLES;
import static dev.earshot.verifier.reduction.Tier.WHOLE;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Bind;
import dev.earshot.verifier.formula.Binder;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.reduction.Splitting;
import dev.earshot.verifier.reduction.Tier;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One way to search for a proof. No strategy can prove what is false, so the table decides only what is found, and how
 * soon.
 *
 * @param tier which axioms are instantiated; the settings give each tier its budget and seed
 * @param isByPositions whether the first process and neighbours are known by their positions only
 * @hidden
 */
@Internal
public record Strategy(Stage stage, Tier tier, Premises premises, Cases cases, boolean isByPositions) {
    /** The right strategy is usually quick and a wrong one takes all its budget, so all are first tried briefly. */
    public static final List<Strategy> TABLE = List.of(
            new Strategy(Stage.FIRST, NARROW, Premises.ALL, Cases.BY_SOLVER),
            new Strategy(Stage.FIRST, NARROW, Premises.ALL, Cases.SPLIT),
            new Strategy(Stage.SHORT, QUORUMS, Premises.ALL, Cases.SPLIT),
            new Strategy(Stage.SHORT, SPARSE, Premises.ALL, Cases.UNGUESSED),
            new Strategy(Stage.SHORT, LEAN, Premises.ALL, Cases.SPLIT),
            new Strategy(Stage.SHORT, NARROW, Premises.NEEDED, Cases.SPLIT),
            new Strategy(Stage.SHORT, SENDERS, Premises.NEEDED, Cases.SPLIT),
            new Strategy(Stage.SHORT, WHOLE, Premises.NEEDED, Cases.SPLIT),
            new Strategy(Stage.SHORT, LEAN, Premises.NEEDED, Cases.SPLIT),
            new Strategy(Stage.SHORT, TRIPLES, Premises.NEEDED, Cases.SPLIT),
            new Strategy(Stage.SHORT, EAGER, Premises.NEEDED, Cases.SPLIT),
            new Strategy(Stage.SHORT, SENDERS, Premises.ALL, Cases.SPLIT),
            new Strategy(Stage.SHORT, SIDES, Premises.ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, SHALLOW, Premises.ALL, Cases.SPLIT, true),
            new Strategy(Stage.LONG, WHOLE, Premises.ALL, Cases.SPLIT, true),
            new Strategy(Stage.LONG, NARROW, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, SENDERS, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, LEAN, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, WHOLE, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, TRIPLES, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, EAGER, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, QUORUMS, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, SIDES, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LAST, RICH, Premises.NEEDED_OR_ALL, Cases.SPLIT));

    /** One that takes processes as the sequent names them. */
    public Strategy(Stage stage, Tier tier, Premises premises, Cases cases) {
        this(stage, tier, premises, cases, false);
    }

    /** Whether it adds anything to the others for this sequent. */
    public boolean appliesTo(Sequent sequent) {
        if (isByPositions) {
            return !Splitting.byPositions(sequent).equals(sequent);
        }
        return tier == SPARSE
                ? hasCount(sequent, Strategy::isOfCountsOrRanks)
                : !isForCounts() || hasCount(sequent, any -> true);
    }

    private boolean isForCounts() {
        // its short attempt also knows that somebody stands behind the first f
        return tier == SIDES
                ? stage != Stage.SHORT
                : stage != Stage.FIRST && (tier == NARROW || tier == SENDERS || tier == TRIPLES || tier == QUORUMS);
    }

    private static boolean hasCount(Sequent sequent, Predicate<Term> withCondition) {
        return Stream.concat(sequent.hypotheses().stream(), Stream.of(sequent.goal()))
                .anyMatch(it -> Rewriting.contains(
                        it.formula(), part -> isCount(part) && withCondition.test(((Bind) part).body())));
    }

    private static boolean isCount(Term term) {
        return term instanceof Bind bind && bind.is(Binder.COUNT);
    }

    /** Whether the condition counts again, or orders by the result of a mailbox operation such as the k-th smallest. */
    private static boolean isOfCountsOrRanks(Term condition) {
        return Rewriting.contains(
                condition,
                part -> isCount(part)
                        || (part instanceof Apply order
                                && order.is(Operator.LT)
                                && order.arguments().stream().anyMatch(Strategy::isResult)));
    }

    private static boolean isResult(Term term) {
        return term instanceof Apply apply
                && apply.symbol() instanceof Function function
                && function.role() == Role.OPERATOR;
    }

    /**
     * How far a search has come.
     *
     * @hidden
     */
    public enum Stage {
        /** What proves most obligations. It needs no search of small groups. */
        FIRST,
        /** The other short attempts. */
        SHORT,
        /** Attempts with their whole budget. */
        LONG,
        /** The attempt with most instances. */
        LAST;

        /** Whether a check gets a part of the budget, and the solver splits on the oldest instances first. */
        public boolean isShort() {
            return this == FIRST || this == SHORT;
        }
    }

    /**
     * Which hypotheses the solver gets.
     *
     * @hidden
     */
    public enum Premises {
        /** All of them. */
        ALL,
        /** Those without which a small group has a counterexample. */
        NEEDED,
        /** Those, and then all if the solver runs out of instances: only larger groups may need the others. */
        NEEDED_OR_ALL
    }

    /**
     * Who distinguishes the cases of a hypothesis that is a disjunction with quantifiers.
     *
     * @hidden
     */
    public enum Cases {
        /** The solver, in one check. That is cheaper where the hypothesis is irrelevant. */
        BY_SOLVER,
        /** Each case is a leaf, in which its witnesses are constants. */
        SPLIT,
        /** The same, but no witness is guessed for the goal. */
        UNGUESSED
    }
}
