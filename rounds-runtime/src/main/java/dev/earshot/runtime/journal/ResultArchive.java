package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.member.ArchivedResults;
import dev.earshot.runtime.storage.StorageVolume;
import dev.earshot.shaded.h2.mvstore.DataUtils;
import dev.earshot.shaded.h2.mvstore.MVMap;
import dev.earshot.shaded.h2.mvstore.MVStore;
import dev.earshot.shaded.h2.mvstore.WriteBuffer;
import dev.earshot.shaded.h2.mvstore.type.BasicDataType;
import dev.earshot.shaded.h2.mvstore.type.ByteArrayDataType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The old results of all groups of a member, in a B-tree of H2's MVStore. Its changes become durable with the next
 * checkpoint of the journal. The file appears with the first results. See docs/formats/journal.md.
 */
@NullMarked
final class ResultArchive {
    static final String FILE = "results";

    /** A checkpoint also rewrites some pages of chunks that are emptier than this percentage, so that those are freed. */
    private static final int LEAST_FILL = 50;

    private static final int MOST_REWRITTEN_BYTES = 2 << 20;

    private record Key(int group, long instance) {}

    private static final class KeyType extends BasicDataType<Key> {
        private static final int HEAP_BYTES = 24;

        @Override
        public int getMemory(Key key) {
            return HEAP_BYTES;
        }

        @Override
        public void write(WriteBuffer out, Key key) {
            out.putVarInt(key.group()).putVarLong(key.instance());
        }

        @Override
        public Key read(ByteBuffer in) {
            return new Key(DataUtils.readVarInt(in), DataUtils.readVarLong(in));
        }

        @Override
        public int compare(Key one, Key other) {
            return one.group() == other.group()
                    ? Long.compare(one.instance(), other.instance())
                    : Integer.compare(one.group(), other.group());
        }

        @Override
        public Key[] createStorage(int size) {
            return new Key[size];
        }
    }

    private final StorageVolume folder;
    private final StagedFile file;
    private final Function<Object, byte[]> encoder;
    private final Function<byte[], Object> decoder;

    /** Null until there is a result. */
    private @Nullable MVMap<Key, byte[]> tree;

    /** Enters each checksum, so that the file of another journal gives no result. */
    private int salt;

    private int commits;

    ResultArchive(StorageVolume folder, Function<Object, byte[]> encoder, Function<byte[], Object> decoder) {
        this.folder = folder;
        this.file = new StagedFile(folder, FILE);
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
     * @throws RefusedException if the file is damaged, or is not that of this journal
     */
    void open(byte[] logged) {
        if (logged.length > 0) {
            ByteReader in = ByteReader.ofOwn(logged);
            salt = (int) in.readNumber();
            commits = (int) in.readNumber();
            file.resume(in);
        }
        if (isAheadOfJournal()) {
            throw new RefusedException("the file " + FILE + " in " + folder + " has results that the journal beside it"
                    + " does not know of; put the latest journal back, or move the whole folder away, and the process"
                    + " joins as a new one");
        }
        if (commits > 0 && access(it -> it.getStore().getStoreVersion()) != commits) {
            throw damaged("it lacks results that the journal relies on");
        }
    }

    private boolean isAheadOfJournal() {
        try {
            return file.isAheadOfLog();
        } catch (IOException e) {
            throw damaged(FileDisk.reason(e));
        }
    }

    /** Call this before results are added. The salt of the first call stays. */
    void saltIfUnused(int first) {
        salt = isUnused() ? first : salt;
    }

    private boolean isUnused() {
        return tree == null;
    }

    private <T> T access(Function<MVMap<Key, byte[]>, T> action) {
        try {
            if (tree == null) {
                var types = new MVMap.Builder<Key, byte[]>().keyType(new KeyType());
                tree = ChannelStore.openStore(file).openMap(FILE, types.valueType(ByteArrayDataType.INSTANCE));
            }
            return action.apply(tree);
        } catch (RuntimeException | AssertionError e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof OutOfMemoryError lack) {
                    throw lack;
                }
            }
            // the store has no checksums of its own, so damage can show as any exception
            throw damaged(e.getCause() instanceof IOException cause ? FileDisk.reason(cause) : e.getMessage());
        }
    }

    private RefusedException damaged(@Nullable String how) {
        return new RefusedException(
                "the file " + FILE + " in " + folder + " is damaged or unreadable: " + how
                        + "; move the whole folder away, and the process joins as a new one and learns the results of its peers");
    }

    /** Returns what the next checkpoint must hold of the archive. {@link #apply} must precede that checkpoint. */
    byte[] commit() {
        if (isUnused()) {
            return new byte[0];
        }
        MVStore store = access(MVMap::getStore);
        if (store.hasUnsavedChanges()) {
            var unused = access(any -> {
                store.compact(LEAST_FILL, MOST_REWRITTEN_BYTES);
                store.setStoreVersion(++commits);
                ChannelStore.commit(store);
                return true;
            });
        }
        ByteWriter out = new ByteWriter();
        out.writeNumber(salt);
        out.writeNumber(commits);
        file.log(out);
        return out.take();
    }

    /** Writes to the disk what the checkpoint before the next one holds. */
    void apply() throws IOException {
        file.apply();
    }

    /** The results of a group. Ask once for each group, and only when the archive is open. */
    ArchivedResults of(int group) {
        return new OfGroup(group);
    }

    private int checksum(Key key, byte[] value, int length) {
        CRC32C sum = new CRC32C();
        sum.update(ByteBuffer.allocate(2 * Integer.BYTES + Long.BYTES)
                .putInt(salt)
                .putInt(key.group())
                .putLong(key.instance())
                .array());
        sum.update(value, 0, length);
        return (int) sum.getValue();
    }

    private byte[] sealed(Key key, byte[] value) {
        return ByteBuffer.allocate(value.length + Integer.BYTES)
                .put(value)
                .putInt(checksum(key, value, value.length))
                .array();
    }

    private byte[] unsealed(Key key, byte[] stored) {
        int length = stored.length - Integer.BYTES;
        if (length < 0 || ByteBuffer.wrap(stored).getInt(length) != checksum(key, stored, length)) {
            throw new MalformedException("the result of instance " + key.instance() + " has a wrong checksum");
        }
        return Arrays.copyOf(stored, length);
    }

    private final class OfGroup implements ArchivedResults {
        private final int group;
        private long size;

        /** No higher instance has a result. It spares the tree all questions about recent instances. */
        private long bound;

        OfGroup(int group) {
            this.group = group;
            if (!isUnused()) {
                long end = rank(Long.MAX_VALUE);
                size = end - rank(0);
                bound = size == 0 ? 0 : instanceAt(end - 1);
            }
        }

        /** The number of lower keys. */
        private long rank(long instance) {
            long index = access(it -> it.getKeyIndex(new Key(group, instance)));
            return index < 0 ? -index - 1 : index;
        }

        /** Returns 0 if the key of this rank is not in the group. */
        private long instanceAt(long rank) {
            Key key = access(it -> it.getKey(rank));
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
            Key key = new Key(group, number);
            return access(it -> {
                byte[] stored = it.get(key);
                return stored == null ? null : decoder.apply(unsealed(key, stored));
            });
        }

        @Override
        public OptionalLong ceiling(long number) {
            Key key = size == 0 || number > bound ? null : access(it -> it.ceilingKey(new Key(group, number)));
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
            Key key = new Key(group, number);
            byte[] stored = sealed(key, encoder.apply(result));
            size += access(it -> it.put(key, stored) == null) ? 1 : 0;
            bound = Math.max(bound, number);
        }

        @Override
        public void remove(long number) {
            size -= access(it -> it.remove(new Key(group, number)) == null) ? 0 : 1;
        }
    }
}
