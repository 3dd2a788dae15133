package dev.earshot.verifier.crosscheck;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.guards.MiniatureProtocol;
import dev.earshot.verifier.transition.DeepStack;
import dev.earshot.verifier.validation.WholeRunValidation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Validates the reader on code that only large groups, late phases or long collections reach. It reads each {@link
 * MiniatureProtocol} of the algorithm, and compares it with its running code. The claims may be false of such a copy, but the
 * reader must be right about any code that it admits.
 */
@NullMarked
final class MiniatureCrossCheck implements CrossCheck {
    private static final List<Integer> SIZES = List.of(2, 3, 5);
    private static final int PHASES = 7;

    /** The effort for comparing one run with the relation, in the units of a meter. */
    private static final long EFFORT = 500_000;

    private final ReadProtocol<?> original;

    /** Which copies could not be compared. */
    private record LeftOut(List<String> notes) {}

    MiniatureCrossCheck(ReadProtocol<?> original) {
        this.original = original.withFewerCases();
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        Optional<String> obstacle = proofs.claims().obstacle(original.scheduler());
        if (obstacle.isPresent()) {
            return CheckResult.skipped(obstacle.get());
        }
        Options options = original.options();
        if (options.validationCases() == 0) {
            return CheckResult.skipped("the options ask for no cases");
        }
        LeftOut leftOut = original.results()
                .of(
                        LeftOut.class,
                        () -> List.of(original.code().ofAll(), options.validationCases(), options.validationSeed()))
                .orElse(() -> new LeftOut(MiniatureProtocol.of(original.protocol()).stream()
                        .filter(copy -> !isCompared(copy))
                        .map(copy -> "code that only large numbers reach may not be validated, since " + copy
                                + " cannot be made or read")
                        .toList()));
        return CheckResult.of(leftOut.notes());
    }

    private boolean isCompared(MiniatureProtocol copy) {
        try {
            return copy.load().map(it -> isCompared(it)).orElse(false);
        } catch (AssertionError difference) {
            throw new AssertionError("in " + copy + ", " + difference.getMessage(), difference);
        }
    }

    private <P extends RoundProcess<?, ?>> boolean isCompared(Protocol<P> copy) {
        Reading reading = original.setup().reader().read(copy);
        if (reading.read().isEmpty()) {
            return false;
        }
        ReadingValidation.gaps(
                new ReadProtocol<>(copy, reading, original.setup(), original.results(), original.scheduler())
                        .withFewerCases());
        long seed = original.options().validationSeed();
        int rounds = copy.roundOrder().opening() + PHASES * copy.roundOrder().perPhase();
        return DeepStack.call(() -> {
            WholeRunValidation<P> runs =
                    new WholeRunValidation<>(copy, reading.read().orElseThrow().model(), reading.constants());
            SIZES.forEach(n -> runs.drawn(n, rounds, seed + n, EFFORT));
            return true;
        });
    }
}
