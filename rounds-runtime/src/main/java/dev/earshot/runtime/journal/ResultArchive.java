package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.journal.ResultTree.ResultKey;
import dev.earshot.runtime.member.ArchivedResults;
import dev.earshot.runtime.storage.DamagedFileException;
import dev.earshot.runtime.storage.ReadFailure;
import dev.earshot.runtime.storage.StorageVolume;
import dev.earshot.shaded.h2.mvstore.MVMap;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The old results of all groups of a member, in a B-tree of H2's MVStore. Its changes become durable with the next
 * checkpoint of the journal. The file appears with the first results. See docs/formats/journal.md.
 *
 * <p>If the file is at fault, the cause of a {@link RefusedException} is an {@link IOException} for {@link ReadFailure}.
 */
@NullMarked
final class ResultArchive implements Closeable {
    static final String FILE = "results";

    /** An archive of format 5 is rewritten under this name, and renamed when a checkpoint relies on the new file. */
    static final String NEXT = "results.next";

    /** A rewriting goes to the disk after so many results, or so many of their bytes. */
    private static final int RESULTS_PER_BATCH = 1 << 15;

    private static final int BYTES_PER_BATCH = 4 << 20;

    private final StorageVolume folder;

    /** Null if the archive is only read. */
    private final @Nullable Function<Object, byte[]> encoder;

    private final Function<byte[], Object> decoder;

    /** The tree lies on {@link #checksummed}, and that on this file. */
    private StagedFile staged;

    /** Null while an archive of format 5 is read. */
    private @Nullable ChecksummedFile checksummed;

    /** Null until there is a result. */
    private @Nullable ResultTree tree;

    /** Whether the file may still have the name {@link #NEXT}. */
    private boolean awaitsRename;

    /** @param encoder null to write nothing, and to check the whole file when it is opened */
    ResultArchive(StorageVolume folder, @Nullable Function<Object, byte[]> encoder, Function<byte[], Object> decoder) {
        this.folder = folder;
        this.staged = new StagedFile(folder, FILE);
        this.checksummed = new ChecksummedFile(staged);
        this.encoder = encoder;
        this.decoder = decoder;
    }

    static ResultArchive in(StorageVolume folder, JournalCodecs codecs) {
        return new ResultArchive(folder, codecs::bytesOfResult, codecs::resultOf);
    }

    /**
     * Opens it as of a checkpoint, and writes nothing.
     *
     * @param logged what {@link #commit} gave for that checkpoint; empty for a journal that has no archive yet
     * @throws RefusedException if the file is damaged or unreadable, or is not that of this journal
     */
    void open(byte[] logged) {
        try {
            if (logged.length == 0) {
                openStaged();
                return;
            }
            ByteReader in = ByteReader.ofOwn(logged);
            awaitsRename = in.readChoice(1) == 1;
            int commits = (int) in.readNumber();
            ChecksummedFile file = begin(awaitsRename && folder.list().contains(NEXT) ? NEXT : FILE);
            staged.resume(in);
            file.resume(in);
            openStaged();
            if (encoder == null) {
                file.checkAll();
            }
            if (tree().commits() != commits) {
                throw new DamagedFileException("it lacks results that the journal relies on");
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** The same for a checkpoint of format 5. It reads all results, and copies them to a file of the current format. */
    void openFormat5(byte[] logged) {
        ByteReader in = ByteReader.ofOwn(logged);
        int salt = (int) in.readNumber();
        int commits = (int) in.readNumber();
        staged.resume(in);
        checksummed = null;
        try {
            openStaged();
            Format5Archive results = new Format5Archive(tree(), salt, commits);
            if (encoder != null) {
                rewrite(results);
            }
            while (encoder == null && results.next().isPresent()) {
                // to read a result is to check it
            }
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private void rewrite(Format5Archive results) throws IOException {
        StagedFile former = staged;
        try (former) {
            folder.delete(NEXT);
            var unused = begin(NEXT);
            awaitsRename = true;
            for (boolean hasMore = true; hasMore; ) {
                hasMore = copyBatch(results);
                tree().commit();
                writeThrough();
            }
        } catch (IOException | RuntimeException e) {
            staged.close();
            folder.delete(NEXT);
            throw e;
        }
    }

    /** Returns whether more results may follow. */
    private boolean copyBatch(Format5Archive results) throws IOException {
        for (int count = 0, bytes = 0; count < RESULTS_PER_BATCH && bytes < BYTES_PER_BATCH; count++) {
            Map.Entry<ResultKey, byte[]> result = results.next().orElse(null);
            if (result == null) {
                return false;
            }
            tree().access(it -> it.put(result.getKey(), result.getValue()));
            bytes += result.getValue().length;
        }
        return true;
    }

    private void writeThrough() {
        try {
            staged.writeThrough();
        } catch (IOException e) {
            throw new RefusedException("the file " + FILE + " in " + folder + " cannot be rewritten in format "
                    + SectorLayout.FORMAT + ": " + FileDisk.reason(e)
                    + "; it is unchanged; restart when the disk works and has room for a copy of that file");
        }
    }

    /** Turns to the file of this name. */
    private ChecksummedFile begin(String name) {
        staged = new StagedFile(folder, name);
        checksummed = new ChecksummedFile(staged);
        tree = null;
        return checksummed;
    }

    private void openStaged() throws IOException {
        if (staged.opensAheadOfLog()) {
            String why = "the file " + FILE + " in " + folder + " has results that the journal beside it"
                    + " does not know of; put the latest journal back, or move the whole folder away, and the process"
                    + " joins as a new one";
            throw refusal(why, new DamagedFileException(why));
        }
    }

    private ResultTree tree() {
        if (tree == null) {
            tree = new ResultTree(checksummed == null ? staged : checksummed);
        }
        return tree;
    }

    private <T extends @Nullable Object> T access(Function<MVMap<ResultKey, byte[]>, T> action) {
        try {
            return tree().access(action);
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private RefusedException unreadable(IOException e) {
        String problem = ReadFailure.of(e) == ReadFailure.DAMAGE
                ? " is damaged: %s; move the whole folder away, and the process joins as a new one and learns the results of its peers"
                : " cannot be read: %s; keep the folder, and start again when that has passed";
        return refusal("the file " + FILE + " in " + folder + problem.formatted(FileDisk.reason(e)), e);
    }

    private static RefusedException refusal(String message, Exception cause) {
        RefusedException refusal = new RefusedException(message);
        refusal.initCause(cause);
        return refusal;
    }

    private Object decoded(long instance, byte[] stored) {
        try {
            return decoder.apply(checksummed == null ? Format5Archive.withoutChecksum(stored) : stored);
        } catch (RuntimeException e) {
            // beside malformed bytes, those of another type can break a constructor
            throw refusal(
                    "the file " + FILE + " in " + folder + " has the right checksums, but the result of instance "
                            + instance + " does not fit these classes (" + e.getMessage()
                            + "); keep the folder, and use the classes that wrote it",
                    e);
        }
    }

    /** Returns what the next checkpoint must hold of the archive. {@link #applying} must precede that checkpoint. */
    byte[] commit() {
        if (tree == null) {
            return new byte[0];
        }
        ByteWriter out = new ByteWriter();
        out.writeByte(awaitsRename ? 1 : 0);
        try {
            out.writeNumber(tree.commit());
        } catch (IOException e) {
            throw unreadable(e);
        }
        staged.log(out);
        Objects.requireNonNull(checksummed).log(out);
        return out.take();
    }

    /** What writes to the disk the changes of all commits before the latest. */
    StorageVolume.Access applying() {
        return staged.applying();
    }

    /** Whether a checkpoint must be followed by {@link #rename}. */
    boolean awaitsRename() {
        return awaitsRename;
    }

    /** Puts the rewritten file in place of that of format 5. */
    void rename() throws IOException {
        staged.rename(FILE);
        awaitsRename = false;
    }

    @Override
    public void close() throws IOException {
        staged.close();
    }

    /** The results of a group. Ask once for each group, and only when the archive is open. */
    ArchivedResults of(int group) {
        return new OfGroup(group);
    }

    private final class OfGroup implements ArchivedResults {
        private final int group;
        private long size;

        /** No higher instance has a result. It spares the tree all questions about recent instances. */
        private long bound;

        OfGroup(int group) {
            this.group = group;
            if (tree != null) {
                long end = rank(Long.MAX_VALUE);
                size = end - rank(0);
                bound = size == 0 ? 0 : instanceAt(end - 1);
            }
        }

        /** The number of lower keys. */
        private long rank(long instance) {
            long index = access(it -> it.getKeyIndex(new ResultKey(group, instance)));
            return index < 0 ? -index - 1 : index;
        }

        /** Returns 0 if the key of this rank is not in the group. */
        private long instanceAt(long rank) {
            ResultKey key = access(it -> it.getKey(rank));
            return key == null || key.group() != group ? 0 : key.instance();
        }

        @Override
        public long size() {
            return size;
        }

        @Override
        public @Nullable Object get(long number) {
            if (size == 0 || number > bound) {
                return null;
            }
            byte[] stored = access(it -> it.get(new ResultKey(group, number)));
            return stored == null ? null : decoded(number, stored);
        }

        @Override
        public OptionalLong ceiling(long number) {
            ResultKey key =
                    size == 0 || number > bound ? null : access(it -> it.ceilingKey(new ResultKey(group, number)));
            return key == null || key.group() != group ? OptionalLong.empty() : OptionalLong.of(key.instance());
        }

        /** Along a run, numbers and ranks rise alike. So steps that double and then halve find its end. */
        @Override
        public long lastOfRun(long first) {
            long rank = rank(first);
            long step = 1;
            while (instanceAt(rank + step) == first + step) {
                step *= 2;
            }
            long reached = step / 2;
            for (step /= 4; step > 0; step /= 2) {
                reached += instanceAt(rank + reached + step) == first + reached + step ? step : 0;
            }
            return first + reached;
        }

        @Override
        public void add(long number, Object result) {
            ResultKey key = new ResultKey(group, number);
            byte[] stored = Objects.requireNonNull(encoder).apply(result);
            size += access(it -> it.put(key, stored) == null) ? 1 : 0;
            bound = Math.max(bound, number);
        }

        @Override
        public void remove(long number) {
            size -= access(it -> it.remove(new ResultKey(group, number)) == null) ? 0 : 1;
        }
    }
}
