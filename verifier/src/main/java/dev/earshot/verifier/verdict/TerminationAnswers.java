package dev.earshot.verifier.verdict;

import dev.earshot.specs.api.Internal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What a verification has found out about termination, besides its verdicts.
 *
 * @hidden
 */
@Internal
@NullMarked
public record TerminationAnswers(List<TerminationDiagnosis> diagnoses, List<DerivedRounds> derived) {
    /** Nothing. */
    public static final TerminationAnswers NONE = new TerminationAnswers(List.of(), List.of());

    /** Copies the lists. */
    public TerminationAnswers {
        diagnoses = List.copyOf(diagnoses);
        derived = List.copyOf(derived);
    }

    /** One diagnosis. */
    public static TerminationAnswers of(TerminationDiagnosis diagnosis) {
        return new TerminationAnswers(List.of(diagnosis), List.of());
    }

    /** These, and then the others. */
    public TerminationAnswers and(TerminationAnswers more) {
        return new TerminationAnswers(
                Stream.concat(diagnoses.stream(), more.diagnoses.stream()).toList(),
                Stream.concat(derived.stream(), more.derived.stream()).toList());
    }

    /** The diagnosis of the termination with this name, or of {@link TerminationDiagnosis#UNCLAIMED}. */
    public Optional<TerminationDiagnosis> diagnosisOf(String claim) {
        return diagnoses.stream().filter(it -> it.claim().equals(claim)).findFirst();
    }

    /** The good rounds that were derived for it. */
    public Optional<DerivedRounds> derivedFor(String claim) {
        return derived.stream().filter(it -> it.claim().equals(claim)).findFirst();
    }
}
