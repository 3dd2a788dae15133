package dev.earshot.cli.verify;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.RunFiles;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.report.Replays;
import dev.earshot.verifier.report.Reports;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

/** The runs that a verification shows, in files that replay reads. */
final class KeptRuns {
    private final RunFiles files;
    private final Map<Trace, String> commands = new IdentityHashMap<>();

    KeptRuns(RunFiles files) {
        this.files = files;
    }

    /**
     * Writes every run and every step that breaks a claim to a file of its own, unless it has one.
     *
     * @throws InputException if one cannot be written
     */
    void keep(Protocol<?> protocol, Report report) {
        report.claims().forEach(claim -> keep(protocol, claim));
        report.details()
                .terminations()
                .diagnoses()
                .forEach(it -> it.lasso().ifPresent(lasso -> keep(protocol, it.nameOfLasso(), lasso)));
    }

    /** The same for one claim. */
    void keep(Protocol<?> protocol, ClaimReport claim) {
        broken(claim.verdict()).ifPresent(trace -> keep(protocol, claim.name(), trace));
    }

    private void keep(Protocol<?> protocol, String name, Trace trace) {
        commands.computeIfAbsent(trace, any -> files.keep(protocol, name, trace).replay());
    }

    private static Optional<Trace> broken(Verdict verdict) {
        if (verdict instanceof Verdict.Refuted refuted) {
            return Optional.of(refuted.trace());
        }
        return verdict instanceof Verdict.NotInductive step ? Optional.of(step.step()) : Optional.empty();
    }

    /** The reports with the commands that replay what was kept. */
    Reports named(Reports reports) {
        return reports.replayedBy(replays());
    }

    /** The commands that replay what was kept. */
    Replays replays() {
        return run -> Optional.ofNullable(commands.get(run));
    }
}
