package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * The order of rounds: the opening once, then phases for ever. A <em>place</em> is an index into the opening rounds
 * followed by those of one phase.
 *
 * @hidden
 */
@Internal
@NullMarked
public record RoundOrder(int opening, int perPhase) {
    /** The order of a process that has a host. */
    public static RoundOrder of(RoundProcess<?, ?> process) {
        return process.order;
    }

    /** The number of places. */
    public int size() {
        return opening + perPhase;
    }

    /** The place of the round with this number. */
    public int place(int round) {
        return round < opening ? round : opening + (round - opening) % perPhase;
    }

    /** The phase of the round with this number; 0 in the opening. */
    public int phase(int round) {
        // most instances end in the first phase, which needs no division
        return round < opening + perPhase ? 0 : (round - opening) / perPhase;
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
