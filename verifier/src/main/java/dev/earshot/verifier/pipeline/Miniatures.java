package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Backend;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.bytecode.guards.Miniature;
import dev.earshot.verifier.session.Scheduler;
import dev.earshot.verifier.store.ProtocolCode;
import dev.earshot.verifier.store.Results;
import dev.earshot.verifier.transition.DeepStack;
import dev.earshot.verifier.validation.RunCase;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Validates the reader on code that only large groups, late phases or long collections reach. It reads each {@link
 * Miniature} of the algorithm, and compares it with its running code. The claims may be false of such a copy, but the
 * reader must be right about any code that it admits.
 */
@NullMarked
final class Miniatures {
    private static final List<Integer> SIZES = List.of(2, 3, 5);
    private static final int PHASES = 7;

    /** The effort for comparing one run with the relation, in the units of a meter. */
    private static final long EFFORT = 500_000;

    private final Backend.Setup setup;
    private final Options options;
    private final Results results;
    private final Scheduler scheduler;

    /** Which copies could not be compared. */
    private record LeftOut(List<String> notes) {}

    Miniatures(Backend.Setup setup, Results results, Scheduler scheduler) {
        this.setup = setup;
        this.options = setup.options().validating((int) ((setup.options().validationCases() + 3L) / 4));
        this.results = results;
        this.scheduler = scheduler;
    }

    /**
     * Makes the comparisons, and returns a note for each that cannot be made.
     *
     * @throws AssertionError if a copy differs from what was read of it
     */
    List<String> validate(Protocol<?> protocol, ProtocolCode code) {
        if (options.validationCases() == 0) {
            return List.of();
        }
        return results.of(
                        LeftOut.class, () -> List.of(code.ofAll(), options.validationCases(), options.validationSeed()))
                .orElse(() -> new LeftOut(Miniature.of(protocol).stream()
                        .filter(copy -> !isCompared(copy))
                        .map(copy -> "code that only large numbers reach may not be validated, since " + copy
                                + " cannot be made or read")
                        .toList()))
                .notes();
    }

    private boolean isCompared(Miniature copy) {
        try {
            return copy.load().map(it -> isCompared(it)).orElse(false);
        } catch (AssertionError difference) {
            throw new AssertionError("in " + copy + ", " + difference.getMessage(), difference);
        }
    }

    private <P extends RoundProcess<?, ?>> boolean isCompared(Protocol<P> copy) {
        Reading reading = setup.reader().read(copy);
        if (reading.read().isEmpty()) {
            return false;
        }
        new Translation<>(copy, reading, new ProtocolCode(copy), options, results, scheduler).await();
        int rounds = copy.roundOrder().opening() + PHASES * copy.roundOrder().perPhase();
        return DeepStack.call(() -> {
            RunCase<P> runs = new RunCase<>(copy, reading.read().orElseThrow().model(), reading.constants());
            SIZES.forEach(n -> runs.drawn(n, rounds, options.validationSeed() + n, EFFORT));
            return true;
        });
    }
}
