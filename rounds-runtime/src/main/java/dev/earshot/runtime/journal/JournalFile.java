package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.member.Journal;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.runtime.member.ResultStore;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The journals of all groups of one process, on one disk. When one journal must be made durable, all are, with one
 * sync. For one thread.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
public final class JournalFile<P extends RoundProcess<?, ?>> {
    /** The size to which the files of a deployed member grow, unless their checkpoints need more. */
    public static final int FILE_BYTES = 8 << 20;

    /** The results in memory may take a quarter of a file, and may be as many as the file has sectors. */
    private static final int FILE_BYTES_PER_RESULT_BYTE = 4;

    private final Disk disk;
    private final int fileBytes;

    /** Null if the disk has no folder. */
    private final ResultArchive archive;

    private final SectorLog log;
    private final ProcessContext<P> context;
    private final JournalCodecs codecs;
    private final JournalState state;
    private final long openedAt;
    private final List<String> remarks = new ArrayList<>();
    private final Map<Integer, GroupJournal> changed = new LinkedHashMap<>();
    private final ByteWriter out = new ByteWriter();
    private JournalHeader header;
    /** The header that was read; null if there was no file. */
    private JournalHeader stored;

    private boolean noteChanged;
    private int endedSinceCount;
    /**
     * Whether something was told that may be relied on. At first that is what was read, which may never have been
     * synced.
     */
    private boolean urgent = true;

    private RefusedException failure;

    /**
     * Reads what is on the disk, and changes none of it. The first sync replaces the files by those of the current format.
     *
     * @param context names the process whose journal it is
     * @param results of each group, the results of this many ended instances are kept, or {@link ResultStore#ALL}
     * @param fileBytes files grow to this size, unless their checkpoints need more
     * @throws RefusedException if the journal is locked, damaged, of a later format, or of another owner
     */
    public JournalFile(
            Disk disk, Identity identity, ProcessContext<P> context, JournalCodecs codecs, int results, int fileBytes) {
        this.disk = disk;
        this.log = new SectorLog(disk, fileBytes);
        this.header = JournalHeader.of(context.self().index(), identity);
        this.context = context;
        this.codecs = codecs;
        codecs.guard(context);
        this.fileBytes = fileBytes;
        this.archive =
                disk.folder().map(folder -> ResultArchive.in(folder, codecs)).orElse(null);
        if (archive != null) {
            disk.closeWith(archive);
        }
        this.state = new JournalState(context.statesToKeep(), results, archive);
        try {
            disk.read().ifPresentOrElse(this::replay, () -> state.openArchive(new byte[0], false));
        } catch (IOException e) {
            throw new RefusedException("the journal " + disk + " cannot be opened: " + FileDisk.reason(e)
                    + "; name a folder that this user may read and write");
        } catch (UnreadableException e) {
            throw e.of(disk);
        }
        this.openedAt = state.position;
    }

    private void replay(byte[] file) {
        SectorScan scan = new SectorScan(file);
        scan.replay(this::read);
        if (scan.tail() == SectorScan.Tail.DROPPED) {
            remarks.add("has dropped an incomplete write at offset " + scan.tailOffset() + " of its journal");
        } else if (scan.tail() == SectorScan.Tail.REBUILT) {
            remarks.add("has rebuilt the last record of its journal, at offset " + scan.tailOffset()
                    + "; unless the machine has crashed, check the disk");
        }
        if (stored.format() != header.format()) {
            remarks.add("has migrated its journal from format " + stored.format() + " to " + header.format());
        }
    }

    private void read(byte[] record, int offset) {
        ByteReader in = ByteReader.ofOwn(record);
        if (offset == 0) {
            stored = JournalHeader.read(in, header.identity());
            header = header.after(stored);
        }
        state.read(stored, offset, in, codecs.decoder(stored.format()));
    }

    /** What an operator should know of the opening. Each continues "p0 ", and is true after the first sync. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** The identity of the process as the {@linkplain Identity#after successor} of the one that was read. */
    public Identity identity() {
        return header.identity();
    }

    /** A {@linkplain Identity#note note} on the identity that was read; it continues "the journal ". */
    public Optional<String> identityNote() {
        return Optional.ofNullable(stored).flatMap(it -> header.identity().note(it.identity()));
    }

    /** How many syncs the journal has had in its life; 0 if it is new or has format 1. */
    public long position() {
        return state.position;
    }

    /** The position after the next {@link #keep}, if nothing more changes. */
    public long nextPosition() {
        return state.position + (urgent ? 1 : 0);
    }

    /** The position that was read from the disk. */
    public long openedAt() {
        return openedAt;
    }

    /** The groups of which it knows something. */
    public List<Integer> groups() {
        return List.copyOf(state.groups().keySet());
    }

    /** What it knows of the group. */
    public Recovered recovered(int group) {
        return state.group(group).recovered();
    }

    /** The results of the group's ended instances, for the member to share. */
    public ResultStore results(int group) {
        return state.group(group).past;
    }

    /** The journal of a group. */
    public Journal<P> of(int group) {
        GroupJournal journal = state.group(group);
        Integer key = group;
        return new Journal<>() {
            @Override
            public void state(long instance, int round, P process) {
                journal.state(instance, round, context.protocol().fields().values(process));
                changed(true);
            }

            @Override
            public void result(long instance, int round, Object value) {
                journal.result(instance, round, value);
                changed(true);
            }

            /** It is harmless to revive an instance that has its result, so its end can wait for the next sync. */
            @Override
            public void ended(long instance) {
                endedSinceCount++;
                changed(!journal.ended(instance));
            }

            private void changed(boolean reliedOn) {
                changed.put(key, journal);
                urgent |= reliedOn;
            }

            @Override
            public void keep() {
                JournalFile.this.keep();
            }
        };
    }

    /** The group's store has {@linkplain ResultStore#giveUpTo given up} results. The next sync records that. */
    public void gaveUp(int group) {
        changed.put(group, state.group(group));
        urgent = true;
    }

    /** What the process keeps beside its instances; empty in a new journal. */
    public byte[] note() {
        return state.note.clone();
    }

    /** The instances in which the process takes no part; empty if the note implies them. */
    public byte[] bar() {
        return state.bar.clone();
    }

    /** Sets the bar. Call this before the first sync, which then stores it together with the note. */
    public void bar(byte[] instances) {
        state.bar = instances.clone();
    }

    /** Replaces the note with these bytes, which must not be empty. */
    public void note(byte[] newer) {
        noteLazily(newer);
        urgent = true;
    }

    /** Replaces the note, and asks for no sync: it becomes durable with the next one. */
    public void noteLazily(byte[] newer) {
        state.note = newer.clone();
        noteChanged = true;
    }

    /**
     * Makes durable everything that may be relied on.
     *
     * @return whether that took a sync
     * @throws RefusedException if the disk fails, and ever after: a sync that has failed cannot be tried again
     */
    public boolean keep() {
        if (failure != null) {
            throw failure;
        }
        if (!urgent) {
            return false;
        }
        state.writeChanges(noteChanged, changed, codecs, out);
        archiveOldResults();
        try {
            if (!log.append(out.take())) {
                checkpoint();
            }
        } catch (IOException e) {
            failure = new RefusedException("the journal " + disk + " cannot be written: " + FileDisk.reason(e)
                    + "; the process stops, and nothing that it has acknowledged is lost;"
                    + " restart it when the disk works and has room");
            throw failure;
        }
        state.position++;
        changed.clear();
        noteChanged = false;
        urgent = false;
        return true;
    }

    /** Counting visits all groups, so it happens only after many new results. */
    private void archiveOldResults() {
        int most = fileBytes / Disk.SECTOR;
        if (endedSinceCount >= most / 4) {
            endedSinceCount = 0;
            state.archiveBeyond(most);
        }
    }

    private void checkpoint() throws IOException {
        byte[] checkpoint = state.checkpoint(header, codecs, fileBytes / FILE_BYTES_PER_RESULT_BYTE);
        if (state.archiveBytes > 0) {
            disk.perform(archive.applying());
        }
        log.replace(checkpoint, state.archiveBytes);
        if (archive != null && archive.awaitsRename()) {
            disk.perform(archive::rename);
        }
    }

    /** How many bytes a recovery would read. */
    public int size() {
        return log.used();
    }
}
