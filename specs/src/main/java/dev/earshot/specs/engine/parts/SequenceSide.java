package dev.earshot.specs.engine.parts;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.sequence.Sequence;

/** The first or the second part of a sequence. */
public enum SequenceSide {
    FIRST,
    SECOND;

    /** This part of a sequence. */
    public RoundProcess<?, ?> of(Object whole) {
        return this == FIRST
                ? SequenceDriver.first((RoundProcess<?, ?>) whole)
                : SequenceDriver.second((RoundProcess<?, ?>) whole);
    }

    /** Its declared type, given the scope of the sequence. */
    public ValueType type(TypeResolver whole) {
        return whole.argument(Sequence.class.getTypeParameters()[this == FIRST ? 2 : 3]);
    }

    /** The name of the method that gives it. */
    public String word() {
        return this == FIRST ? "first" : "second";
    }
}
