package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the records of a journal add up to, and their layout after the header. */
@NullMarked
final class JournalState {
    /** Where a checkpoint has more bytes, old results are forgotten early. */
    private static final int LARGE = 64 << 20;

    private final int mostStates;
    private final int mostResults;
    private final SortedMap<Integer, GroupJournal> groups = new TreeMap<>();

    long position;
    byte[] note = {};

    /** Unlike the note, it may be large and never changes, so only checkpoints hold it. */
    byte[] bar = {};

    /** It retains so many states of each live instance, and results of each group. */
    JournalState(int mostStates, int mostResults) {
        this.mostStates = mostStates;
        this.mostResults = mostResults;
    }

    GroupJournal group(int group) {
        return groups.computeIfAbsent(group, key -> new GroupJournal(mostStates, mostResults));
    }

    SortedMap<Integer, GroupJournal> groups() {
        return Collections.unmodifiableSortedMap(groups);
    }

    /**
     * Reads a record, or what follows the header in a checkpoint.
     *
     * @param decoder null to read only the position, the note and the bar
     * @throws UnreadableException if the bytes do not fit the decoder
     */
    void read(JournalHeader stored, int offset, ByteReader in, JournalCodecs.@Nullable Decoder decoder) {
        try {
            position = stored.format() == 1 ? 0 : in.readNumber(1, Long.MAX_VALUE);
            byte[] newer = in.readBytes();
            note = newer.length == 0 ? note : newer;
            if (offset == 0 && stored.hasBar()) {
                bar = in.readBytes();
            }
            while (decoder != null && in.remaining() > 0) {
                group((int) in.readNumber(0, Integer.MAX_VALUE)).read(in, offset == 0, decoder);
            }
        } catch (RuntimeException e) {
            // beside malformed bytes, those of another type can break a constructor
            throw UnreadableException.ofOtherCode(stored.owner(), offset, String.valueOf(e.getMessage()));
        }
    }

    /** Writes the record of the next position. */
    void writeChanges(boolean withNote, Map<Integer, GroupJournal> changed, JournalCodecs codecs, ByteWriter out) {
        out.writeNumber(position + 1);
        out.writeBytes(withNote ? note : new byte[0]);
        changed.forEach((group, journal) -> {
            out.writeNumber(group);
            journal.writeChanges(codecs, out);
        });
    }

    /** The checkpoint of the next position. */
    byte[] checkpoint(JournalHeader header, JournalCodecs codecs) {
        byte[] all = everything(header, codecs);
        while (all.length > LARGE && forgetOlderResults() > 0) {
            all = everything(header, codecs);
        }
        return all;
    }

    private int forgetOlderResults() {
        return groups.values().stream().mapToInt(GroupJournal::forgetOlderHalf).sum();
    }

    private byte[] everything(JournalHeader header, JournalCodecs codecs) {
        ByteWriter all = new ByteWriter();
        header.write(all);
        all.writeNumber(position + 1);
        all.writeBytes(note);
        if (header.hasBar()) {
            all.writeBytes(bar);
        }
        groups.forEach((group, journal) -> {
            all.writeNumber(group);
            journal.writeAll(codecs, all);
        });
        return all.take();
    }
}
