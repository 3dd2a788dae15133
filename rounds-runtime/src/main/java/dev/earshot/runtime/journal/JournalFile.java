package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.member.Journal;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The journals of all groups of one process, on one disk. When one journal must be made durable, all are, with one
 * sync. For one thread.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
public final class JournalFile<P extends RoundProcess<?, ?>> {
    /** The first byte of a file; it changes when what follows does. */
    private static final int FORM = 1;

    /** Where a checkpoint has more bytes, old results are forgotten early. */
    private static final int LARGE = 64 << 20;

    private static final Codec<String> TEXT = Codec.of(String.class);

    private final Disk disk;
    private final SectorLog log;
    private final String owner;
    private final Supplier<GroupJournal<P>> empty;
    private final Map<Integer, GroupJournal<P>> groups = new TreeMap<>();
    private final Map<Integer, GroupJournal<P>> changed = new LinkedHashMap<>();
    private final ByteWriter out = new ByteWriter();
    private byte[] note = {};
    private boolean noteChanged;
    /**
     * Whether something was told that may be relied on. At first that is what was read, which may never have been
     * synced.
     */
    private boolean urgent = true;

    private RefusedException failure;

    /**
     * Reads what is on the disk, and writes nothing.
     *
     * @param owner says whose journal it is: the process, its group and its code
     * @param values what the type parameter of the algorithm stands for
     * @param results of each group, the results of this many ended instances are kept
     * @throws RefusedException if the journal is locked, damaged, or of another owner
     * @throws dev.earshot.specs.ProtocolException if states or results cannot be written as bytes
     */
    public JournalFile(Disk disk, String owner, ProcessContext<P> context, Class<?> values, int results) {
        this.disk = disk;
        this.log = new SectorLog(disk);
        this.owner = owner;
        Codec<Object[]> states = Codec.ofStates(context.protocol(), values);
        Codec<Object> outputs = Codec.ofOutputs(context.protocol(), values);
        this.empty = () -> new GroupJournal<>(context, states, outputs, results);
        try {
            log.replay(this::read);
        } catch (IOException e) {
            throw new RefusedException("the journal " + disk + " cannot be opened: " + e.getMessage()
                    + "; name a folder that this user may read and write");
        }
    }

    private void read(byte[] record, int offset) {
        ByteReader in = ByteReader.ofOwn(record);
        try {
            if (offset == 0) {
                checkOwner(in);
            }
            byte[] newer = in.readBytes();
            note = newer.length == 0 ? note : newer;
            while (in.remaining() > 0) {
                group((int) in.readNumber()).read(in, offset == 0);
            }
        } catch (MalformedException e) {
            throw log.damaged(offset, e.getMessage());
        }
    }

    private void checkOwner(ByteReader in) {
        int form = in.readByte();
        if (form != FORM) {
            throw new RefusedException("the journal " + disk + " has form " + form + ", and this Earshot reads form "
                    + FORM + "; use the Earshot that wrote it");
        }
        String found = TEXT.read(in);
        if (!found.equals(owner)) {
            throw new RefusedException("the journal " + disk + " is that of " + found + ", and this is " + owner
                    + "; start what wrote it, or name another folder");
        }
    }

    private GroupJournal<P> group(int group) {
        return groups.computeIfAbsent(group, key -> empty.get());
    }

    /** The groups of which it knows something. */
    public List<Integer> groups() {
        return List.copyOf(groups.keySet());
    }

    /** What it knows of the group. */
    public Recovered recovered(int group) {
        return group(group).recovered();
    }

    /** The journal of a group. */
    public Journal<P> of(int group) {
        GroupJournal<P> journal = group(group);
        Integer key = group;
        return new Journal<>() {
            @Override
            public void state(long instance, int round, P process) {
                journal.state(instance, round, process);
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

    /** What the process keeps beside its instances; empty in a new journal. */
    public byte[] note() {
        return note.clone();
    }

    /** Replaces the note with these bytes, which must not be empty. */
    public void note(byte[] newer) {
        note = newer.clone();
        noteChanged = true;
        urgent = true;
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
        out.writeBytes(noteChanged ? note : new byte[0]);
        changed.forEach((group, journal) -> {
            out.writeNumber(group);
            journal.writeChanges(out);
        });
        try {
            log.append(out.take(), this::checkpoint);
        } catch (IOException e) {
            failure = new RefusedException("the journal " + disk + " cannot be written: " + e.getMessage()
                    + "; the process stops, and all that it has told is kept;"
                    + " start it again when the disk works and has room");
            throw failure;
        }
        changed.clear();
        noteChanged = false;
        urgent = false;
        return true;
    }

    private byte[] checkpoint() {
        byte[] all = everything();
        while (all.length > LARGE
                && groups.values().stream()
                                .mapToInt(GroupJournal::forgetOlderHalf)
                                .sum()
                        > 0) {
            all = everything();
        }
        return all;
    }

    private byte[] everything() {
        ByteWriter all = new ByteWriter();
        all.writeByte(FORM);
        TEXT.write(owner, all);
        all.writeBytes(note);
        groups.forEach((group, journal) -> {
            all.writeNumber(group);
            journal.writeAll(all);
        });
        return all.take();
    }

    /** How many bytes a recovery would read. */
    public int size() {
        return log.used();
    }
}
