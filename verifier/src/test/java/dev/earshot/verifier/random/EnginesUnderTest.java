package dev.earshot.verifier.random;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.ExplorationOptions.Budget;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.Optional;

/** The verifier and the explorer with small budgets. A test plants a fault by overriding a method. */
class EnginesUnderTest {
    /** The bounds of an exploration. */
    static final int ROUNDS = 3;

    static final int VALUES = 2;

    /** Little: what cannot be proved quickly is not the point here. */
    private static final Effort LITTLE = new Effort(300_000, 1_000_000);

    private static final Options VERIFYING = new Options(
            new Settings(
                    Settings.USUAL.attempts().stream()
                            .limit(2)
                            .map(usual -> new Settings.Attempt(usual.tier(), LITTLE, 0))
                            .toList(),
                    new Effort(500_000, 500_000),
                    1,
                    2,
                    2),
            new Effort(200_000, 200_000),
            400_000,
            400_000,
            2,
            2,
            10,
            1,
            1,
            1,
            false);

    private static final Budget BUDGET = new Budget(200, 1L << 28, Optional.empty(), 2_000);

    Report verify(Protocol<?> protocol) {
        return new Verifier(VERIFYING, Progress.none(), Reader.create()).verify(protocol);
    }

    /** @throws ProtocolException if it cannot be explored, as where a claim throws */
    Exploration explore(Protocol<?> protocol, int n) {
        return Explorer.explore(
                protocol,
                ExplorationOptions.of(n)
                        .withValues(VALUES)
                        .withRounds(ROUNDS)
                        .withThreads(1)
                        .withBudget(BUDGET));
    }
}
