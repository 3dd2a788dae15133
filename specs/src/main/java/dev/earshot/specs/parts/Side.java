package dev.earshot.specs.parts;

import dev.earshot.specs.Joint;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.specs.types.Scope;
import dev.earshot.specs.types.ValueType;

/** The first or the second part of a sequence. */
public enum Side {
    FIRST,
    SECOND;

    /** This part of a sequence. */
    public RoundProcess<?, ?> of(Object whole) {
        return this == FIRST ? Joint.first((RoundProcess<?, ?>) whole) : Joint.second((RoundProcess<?, ?>) whole);
    }

    /** Its declared type, given the scope of the sequence. */
    public ValueType type(Scope whole) {
        return whole.argument(Sequence.class.getTypeParameters()[this == FIRST ? 2 : 3]);
    }

    /** The name of the method that gives it. */
    public String word() {
        return this == FIRST ? "first" : "second";
    }
}
