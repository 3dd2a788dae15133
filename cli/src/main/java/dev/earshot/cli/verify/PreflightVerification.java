package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.report.Exit;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.store.LemmaDirectory;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Verifies a protocol for a command that goes on to run it. */
@NullMarked
public final class PreflightVerification {
    private PreflightVerification() {}

    /** Verifies it with the cache and for the values of its parameters. The report of a refutation goes to stderr. */
    public static Exit verify(Console console, Protocol<?> protocol) throws InterruptedException {
        try (Decided decided = new Decided(console, null);
                VerifyProgress told = new VerifyProgress(console, protocol, decided)) {
            Verifier verifier = new Verifier(
                            Options.usual(),
                            told,
                            SourceFolders.reader(console.directory()),
                            VerifyCommand.store(console))
                    .withLemmas(console.resolve(Path.of(LemmaDirectory.USUAL)), false);
            Report report = told.during(
                    verifier::cancel,
                    () -> verifier.verify(protocol.parameters().isEmpty() ? protocol : protocol.fixed()));
            Exit exit = Exit.ofCode(report.exitCode());
            if (exit == Exit.REFUTED) {
                console.err().println(Reports.of(List.of(report)).summary());
            }
            return exit;
        }
    }
}
