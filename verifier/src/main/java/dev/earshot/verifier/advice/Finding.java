package dev.earshot.verifier.advice;

import dev.earshot.verifier.diagnosis.Diagnosis;
import dev.earshot.verifier.diagnosis.Diagnosis.Cause;
import dev.earshot.verifier.diagnosis.Example;
import java.util.List;
import java.util.Optional;

/**
 * The advice on one open claim.
 *
 * @param next the one step to take, as a sentence
 * @param why replaces the reason of the verdict, which is then unknown: its counterexample violates a stated invariant
 */
public record Finding(Diagnosis diagnosis, String next, Optional<String> why) {
    /** A step, with what speaks for it and the statements that it refers to. */
    record Step(String evidence, String next, List<String> paste) {
        Step(String evidence, String next) {
            this(evidence, next, List.of());
        }

        Finding of(Cause cause, Optional<Example> example, List<String> details) {
            return new Finding(new Diagnosis(cause, evidence, example, details, paste), next, Optional.empty());
        }

        Finding of(Cause cause, Optional<Example> example) {
            return of(cause, example, List.of());
        }
    }

    Finding because(String reason) {
        return new Finding(diagnosis, next, Optional.of(reason));
    }
}
