package dev.earshot.verifier.independence;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.transition.DeepStack;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What an algorithm and its claims use the number of the phase for, shown from the relation read from the code.
 *
 * @param kind how
 * @param fields by index, the state fields that hold numbers of phases, where it uses clocks
 * @param coordinators by which numbers coordinators are asked for
 */
public record Phases(Kind kind, List<Integer> fields, Numbering coordinators) {
    /** How numbers of phases are used. */
    public enum Kind {
        /** Only to ask for the coordinator of the phase, or of the next one. */
        NOTHING,
        /**
         * As clocks: they are stored in int fields and compared with each other, with 0, and with the next phase
         * number. A comparison with the current phase may only test whether they equal the next one.
         */
        CLOCKS,
        /** For something else, or for an unknown purpose. */
        ANYTHING
    }

    /** How the numbers of coordinators depend on the phase. */
    public enum Numbering {
        /** Nothing depends on who coordinates, though code such as {@code enough} may ask. */
        UNUSED,
        /** Not at all. */
        CONSTANT,
        /** Each is the phase, or the next one. */
        BY_PHASE,
        /** In any way; the kind is then {@link Kind#ANYTHING}. */
        ANY;

        Numbering and(Numbering other) {
            return this == UNUSED || this == other ? other : ANY;
        }
    }

    /** Nothing is known about their use. */
    public static final Phases NOT_SEEN = new Phases(Kind.ANYTHING, List.of(), Numbering.ANY);

    /** Copies the list. */
    public Phases {
        fields = List.copyOf(fields);
    }

    /**
     * What is read.
     *
     * @param claims the names of the claims, assumptions and terminations that count
     * @param checkpoint runs often while the code is read; what it throws ends the analysis
     */
    public static Phases of(Protocol<? extends RoundProcess<?, ?>> protocol, Set<String> claims, Runnable checkpoint) {
        if (protocol.isAltered()) {
            // an altered phase number is not a clock value
            return NOT_SEEN;
        }
        Optional<TransitionSystem> read = Readings.of(protocol, checkpoint);
        Reach output = CodeFacts.ofOutput(protocol);
        Numbering ofOutput = output.uses().contains(Known.Use.COORDINATOR) ? Numbering.CONSTANT : Numbering.UNUSED;
        return read.map(system -> DeepStack.call(new PhaseUse(system, claims, ofOutput)::phases))
                .filter(phases -> isApartFromOutput(protocol, output, phases))
                .orElse(NOT_SEEN);
    }

    /** Whether the output is independent of phase numbers; the relation may not cover the output. */
    private static boolean isApartFromOutput(
            Protocol<? extends RoundProcess<?, ?>> protocol, Reach output, Phases phases) {
        List<String> names = protocol.fields().names();
        return !output.uses().contains(Known.Use.ANYTHING)
                && !output.uses().contains(Known.Use.ROUND_NUMBER)
                && phases.fields().stream()
                        .noneMatch(field -> output.fieldsRead().contains(names.get(field)));
    }
}
