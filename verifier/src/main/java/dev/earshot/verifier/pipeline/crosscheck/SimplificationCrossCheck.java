package dev.earshot.verifier.pipeline.crosscheck;

import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.validation.SimplificationCheck;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;

/** Searches small groups for a difference between the system as it was read and the simplified one that is proved. */
final class SimplificationCrossCheck implements CrossCheck {
    private final ReadProtocol<?> subject;
    private Optional<Future<List<String>>> task = Optional.empty();

    /** Where the two forms of a part could not be compared. */
    private record Gaps(List<String> notes) {}

    SimplificationCrossCheck(ReadProtocol<?> subject) {
        this.subject = subject;
    }

    @Override
    public void startOnReading() {
        if (task.isEmpty()) {
            task = Optional.of(subject.scheduler()
                    .later(
                            "validation of the simplifier",
                            () -> SimplificationCheck.of(subject.asRead(), subject.simplified()).stream()
                                    .flatMap(part -> compare(part).notes().stream())
                                    .toList()));
        }
    }

    private Gaps compare(SimplificationCheck.Equivalence part) {
        Settings proving = subject.options().proving();
        return subject.results()
                .of(Gaps.class, () -> List.of(part, proving))
                .orElse(() -> new Gaps(part.gap(subject.scheduler().proverForChecks(proving)).stream()
                        .toList()));
    }

    /**
     * Completes the comparison, and returns a note for each part that could not be compared.
     *
     * @throws AssertionError if the forms differ
     */
    List<String> gaps() {
        startOnReading();
        return Workers.result(task.orElseThrow());
    }

    @Override
    public CheckResult await(ProofsToCheck proofs, CheckCoverage coverage) {
        return CheckResult.of(gaps());
    }

    @Override
    public void awaitStarted() {
        task.ifPresent(Workers::result);
    }
}
