package dev.earshot.verifier.variation;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Report.Refusal;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.List;
import java.util.Optional;

/** The relations read from an algorithm's code, and its proof obligations. Nothing has been proved. */
public final class Extract {
    private final String className;
    private final List<Refusal> refusals;
    private final Optional<RoundSystem> system;
    private final List<ProofObligation> obligations;

    private Extract(String className, Reading reading) {
        this.className = className;
        this.refusals = reading.refusals().stream()
                .map(refusal -> new Refusal(Place.of(className, refusal.where()), refusal.toString()))
                .toList();
        this.system = reading.system();
        this.obligations = system.map(Obligations::of).orElse(List.of());
    }

    /** Reads an algorithm. */
    public static Extract of(Reader reader, Protocol<?> protocol) {
        return new Extract(protocol.type().getName(), reader.read(protocol));
    }

    /** Why the code cannot be read; if there are refusals, everything else is empty. */
    public List<Refusal> refusals() {
        return refusals;
    }

    /** The relations as text, ending in a newline; empty if the code was refused. */
    public String relations() {
        return system.map(RoundSystem::print).orElse("");
    }

    /** The obligations, in the order in which reports show it. */
    public List<Goal> goals() {
        return obligations.stream()
                .map(obligation -> new Goal(
                        obligation.name(),
                        obligation.words(),
                        obligation.claim(),
                        Place.of(className, obligation.where())))
                .toList();
    }

    /**
     * One obligation.
     *
     * @param name identifies it in its algorithm
     * @param words what people read
     * @param claim the claim that it belongs to
     * @param where the line of the claim, or of the operation that must be defined
     */
    public record Goal(String name, String words, String claim, Place where) {}
}
