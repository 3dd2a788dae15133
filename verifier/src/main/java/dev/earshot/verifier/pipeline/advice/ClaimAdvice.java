package dev.earshot.verifier.pipeline.advice;

import dev.earshot.verifier.verdict.Diagnosis;
import dev.earshot.verifier.verdict.Diagnosis.Cause;
import dev.earshot.verifier.verdict.Example;
import java.util.List;
import java.util.Optional;

/**
 * The advice on one open claim.
 *
 * @param next the one step to take, as a sentence
 * @param why replaces the reason of the verdict, which is then unknown: its counterexample violates a stated invariant
 */
public record ClaimAdvice(Diagnosis diagnosis, String next, Optional<String> why) {
    /** A step, with what speaks for it and the statements that it refers to. */
    record SuggestedStep(String evidence, String next, List<String> paste) {
        SuggestedStep(String evidence, String next) {
            this(evidence, next, List.of());
        }

        ClaimAdvice of(Cause cause, Optional<Example> example, List<String> details) {
            return new ClaimAdvice(new Diagnosis(cause, evidence, example, details, paste), next, Optional.empty());
        }

        ClaimAdvice of(Cause cause, Optional<Example> example) {
            return of(cause, example, List.of());
        }
    }

    ClaimAdvice because(String reason) {
        return new ClaimAdvice(diagnosis, next, Optional.of(reason));
    }
}
