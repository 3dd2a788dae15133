package dev.earshot.verifier.logic.transition;

import org.jspecify.annotations.NullMarked;

/**
 * How the rounds of a system follow each other: the last leads back to the first after the opening, in the next
 * phase. Translation validation compares this with the order in which the code runs.
 */
@NullMarked
public record RoundLayout(int opening, int perPhase) {

    /** The place of the round with this number. */
    public int place(int round) {
        return round < opening ? round : opening + (round - opening) % perPhase;
    }

    /** The phase of the round with this number; 0 in the opening. */
    public int phase(int round) {
        return round < opening ? 0 : (round - opening) / perPhase;
    }

    /** Whether the round with this number is the first of a phase. */
    public boolean startsPhase(int round) {
        return place(round) == opening;
    }

    /** The number of the round at this place in this phase. */
    public int round(int phase, int place) {
        return place < opening ? place : phase * perPhase + place;
    }

    /** The place of a round that comes this many after the start of a phase. */
    public int inPhases(int count) {
        return opening + count % perPhase;
    }
}
