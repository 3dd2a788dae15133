package dev.earshot.runtime.wire;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * A point in the history of a journal. A position alone would not do: a journal that was restored counts on, and
 * overtakes it.
 *
 * @param start which start of the member it is, counted from 1
 * @param id what that start drew at random
 * @param position how many syncs the journal had had
 * @hidden
 */
@Internal
@NullMarked
public record JournalSyncMark(long start, long id, long position) {
    /** Of a journal of which nothing is known. */
    public static final JournalSyncMark NONE = new JournalSyncMark(0, 0, 0);

    JournalSyncMark at(long later) {
        return new JournalSyncMark(start, id, later);
    }

    /** Whether the other is of the same start, and not later. */
    boolean covers(JournalSyncMark other) {
        return id == other.id && position >= other.position;
    }

    void write(ByteWriter out) {
        out.writeNumber(start);
        out.writeNumber(id);
        out.writeNumber(position);
    }

    static JournalSyncMark read(ByteReader in) {
        return new JournalSyncMark(in.readNumber(0, Long.MAX_VALUE), in.readNumber(), in.readNumber(0, Long.MAX_VALUE));
    }

    @Override
    public String toString() {
        return "sync " + position + " in start " + start;
    }
}
