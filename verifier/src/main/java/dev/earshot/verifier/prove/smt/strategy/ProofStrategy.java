package dev.earshot.verifier.prove.smt.strategy;

import static dev.earshot.verifier.prove.reduction.Tier.EAGER;
import static dev.earshot.verifier.prove.reduction.Tier.LEAN;
import static dev.earshot.verifier.prove.reduction.Tier.NARROW;
import static dev.earshot.verifier.prove.reduction.Tier.QUORUMS;
import static dev.earshot.verifier.prove.reduction.Tier.RICH;
import static dev.earshot.verifier.prove.reduction.Tier.SENDERS;
import static dev.earshot.verifier.prove.reduction.Tier.WHOLE;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * One way to search for a proof. No strategy can prove what is false, so the table decides only what is found, and how
 * soon.
 *
 * @param name under which it is traced; it stays when the table changes
 * @param tier whose budget and seed it takes from the settings
 * @param tenths how much of that budget one check may use
 */
public record ProofStrategy(
        String name,
        Stage stage,
        Tier tier,
        ClauseEncoding encoding,
        Premises premises,
        CaseSplitting cases,
        SequentPreprocessing form,
        StrategyApplicability scope,
        int tenths) {
    /** The right strategy is usually quick and a wrong one takes all its budget, so all are first tried briefly. */
    public static final List<ProofStrategy> TABLE = List.of(
            byModels("first/laws", Stage.FIRST, 6).byLaws(Premises.LAWS_OF_WHOLES),
            new ProofStrategy("first/senders", Stage.FIRST, SENDERS, Premises.ALL, CaseSplitting.SPLIT)
                    .onlyFor(StrategyApplicability.SEVERAL_ROUNDS_WITH_LIARS),
            byModels("first/models", Stage.FIRST, 6).onlyFor(StrategyApplicability.SEVERAL_ROUNDS),
            new ProofStrategy("first/large-sets", Stage.FIRST, NARROW, Premises.ALL, CaseSplitting.BY_SOLVER)
                    .normalised()
                    .with(EncodingFeature.LARGE_SETS),
            new ProofStrategy("first/narrow", Stage.FIRST, NARROW, Premises.ALL_IF_STUCK, CaseSplitting.SPLIT),
            byModels("short/models", Stage.SHORT, 3),
            byModels("short/laws-of-parts", Stage.SHORT, 10).byLaws(Premises.LAWS_OF_PARTS),
            byModels("short/candidates", Stage.SHORT, 3)
                    .in(SequentPreprocessing.CANDIDATES)
                    .onlyFor(StrategyApplicability.GOAL_OF_POSITIONS),
            byModels("short/models-of-phase", Stage.SHORT, 10).onlyFor(StrategyApplicability.SEVERAL_ROUNDS),
            new ProofStrategy("short/quorums-normal", Stage.SHORT, QUORUMS, Premises.ALL, CaseSplitting.SPLIT)
                    .normalised()
                    .onlyFor(StrategyApplicability.COUNTS),
            new ProofStrategy("short/progressions", Stage.SHORT, NARROW, Premises.ALL, CaseSplitting.SPLIT)
                    .normalised()
                    .with(EncodingFeature.PROGRESSIONS)
                    .taking(4)
                    .onlyFor(StrategyApplicability.COUNTS),
            new ProofStrategy("short/subgroups", Stage.SHORT, SENDERS, Premises.ALL, CaseSplitting.SPLIT)
                    .normalised()
                    .with(EncodingFeature.PROGRESSIONS, EncodingFeature.SUBGROUPS)
                    .onlyFor(StrategyApplicability.POSITIONS),
            new ProofStrategy("short/double-counting", Stage.SHORT, QUORUMS, Premises.ALL, CaseSplitting.SPLIT)
                    .normalised()
                    .with(EncodingFeature.DOUBLE_COUNTING)
                    .onlyFor(StrategyApplicability.RELATIONS),
            byModels("long/models", Stage.LONG, 20).from(Premises.NEEDED_OR_ALL),
            new ProofStrategy("long/eager", Stage.LONG, EAGER, Premises.NEEDED_OR_ALL, CaseSplitting.SPLIT),
            new ProofStrategy("last/rich", Stage.LAST, RICH, Premises.NEEDED_OR_ALL, CaseSplitting.SPLIT));

    /** The strategies that prove the laws of quorums. What models leave open is mostly the size of a subgroup. */
    public static final List<ProofStrategy> FOR_LAWS = TABLE.stream()
            .filter(it -> it.stage.isShort() && !it.premises.namesQuorums())
            .sorted(Comparator.comparing((ProofStrategy it) -> !it.encoding.has(EncodingFeature.BY_MODELS))
                    .thenComparing(it -> !it.encoding.has(EncodingFeature.PROGRESSIONS)))
            .toList();

    /** The strategy that proves a law of quorums by counting alone. */
    public static final List<ProofStrategy> BY_COUNTING = List.of(byModels("short/models", Stage.SHORT, 3));

    /** The strategy that proves a law of quorums from those of their parts. */
    public static final List<ProofStrategy> BY_PARTS =
            TABLE.stream().filter(it -> it.premises == Premises.LAWS_OF_PARTS).toList();

    /** Goes on with a search by models that its budget has ended, once small groups have no counterexample. */
    public static final ProofStrategy MODELS_CONTINUED = byModels("short/models-continued", Stage.SHORT, 20);

    /**
     * The short strategies that are worth trying on a composed obligation which inference can cut instead. The others seldom
     * follow several rounds, and take long to fail.
     */
    public static List<ProofStrategy> beforeCutting(Sequent sequent) {
        boolean isOfOneRound = !StrategyApplicability.SEVERAL_ROUNDS.includes(sequent);
        return TABLE.stream()
                .filter(it -> it.stage == Stage.FIRST
                        || (it.stage == Stage.SHORT && (isOfOneRound || it.encoding.has(EncodingFeature.BY_MODELS))))
                .toList();
    }

    /**
     * Those of these strategies that are tried before any group is searched: the first ones, and one search by models. They
     * prove nearly all true obligations, for less than it costs to find no counterexample.
     */
    public static List<ProofStrategy> opening(List<ProofStrategy> strategies) {
        Optional<ProofStrategy> byModels = strategies.stream()
                .filter(it -> it.encoding.has(EncodingFeature.BY_MODELS) && !it.premises.namesQuorums())
                .findFirst();
        return strategies.stream()
                .filter(it -> it.stage == Stage.FIRST || byModels.equals(Optional.of(it)))
                .toList();
    }

    /** One with the tier's preset, for any sequent as it is. */
    public ProofStrategy(String name, Stage stage, Tier tier, Premises premises, CaseSplitting cases) {
        this(
                name,
                stage,
                tier,
                preset(tier),
                premises,
                cases,
                SequentPreprocessing.PLAIN,
                StrategyApplicability.ANY,
                stage.isShort() ? 1 : 10);
    }

    /** The encoding that the tier names. */
    public static ClauseEncoding preset(Tier tier) {
        return switch (tier) {
            case LEAN -> ClauseEncoding.LEAN;
            case WHOLE -> ClauseEncoding.WHOLE;
            case EAGER -> ClauseEncoding.EAGER;
            case RICH -> ClauseEncoding.RICH;
            case SENDERS -> ClauseEncoding.SENDERS;
            case NARROW -> ClauseEncoding.NARROW;
            case QUORUMS -> ClauseEncoding.QUORUMS;
        };
    }

    private static ProofStrategy byModels(String name, Stage stage, int tenths) {
        return new ProofStrategy(name, stage, QUORUMS, Premises.ALL, CaseSplitting.BY_SOLVER)
                .with(EncodingFeature.BY_MODELS)
                .taking(tenths);
    }

    private ProofStrategy normalised() {
        return in(SequentPreprocessing.NORMAL).with(EncodingFeature.GUARDS, EncodingFeature.TALLIES);
    }

    private ProofStrategy with(EncodingFeature... more) {
        return new ProofStrategy(name, stage, tier, encoding.with(more), premises, cases, form, scope, tenths);
    }

    private ProofStrategy in(SequentPreprocessing other) {
        return new ProofStrategy(name, stage, tier, encoding, premises, cases, other, scope, tenths);
    }

    private ProofStrategy from(Premises other) {
        return new ProofStrategy(name, stage, tier, encoding, other, cases, form, scope, tenths);
    }

    private ProofStrategy byLaws(Premises laws) {
        return from(laws).onlyFor(StrategyApplicability.QUORUM_SYSTEMS);
    }

    private ProofStrategy taking(int other) {
        return new ProofStrategy(name, stage, tier, encoding, premises, cases, form, scope, other);
    }

    private ProofStrategy onlyFor(StrategyApplicability other) {
        return new ProofStrategy(name, stage, tier, encoding, premises, cases, form, other, tenths);
    }

    /** Whether it adds anything to the others for this sequent. */
    public boolean appliesTo(Sequent sequent) {
        return scope.includes(sequent);
    }

    @Override
    public String toString() {
        return name;
    }

    /** How far a search has come. */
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

    /** Which hypotheses the solver gets. */
    public enum Premises {
        /** All of them. */
        ALL,
        /** All, but only if the strategy before ran out of instances: its normal form may have dropped too much. */
        ALL_IF_STUCK,
        /**
         * Those without which a small group has a counterexample, so that a needless invariant cannot distract the solver.
         * Then all, if it runs out of instances: only larger groups may need the others.
         */
        NEEDED_OR_ALL,

        /** All, with a name for each part of a quorum's test, and the laws that are proved of these parts. */
        LAWS_OF_PARTS,

        /** The same, with the laws of the whole tests in place of those. */
        LAWS_OF_WHOLES;

        /** Whether the tests of quorums are replaced by names. */
        public boolean namesQuorums() {
            return this == LAWS_OF_PARTS || this == LAWS_OF_WHOLES;
        }
    }

    /** Who distinguishes the cases of a hypothesis that is a disjunction with quantifiers. */
    public enum CaseSplitting {
        /** The solver, in one check. That is cheaper where the hypothesis is irrelevant. */
        BY_SOLVER,
        /** Each case is a leaf, in which its witnesses are constants. */
        SPLIT
    }
}
