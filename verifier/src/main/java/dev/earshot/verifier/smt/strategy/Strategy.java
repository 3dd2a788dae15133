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
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.reduction.Tier;
import dev.earshot.verifier.reduction.encoding.Encoding;
import dev.earshot.verifier.reduction.encoding.Feature;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One way to search for a proof. No strategy can prove what is false, so the table decides only what is found, and how
 * soon.
 *
 * @param tier whose budget and seed it takes from the settings
 * @param tenths how much of that budget one check may use
 * @hidden
 */
@Internal
public record Strategy(
        Stage stage, Tier tier, Encoding encoding, Premises premises, Cases cases, Form form, Scope scope, int tenths) {
    /** The right strategy is usually quick and a wrong one takes all its budget, so all are first tried briefly. */
    public static final List<Strategy> TABLE = List.of(
            new Strategy(Stage.FIRST, NARROW, Premises.ALL, Cases.BY_SOLVER)
                    .normalised()
                    .with(Feature.LARGE_SETS),
            new Strategy(Stage.FIRST, NARROW, Premises.ALL, Cases.SPLIT)
                    .normalised()
                    .with(Feature.LARGE_SETS),
            new Strategy(Stage.FIRST, NARROW, Premises.ALL_IF_STUCK, Cases.SPLIT),
            new Strategy(Stage.SHORT, QUORUMS, Premises.ALL, Cases.SPLIT)
                    .normalised()
                    .onlyFor(Scope.COUNTS),
            new Strategy(Stage.SHORT, NARROW, Premises.ALL, Cases.SPLIT)
                    .normalised()
                    .with(Feature.PROGRESSIONS)
                    .taking(4)
                    .onlyFor(Scope.COUNTS),
            new Strategy(Stage.SHORT, SPARSE, Premises.ALL, Cases.UNGUESSED).onlyFor(Scope.NESTED_COUNTS),
            new Strategy(Stage.SHORT, LEAN, Premises.ALL, Cases.SPLIT),
            new Strategy(Stage.SHORT, QUORUMS, Premises.ALL, Cases.SPLIT).onlyFor(Scope.COUNTS),
            new Strategy(Stage.SHORT, NARROW, Premises.ALL, Cases.BY_SOLVER),
            new Strategy(Stage.SHORT, NARROW, Premises.NEEDED, Cases.SPLIT).onlyFor(Scope.COUNTS),
            new Strategy(Stage.SHORT, SENDERS, Premises.NEEDED, Cases.SPLIT).onlyFor(Scope.COUNTS),
            new Strategy(Stage.SHORT, WHOLE, Premises.NEEDED, Cases.SPLIT),
            new Strategy(Stage.SHORT, LEAN, Premises.NEEDED, Cases.SPLIT),
            new Strategy(Stage.SHORT, SIDES, Premises.ALL, Cases.SPLIT),
            new Strategy(Stage.SHORT, SENDERS, Premises.ALL, Cases.SPLIT)
                    .normalised()
                    .with(Feature.PROGRESSIONS, Feature.SUBGROUPS)
                    .onlyFor(Scope.POSITIONS),
            new Strategy(Stage.SHORT, QUORUMS, Premises.ALL, Cases.SPLIT)
                    .normalised()
                    .with(Feature.DOUBLE_COUNTING)
                    .onlyFor(Scope.RELATIONS),
            new Strategy(Stage.LONG, SHALLOW, Premises.ALL, Cases.SPLIT)
                    .in(Form.BY_POSITIONS)
                    .onlyFor(Scope.NEIGHBOURS),
            new Strategy(Stage.LONG, WHOLE, Premises.ALL, Cases.SPLIT)
                    .in(Form.BY_POSITIONS)
                    .onlyFor(Scope.NEIGHBOURS),
            new Strategy(Stage.LONG, NARROW, Premises.NEEDED_OR_ALL, Cases.SPLIT).onlyFor(Scope.COUNTS),
            new Strategy(Stage.LONG, SENDERS, Premises.NEEDED_OR_ALL, Cases.SPLIT).onlyFor(Scope.COUNTS),
            new Strategy(Stage.LONG, LEAN, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, WHOLE, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, TRIPLES, Premises.NEEDED_OR_ALL, Cases.SPLIT).onlyFor(Scope.COUNTS),
            new Strategy(Stage.LONG, EAGER, Premises.NEEDED_OR_ALL, Cases.SPLIT),
            new Strategy(Stage.LONG, QUORUMS, Premises.NEEDED_OR_ALL, Cases.SPLIT).onlyFor(Scope.COUNTS),
            new Strategy(Stage.LONG, SIDES, Premises.NEEDED_OR_ALL, Cases.SPLIT).onlyFor(Scope.COUNTS),
            new Strategy(Stage.LAST, RICH, Premises.NEEDED_OR_ALL, Cases.SPLIT));

    /** One with the tier's preset, for any sequent as it is. */
    public Strategy(Stage stage, Tier tier, Premises premises, Cases cases) {
        this(stage, tier, preset(tier), premises, cases, Form.PLAIN, Scope.ANY, stage.isShort() ? 1 : 10);
    }

    /** The encoding that the tier names. */
    public static Encoding preset(Tier tier) {
        return switch (tier) {
            case LEAN -> Encoding.LEAN;
            case WHOLE -> Encoding.WHOLE;
            case TRIPLES -> Encoding.TRIPLES;
            case EAGER -> Encoding.EAGER;
            case RICH -> Encoding.RICH;
            case SENDERS -> Encoding.SENDERS;
            case NARROW -> Encoding.NARROW;
            case QUORUMS -> Encoding.QUORUMS;
            case SIDES -> Encoding.SIDES;
            case SPARSE -> Encoding.SPARSE;
            case SHALLOW -> Encoding.SHALLOW;
        };
    }

    private Strategy normalised() {
        return in(Form.NORMAL).with(Feature.GUARDS, Feature.TALLIES);
    }

    private Strategy with(Feature... more) {
        return new Strategy(stage, tier, encoding.with(more), premises, cases, form, scope, tenths);
    }

    private Strategy in(Form other) {
        return new Strategy(stage, tier, encoding, premises, cases, other, scope, tenths);
    }

    private Strategy taking(int other) {
        return new Strategy(stage, tier, encoding, premises, cases, form, scope, other);
    }

    private Strategy onlyFor(Scope other) {
        return new Strategy(stage, tier, encoding, premises, cases, form, other, tenths);
    }

    /** Whether it adds anything to the others for this sequent. */
    public boolean appliesTo(Sequent sequent) {
        return scope.includes(sequent);
    }

    @Override
    public String toString() {
        Stream<Feature> added =
                encoding.features().stream().filter(it -> !preset(tier).has(it)).sorted();
        return Stream.concat(Stream.of(stage, tier, premises, cases, form), added)
                .map(Object::toString)
                .collect(Collectors.joining(" "));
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
        /** All, but only if the strategy before ran out of instances: its normal form may have dropped too much. */
        ALL_IF_STUCK,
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
        /** As {@link #SPLIT}, but no witness is guessed for the goal. */
        UNGUESSED
    }
}
