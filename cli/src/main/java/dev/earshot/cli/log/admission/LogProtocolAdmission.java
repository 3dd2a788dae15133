package dev.earshot.cli.log.admission;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.report.Exit;
import dev.earshot.cli.verify.PreflightVerification;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.protocols.Catalog;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.UncheckedClaims;
import dev.earshot.verifier.variation.DecisionFacts;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Decides whether a protocol may run a log, and with which fast paths. */
public final class LogProtocolAdmission {
    @Option(names = "--allow-refuted", description = "Begin a new log even with a protocol that verify refutes.")
    boolean allowsRefuted;

    @Option(names = "--allow-unproved", description = "Begin a new log even with a protocol that verify leaves open.")
    boolean allowsUnproved;

    /** What the protocol is to run. */
    public enum Use {
        /** Runs in virtual time, which lose nobody's writes. */
        EXPERIMENT,
        /** A new log, which needs a proof. */
        NEW_LOG,
        /** A log that has decided slots before, which have to stay readable. */
        STORED_LOG
    }

    /** For picocli. */
    public LogProtocolAdmission() {}

    /**
     * The protocol with the fast paths that it has earned; empty if it is refuted and must not run.
     *
     * @throws InputException if it is not proved, and the use needs a proof
     */
    public Optional<SlotProtocol> admit(Console console, Protocol<?> protocol, Use use) throws InterruptedException {
        SlotProtocol slots = SlotProtocol.of(protocol);
        Exit verdict = protocol.spec().given().isEmpty() && isProvedInTheBuild(protocol) ? Exit.HOLDS : Exit.UNDECIDED;
        try {
            verdict = verdict == Exit.HOLDS
                    ? verdict
                    : PreflightVerification.verify(console, forAllInputs(console, protocol));
            if (verdict == Exit.HOLDS && UncheckedClaims.problem(protocol).isPresent()) {
                verdict = Exit.UNDECIDED;
            }
            if (verdict == Exit.HOLDS) {
                return Optional.of(DecisionFacts.of(protocol)
                        .map(facts -> slots.proved(facts.repeatableRounds(), facts.needsMajority(slots.earlyRound())))
                        .orElse(slots));
            }
        } catch (RuntimeException | AssertionError e) {
            // a store has to open even where the solver does not load
            console.err().println("warning: the verifier cannot run on " + protocol.name() + ": " + e.getMessage());
        }
        if (verdict == Exit.REFUTED && use != Use.STORED_LOG && !allowsRefuted) {
            console.out()
                    .println("REFUTED: a run breaks a claim of " + protocol.name()
                            + ", so no log is started with it; fix it, or give --allow-refuted");
            return Optional.empty();
        }
        if (verdict != Exit.HOLDS && use == Use.NEW_LOG && !allowsRefuted && !allowsUnproved) {
            throw new InputException(protocol.name() + " is not proved, so members may disagree and lose writes;"
                    + " earshot verify says why; to begin a log with it anyway, give --allow-unproved");
        }
        if (verdict != Exit.HOLDS) {
            console.err()
                    .println(
                            "warning: " + protocol.name() + (verdict == Exit.REFUTED ? " is refuted" : " is not proved")
                                    + ", so members may disagree and lose writes; earshot verify says why");
        }
        return Optional.of(slots);
    }

    private static <P extends RoundProcess<?, ?>> Protocol<P> forAllInputs(Console console, Protocol<P> protocol) {
        List<String> given =
                protocol.spec().given().stream().map(it -> it.name()).toList();
        if (!given.isEmpty()) {
            console.err()
                    .println("note: a log accepts arbitrary inputs, so " + protocol.name() + " is verified without "
                            + given);
        } else if (UncheckedClaims.problem(protocol).isEmpty()) {
            return protocol;
        }
        // the verifier takes claims that are given to it, and a refuted one must stop a new log in any case
        return protocol.withClaims(spec -> spec.include(protocol.spec(), name -> !given.contains(name)));
    }

    private static boolean isProvedInTheBuild(Protocol<?> protocol) {
        return Catalog.entries().stream()
                .anyMatch(entry ->
                        entry.type().equals(protocol.type()) && entry.unproved().isEmpty());
    }
}
