package dev.earshot.verifier.pipeline.crosscheck;

import java.util.function.Function;

/**
 * The table of cross-checks. No report calls a claim {@code PROVED} without a {@link CheckResult} from every row.
 *
 * <p>Each row is described by what it tests. It tests that within a budget, so it can find a fault, but does not show
 * that there is none; where it leaves something out, its result is partial.
 *
 * <p>The rows are awaited in this order. To add a check, implement {@link CrossCheck} and add a row. {@code
 * RequiredCheckTest} then does not compile until it has a fault that the new row catches.
 */
public enum RequiredCheck {
    /** No run that the searches beside the proofs have found breaks a claim whose obligations are proved. */
    SEARCHED_RUNS(Target.PROOFS, subject -> new SearchedRunCrossCheck()),

    /**
     * No proved obligation has a counterexample in a small group, in an encoding without quantifiers. Obligations with
     * several alternatives are not searched.
     */
    BOUNDED_CHECK(Target.PROOFS, BoundedCrossCheck::new),

    /** Each obligation that was proved with earlier rounds says no more than its single rounds do, on random rounds. */
    COMPOSITION(Target.PROOFS, CompositionCrossCheck::new),

    /** The proved claims hold when the real code is model checked in the smallest groups. */
    EXPLORATION(Target.PROOFS, ExplorationCrossCheck::new),

    /** The proved claims hold on random runs of up to about 13 processes, and each step agrees with the relation. */
    WHOLE_RUNS(Target.PROOFS, WholeRunCrossCheck::new),

    /** What is proved of told results holds on random runs of small groups, whoever is told and whenever. */
    TOLD_RESULTS(Target.PROOFS, ToldResultCrossCheck::new),

    /** The relation as it was read and its simplified form are equivalent in small groups. */
    SIMPLIFICATION(Target.READING, SimplificationCrossCheck::new),

    /** Both forms of the relation, and of each claim, agree with the running code on random single steps. */
    TRANSLATION(Target.READING, TranslationCrossCheck::new),

    /** The premises that the verifier adds to obligations hold on executed steps with extreme values. */
    PREMISES(Target.READING, PremiseCrossCheck::new),

    /**
     * Copies of the code with small numbers or forced branches are read rightly too, so that each branch is reached. They run
     * with all log levels on.
     */
    MINIATURES(Target.READING, MiniatureCrossCheck::new),

    /** If the user names a second solver: neither that solver nor the kernel rejects a proof. */
    SECOND_SOLVER(Target.PROOFS, SecondSolverCrossCheck::new);

    /** What a check would find to be wrong. */
    public enum Target {
        /** The logic that was made of the class files. Such a fault can cause any other. */
        READING,
        /** The proofs, whatever the cause. */
        PROOFS
    }

    private final Target target;

    @SuppressWarnings("ImmutableEnumChecker") // the factories have no state
    private final Function<ReadProtocol<?>, CrossCheck> factory;

    RequiredCheck(Target target, Function<ReadProtocol<?>, CrossCheck> factory) {
        this.target = target;
        this.factory = factory;
    }

    Target target() {
        return target;
    }

    /** The check for one verification. It has not begun. */
    CrossCheck of(ReadProtocol<?> subject) {
        return factory.apply(subject);
    }
}
