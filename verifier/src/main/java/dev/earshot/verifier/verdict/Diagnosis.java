package dev.earshot.verifier.verdict;

import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Why a claim is open, as far as that is known. The next step is the hint of the claim's verdict.
 *
 * @param cause the likelier cause
 * @param evidence what speaks for that cause, as a sentence
 * @param example a state that shows the problem; absent if the verdict has an executed run, or no state is known
 * @param details further sentences, such as the two messages of a tie
 * @param paste Java statements for {@code specify} that the hint refers to; usually none
 */
public record Diagnosis(
        Cause cause, String evidence, Optional<Example> example, List<String> details, List<String> paste) {
    /**
     * The evidence that leaves no doubt about the cause.
     *
     * @hidden
     */
    @Internal
    public static String unreachable() {
        return "its negation is proved for all n from the invariants, so no run reaches it if they hold";
    }

    /** Where the reason for an open claim lies. */
    public enum Cause {
        /** In the specification or the code: the claim is false, or does not follow from what is stated. */
        CLAIM,
        /** In the prover: nothing speaks against the claim, but no proof or run was found. */
        PROVER;

        /** The name for programs: {@code claim} or {@code prover}. */
        public String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Copies the lists. */
    public Diagnosis {
        details = List.copyOf(details);
        paste = List.copyOf(paste);
    }

    /** The example, the details and the cause as lines of text. The hint and the statements to paste follow them. */
    public List<String> lines() {
        List<String> lines = new ArrayList<>();
        example.ifPresent(state -> lines.addAll(state.lines()));
        lines.addAll(details);
        lines.add((evidence.equals(unreachable()) ? "cause: " : "likelier cause: the " + cause.id() + "; ") + evidence);
        return lines;
    }
}
