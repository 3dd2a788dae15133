package dev.earshot.cli.verify;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.report.Exit;
import dev.earshot.protocols.Catalog;
import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.UncheckedClaims;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.store.LemmaDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** Verifies a protocol for a command that goes on to deploy it, and decides whether it may run. */
@NullMarked
public final class ProtocolAdmission {
    @Option(names = "--allow-refuted", description = "Begin even with an algorithm that verify refutes.")
    boolean allowsRefuted;

    @Option(names = "--allow-unproved", description = "Begin even with an algorithm that verify leaves open.")
    boolean allowsUnproved;

    /** What the protocol is to run. */
    public enum Use {
        /** Runs in virtual time, which lose nobody's results. */
        EXPERIMENT,
        /** A new group or log, which needs a proof. */
        NEW,
        /** One that has decided before, and whose results have to stay readable. */
        STORED
    }

    /**
     * What is known of a protocol that may run.
     *
     * @param hasOpenMajority whether it may claim {@code decidesByMajority()} without a proof
     */
    public record Admitted(boolean isProved, boolean hasOpenMajority) {}

    /** For picocli. */
    public ProtocolAdmission() {}

    /**
     * Returns empty if the protocol is refuted and must not run.
     *
     * @param takesAnyInput whether to verify it without what it is given about its inputs
     * @throws InputException if it is not proved, and the use needs a proof
     */
    public Optional<Admitted> admit(Console console, Protocol<?> protocol, Use use, boolean takesAnyInput)
            throws InterruptedException {
        List<String> dropped = protocol.spec().given().stream()
                .filter(any -> takesAnyInput)
                .map(it -> it.name())
                .toList();
        if (dropped.isEmpty() && isProvedInTheBuild(protocol)) {
            return Optional.of(new Admitted(true, false));
        }
        Optional<Report> report = verify(console, without(dropped, console, protocol));
        Exit verdict = report.map(it -> Exit.ofCode(it.exitCode())).orElse(Exit.UNDECIDED);
        if (verdict == Exit.HOLDS && UncheckedClaims.problem(protocol).isEmpty()) {
            return Optional.of(new Admitted(true, false));
        }
        if (verdict == Exit.REFUTED) {
            console.err().println(Reports.of(List.of(report.orElseThrow())).summary());
        }
        if (verdict == Exit.REFUTED && use != Use.STORED && !allowsRefuted) {
            console.out()
                    .println("REFUTED: a run breaks a claim of " + protocol.name()
                            + ", so nothing is started with it; fix it, or give --allow-refuted");
            return Optional.empty();
        }
        String doubt = protocol.name() + (verdict == Exit.REFUTED ? " is refuted" : " is not proved")
                + ", so members may disagree and lose results; earshot verify says why";
        if (use == Use.NEW && !allowsRefuted && !allowsUnproved) {
            throw new InputException(doubt + "; to begin with it anyway, give --allow-unproved");
        }
        console.err().println("warning: " + doubt);
        boolean provesMajority = report.stream()
                .flatMap(it -> it.claims().stream())
                .anyMatch(it -> it.name().equals(MajorityClaim.NAME) && it.verdict() instanceof Verdict.Proved);
        return Optional.of(new Admitted(false, protocol.spec().claimsMajority() && !provesMajority));
    }

    private static boolean isProvedInTheBuild(Protocol<?> protocol) {
        return Catalog.entries().stream()
                .anyMatch(entry ->
                        entry.type().equals(protocol.type()) && entry.unproved().isEmpty());
    }

    private static <P extends RoundProcess<?, ?>> Protocol<P> without(
            List<String> given, Console console, Protocol<P> protocol) {
        if (!given.isEmpty()) {
            console.err()
                    .println("note: a log accepts arbitrary inputs, so " + protocol.name() + " is verified without "
                            + given);
        } else if (UncheckedClaims.problem(protocol).isEmpty()) {
            return protocol;
        }
        // the verifier takes claims that are given to it, and a refuted one must stop a new group in any case
        return protocol.withClaims(spec -> spec.include(protocol.spec(), name -> !given.contains(name)));
    }

    /** Verifies it with the cache and for the values of its parameters. Returns empty if the verifier cannot run. */
    private static Optional<Report> verify(Console console, Protocol<?> protocol) throws InterruptedException {
        try (Decided decided = new Decided(console, null);
                VerifyProgress told = new VerifyProgress(console, protocol, decided)) {
            Verifier verifier = new Verifier(
                            Options.usual(),
                            told,
                            SourceFolders.reader(console.directory()),
                            VerifyCommand.store(console))
                    .withLemmas(console.resolve(Path.of(LemmaDirectory.USUAL)), false);
            return Optional.of(told.during(
                    verifier::cancel,
                    () -> verifier.verify(protocol.parameters().isEmpty() ? protocol : protocol.fixed())));
        } catch (RuntimeException | AssertionError e) {
            // a store has to open even where the solver does not load
            console.err().println("warning: the verifier cannot run on " + protocol.name() + ": " + e.getMessage());
            return Optional.empty();
        }
    }
}
