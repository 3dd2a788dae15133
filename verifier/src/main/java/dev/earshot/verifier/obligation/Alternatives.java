package dev.earshot.verifier.obligation;

import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import java.util.AbstractList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The sequents of an obligation. They carry its origin, since the components of a released record are fixed. */
@NullMarked
final class Alternatives extends AbstractList<Sequent> {
    private final Origin origin;
    private final List<Sequent> sequents;
    private final List<Labelled> ranges;

    Alternatives(Origin origin, List<Sequent> sequents, List<Labelled> ranges) {
        this.origin = origin;
        this.sequents = List.copyOf(sequents);
        this.ranges = List.copyOf(ranges);
    }

    Origin origin() {
        return origin;
    }

    /** The hypotheses that {@link Integers} has added. */
    List<Labelled> ranges() {
        return ranges;
    }

    @Override
    public Sequent get(int index) {
        return sequents.get(index);
    }

    @Override
    public int size() {
        return sequents.size();
    }
}
