package dev.earshot.verifier.bytecode;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.parts.SequencePart;
import dev.earshot.verifier.bytecode.classes.ReadingTrace;
import dev.earshot.verifier.bytecode.classes.Refusal;
import dev.earshot.verifier.bytecode.classes.UnreadableProtocolException;
import dev.earshot.verifier.logic.transition.RoundSystem;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of reading an algorithm: its transition system, or all the reasons why there is none.
 *
 * @param read the system as the code says it, before what is known about null references is used; absent if there are
 *     refusals
 * @param system the system to be proved; absent if there are refusals
 * @param refusals everything that cannot be read
 * @param notes what a reader of reports should know besides
 * @param constants the integers, as {@code Long}, and strings in the class files of the algorithm, whether or not the
 *     relations use them
 * @param varyingParts the parts of a sequence that depend on its parameters
 * @param trace where the cross-checks are to look
 * @hidden
 */
@Internal
public record Reading(
        Optional<RoundSystem> read,
        Optional<RoundSystem> system,
        List<Refusal> refusals,
        List<String> notes,
        Set<Object> constants,
        Set<SequencePart> varyingParts,
        ReadingTrace trace) {
    /** Copies the collections. */
    public Reading {
        notes = List.copyOf(notes);
        constants = Set.copyOf(constants);
        varyingParts = Set.copyOf(varyingParts);
        refusals = List.copyOf(refusals);
    }

    /**
     * The system.
     *
     * @throws UnreadableProtocolException if there is none
     */
    public RoundSystem orElseThrow() {
        return system.orElseThrow(() -> new UnreadableProtocolException(refusals));
    }
}
