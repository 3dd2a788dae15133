package dev.earshot.runtime.journal;

import dev.earshot.shaded.h2.mvstore.DataUtils;
import dev.earshot.shaded.h2.mvstore.MVMap;
import dev.earshot.shaded.h2.mvstore.MVStore;
import dev.earshot.shaded.h2.mvstore.WriteBuffer;
import dev.earshot.shaded.h2.mvstore.type.BasicDataType;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The B-tree of the archive in its file. It gives no answer once a read of that file has failed. */
@NullMarked
final class ResultTree {
    static final String MAP = "results";

    /** A commit also rewrites some pages of chunks that are emptier than this percentage, so that those are freed. */
    private static final int LEAST_FILL = 50;

    private static final int MOST_REWRITTEN_BYTES = 2 << 20;

    record ResultKey(int group, long instance) {}

    private static final class KeyType extends BasicDataType<ResultKey> {
        private static final int HEAP_BYTES = 24;

        /** No page has so many keys. A damaged count in format 5 must not exhaust the heap. */
        private static final int MOST_KEYS = 1 << 20;

        @Override
        public int getMemory(ResultKey key) {
            return HEAP_BYTES;
        }

        @Override
        public void write(WriteBuffer out, ResultKey key) {
            out.putVarInt(key.group()).putVarLong(key.instance());
        }

        @Override
        public ResultKey read(ByteBuffer in) {
            return new ResultKey(DataUtils.readVarInt(in), DataUtils.readVarLong(in));
        }

        @Override
        public int compare(ResultKey one, ResultKey other) {
            return one.group() == other.group()
                    ? Long.compare(one.instance(), other.instance())
                    : Integer.compare(one.group(), other.group());
        }

        @Override
        public ResultKey[] createStorage(int size) {
            return new ResultKey[Objects.checkIndex(size, MOST_KEYS)];
        }
    }

    /** MVStore's own type for bytes would allocate whatever a damaged length in format 5 asks for. */
    private static final class ValueType extends BasicDataType<byte[]> {
        @Override
        public int getMemory(byte[] value) {
            return value.length;
        }

        @Override
        public void write(WriteBuffer out, byte[] value) {
            out.putVarInt(value.length).put(value);
        }

        @Override
        public byte[] read(ByteBuffer in) {
            byte[] value = new byte[Objects.checkIndex(DataUtils.readVarInt(in), in.remaining() + 1)];
            in.get(value);
            return value;
        }

        @Override
        public byte[][] createStorage(int size) {
            return new byte[size][];
        }
    }

    private final StoreChannel channel;

    /** Null until the first access. */
    private @Nullable MVMap<ResultKey, byte[]> map;

    /** Nothing is read or written yet. */
    ResultTree(ByteFile file) {
        this.channel = new StoreChannel(file);
    }

    /** Runs the action, with the thread's interrupt put off: MVStore would fail at its next lock. */
    <T extends @Nullable Object> T access(Function<MVMap<ResultKey, byte[]>, T> action) throws IOException {
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (map == null) {
                var types = new MVMap.Builder<ResultKey, byte[]>().keyType(new KeyType());
                map = ChannelStore.openStore(channel).openMap(MAP, types.valueType(new ValueType()));
            }
            T answer = action.apply(map);
            channel.check();
            return answer;
        } catch (RuntimeException | AssertionError e) {
            channel.check();
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                if (cause instanceof OutOfMemoryError lack) {
                    throw lack;
                }
            }
            throw e;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** How many commits the file has had. */
    int commits() throws IOException {
        return access(it -> it.getStore().getStoreVersion());
    }

    /** Writes the changes to the file, if there are any, and returns its number of commits. */
    int commit() throws IOException {
        return access(it -> {
            MVStore store = it.getStore();
            if (store.hasUnsavedChanges()) {
                store.compact(LEAST_FILL, MOST_REWRITTEN_BYTES);
                store.setStoreVersion(store.getStoreVersion() + 1);
                ChannelStore.commit(store);
            }
            return store.getStoreVersion();
        });
    }
}
