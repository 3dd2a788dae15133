package dev.earshot.cli.log.admission;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.cli.verify.ProtocolAdmission;
import dev.earshot.cli.verify.ProtocolAdmission.Use;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.variation.DecisionFacts;
import java.util.Optional;
import picocli.CommandLine.Mixin;

/** Decides whether a protocol may run a log, and with which fast paths. */
public final class LogProtocolAdmission {
    @Mixin
    ProtocolAdmission admission = new ProtocolAdmission();

    /** For picocli. */
    public LogProtocolAdmission() {}

    /**
     * The protocol with the fast paths that it has earned; empty if it is refuted and must not run.
     *
     * @throws InputException if it is not proved, and the use needs a proof
     */
    public Optional<SlotProtocol> admit(Console console, Protocol<?> protocol, Use use) throws InterruptedException {
        SlotProtocol slots = SlotProtocol.of(protocol);
        return admission
                .admit(console, protocol, use, true)
                .map(it -> it.isProved() ? fast(console, protocol, slots) : slots);
    }

    private static SlotProtocol fast(Console console, Protocol<?> protocol, SlotProtocol slots) {
        try {
            return DecisionFacts.of(protocol)
                    .map(facts -> slots.proved(facts.repeatableRounds(), facts.needsMajority(slots.earlyRound())))
                    .orElse(slots);
        } catch (RuntimeException | AssertionError e) {
            console.err().println("warning: the verifier cannot run on " + protocol.name() + ": " + e.getMessage());
            return slots;
        }
    }
}
