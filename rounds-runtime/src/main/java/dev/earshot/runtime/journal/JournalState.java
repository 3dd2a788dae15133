package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.member.ResultStore;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the records of a journal add up to, and their layout after the header. */
@NullMarked
final class JournalState {
    private final int mostStates;
    private final int mostResults;
    private final @Nullable ResultArchive archive;
    private final SortedMap<Integer, GroupJournal> groups = new TreeMap<>();

    long position;
    byte[] note = {};

    /** Unlike the note, it may be large and never changes, so only checkpoints hold it. */
    byte[] bar = {};

    /** How many bytes of the last checkpoint that it gave are for the archive. */
    int archiveBytes;

    /**
     * It retains so many states of each live instance, and results of each group.
     *
     * @param archive null if the disk has no place for one
     */
    JournalState(int mostStates, int mostResults, @Nullable ResultArchive archive) {
        this.archive = archive;
        this.mostStates = mostStates;
        this.mostResults = mostResults;
    }

    GroupJournal group(int group) {
        return groups.computeIfAbsent(
                group,
                key -> new GroupJournal(
                        mostStates, new ResultStore(mostResults, archive == null ? null : archive.of(key))));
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
            if (offset == 0) {
                openArchive(stored.hasArchive() ? in.readBytes() : new byte[0], stored.hasFormat5Archive());
            }
            while (decoder != null && in.remaining() > 0) {
                group((int) in.readNumber(0, Integer.MAX_VALUE)).read(in, offset == 0, stored, decoder);
            }
        } catch (RefusedException | UnreadableException e) {
            throw e;
        } catch (RuntimeException e) {
            // beside malformed bytes, those of another type can break a constructor
            throw UnreadableException.ofOtherCode(stored.owner(), offset, String.valueOf(e.getMessage()));
        }
    }

    /** Reading a checkpoint does this. Without one, call it before any group is used. */
    void openArchive(byte[] logged, boolean hasFormat5) {
        if (archive != null && hasFormat5 && logged.length > 0) {
            archive.openFormat5(logged);
        } else if (archive != null) {
            archive.open(logged);
        } else if (logged.length > 0) {
            throw UnreadableException.withoutArchive();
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

    /** Moves old results to the archive if more than so many are in memory. */
    void archiveBeyond(int most) {
        if (groups.values().stream().mapToLong(it -> it.past.inMemory()).sum() > most) {
            archiveOlderHalves();
        }
    }

    private void archiveOlderHalves() {
        if (archive != null) {
            groups.values().forEach(it -> it.past.archiveOlderHalf());
        }
    }

    /**
     * The checkpoint of the next position.
     *
     * @param resultBytes the results beyond so many bytes move to the archive, if there is one
     */
    byte[] checkpoint(JournalHeader header, JournalCodecs codecs, int resultBytes) {
        ByteWriter ofGroups = new ByteWriter();
        while (writeGroups(codecs, ofGroups) > resultBytes && archive != null) {
            ofGroups = new ByteWriter();
            archiveOlderHalves();
        }
        byte[] archived = archive == null ? new byte[0] : archive.commit();
        archiveBytes = archived.length;
        ByteWriter first = new ByteWriter();
        header.write(first);
        first.writeNumber(position + 1);
        first.writeBytes(note);
        first.writeBytes(bar);
        first.writeBytes(archived);
        return ByteBuffer.allocate(first.size() + ofGroups.size())
                .put(first.take())
                .put(ofGroups.take())
                .array();
    }

    /** Returns how many of the bytes are for the results of ended instances. */
    private long writeGroups(JournalCodecs codecs, ByteWriter out) {
        long ofResults = 0;
        for (Map.Entry<Integer, GroupJournal> group : groups.entrySet()) {
            out.writeNumber(group.getKey());
            ofResults += group.getValue().writeAll(codecs, out);
        }
        return ofResults;
    }
}
