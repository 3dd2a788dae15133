package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.storage.StorageVolume;
import dev.earshot.shaded.h2.store.fs.FileBaseDefault;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileLock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A file whose writes go through the checkpoints of a journal, as a redo log. After any crash it has exactly the content
 * that it had at the journal's checkpoint, so the store in it needs no recovery from torn writes.
 *
 * <p>A write stays in memory, where reads see it. Checkpoint k {@linkplain #log logs} it, and it is {@linkplain #apply
 * applied} to the disk before checkpoint k + 1 replaces that one. A start takes up the log again.
 */
@NullMarked
final class StagedFile extends FileBaseDefault {
    private static final class Write {
        final long position;
        final byte[] bytes;

        Write(long position, byte[] bytes) {
            this.position = position;
            this.bytes = bytes;
        }

        boolean covers(long from, int length) {
            return position <= from && from + length <= position + bytes.length;
        }

        void copyInto(byte[] part, long from) {
            long first = Math.max(from, position);
            long end = Math.min(from + part.length, position + bytes.length);
            if (first < end) {
                System.arraycopy(bytes, (int) (first - position), part, (int) (first - from), (int) (end - first));
            }
        }
    }

    /** The writes of one checkpoint, and the size of the file after them. */
    private record Batch(List<Write> writes, long size) {}

    private final StorageVolume folder;
    private final String name;

    /** Those that the disk may lack, the oldest first. */
    private final List<Batch> logged = new ArrayList<>();

    private List<Write> unlogged = new ArrayList<>();
    private long size;
    private long loggedSize;

    /** The file on the disk cannot be larger, unless it is not that of this journal. */
    private long largestOnDisk;

    /** An empty file. Nothing is touched yet. */
    StagedFile(StorageVolume folder, String name) {
        this.folder = folder;
        this.name = name;
    }

    /** Takes up what {@link #log} wrote. */
    void resume(ByteReader in) {
        long before = in.readNumber(0, Long.MAX_VALUE);
        size = in.readNumber(0, Long.MAX_VALUE);
        loggedSize = size;
        largestOnDisk = Math.max(before, size);
        List<Write> writes = new ArrayList<>();
        for (int left = in.readLength(); left > 0; left--) {
            writes.add(new Write(in.readNumber(0, size), in.readBytes()));
        }
        logged.add(new Batch(writes, size));
    }

    /** Whether the disk has more than the log accounts for. */
    boolean isAheadOfLog() throws IOException {
        if (!exists()) {
            return false;
        }
        try (StorageVolume.File file = folder.open(name)) {
            return file.size() > largestOnDisk;
        }
    }

    private boolean exists() throws IOException {
        return folder.list().contains(name);
    }

    /** Writes the changes since the last call, for a checkpoint. */
    void log(ByteWriter out) {
        out.writeNumber(loggedSize);
        out.writeNumber(size);
        out.writeNumber(unlogged.size());
        for (Write write : unlogged) {
            out.writeNumber(write.position);
            out.writeBytes(write.bytes);
        }
        logged.add(new Batch(unlogged, size));
        unlogged = new ArrayList<>();
        loggedSize = size;
    }

    /** Makes the changes of all checkpoints but the latest durable. Call this before the latest one is stored. */
    void apply() throws IOException {
        while (logged.size() > 1) {
            if (!logged.get(0).writes().isEmpty()) {
                apply(logged.get(0));
            }
            logged.remove(0);
        }
    }

    private void apply(Batch batch) throws IOException {
        // a start may have read a checkpoint whose name was not yet durable
        folder.sync();
        try (StorageVolume.File file = exists() ? folder.open(name) : folder.create(name)) {
            for (Write write : batch.writes()) {
                file.write(write.position, ByteBuffer.wrap(write.bytes));
            }
            file.truncate(batch.size());
            file.force();
        }
        folder.sync();
    }

    @Override
    public synchronized int read(ByteBuffer into, long position) throws IOException {
        if (position >= size) {
            return -1;
        }
        byte[] part = new byte[(int) Math.min(into.remaining(), size - position)];
        List<Write> staged = Stream.concat(logged.stream().flatMap(it -> it.writes().stream()), unlogged.stream())
                .toList();
        if (staged.stream().noneMatch(it -> it.covers(position, part.length))) {
            readDisk(part, position);
        }
        staged.forEach(it -> it.copyInto(part, position));
        into.put(part);
        return part.length;
    }

    /** Leaves zeros beyond the end. The file is open only meanwhile, so nobody has to close it. */
    private void readDisk(byte[] part, long position) throws IOException {
        try (StorageVolume.File file = folder.open(name)) {
            long length = Math.min(part.length, file.size() - position);
            if (length > 0) {
                file.read(position, ByteBuffer.wrap(part, 0, (int) length));
            }
        }
    }

    @Override
    public synchronized int write(ByteBuffer from, long position) {
        byte[] bytes = new byte[from.remaining()];
        from.get(bytes);
        unlogged.add(new Write(position, bytes));
        size = Math.max(size, position + bytes.length);
        return bytes.length;
    }

    @Override
    protected void implTruncate(long smaller) {
        size = Math.min(size, smaller);
        unlogged.removeIf(it -> it.position >= size);
        unlogged.replaceAll(it -> it.position + it.bytes.length <= size
                ? it
                : new Write(it.position, Arrays.copyOf(it.bytes, (int) (size - it.position))));
    }

    @Override
    public long size() {
        return size;
    }

    /** The lock of the journal covers this file. */
    @Override
    public FileLock tryLock(long position, long length, boolean shared) {
        return new FileLock(this, position, length, shared) {
            @Override
            public boolean isValid() {
                return true;
            }

            @Override
            public void release() {}
        };
    }
}
