package dev.earshot.verifier.pipeline.derivation.search;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Good rounds that a search has found.
 *
 * @param thresholds what the bits of the conditions stand for, as text
 * @param stable what every round gives on the weakest stable network that suffices
 * @param met the thresholds that the live processes meet there, as bits
 */
@NullMarked
public record FoundRounds(List<RoundCondition> rounds, List<String> thresholds, RoundCondition stable, int met) {
    /** Copies the lists. */
    public FoundRounds {
        rounds = List.copyOf(rounds);
        thresholds = List.copyOf(thresholds);
    }
}
