package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.storage.DamagedFileException;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A file whose writes go through the checkpoints of a journal, as a redo log. After any crash it has exactly the content
 * that it had at the journal's checkpoint, so the store in it needs no recovery from torn writes.
 *
 * <p>A write stays in memory, where reads see it. Checkpoint k {@linkplain #log logs} it, and it is {@linkplain #applying
 * applied} to the disk before checkpoint k + 1 replaces that one. A start takes up the log again.
 *
 * <p>The file on the disk stays open, so a read needs no free descriptor.
 */
@NullMarked
final class StagedFile implements ByteFile, Closeable {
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
    private String name;

    /** Those that the disk may lack, the oldest first. */
    private final List<Batch> logged = new ArrayList<>();

    private long appliedBatches;
    private List<Write> unlogged = new ArrayList<>();
    private long size;
    private long loggedSize;

    /** The file on the disk cannot be larger, unless it is not that of this journal. */
    private long largestOnDisk;

    /** The file on the disk cannot be smaller, unless it is damaged. */
    private long smallestOnDisk;

    private boolean isOnDisk;
    private StorageVolume.@Nullable File opened;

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
        smallestOnDisk = Math.min(before, size);
        List<Write> writes = new ArrayList<>();
        for (int left = in.readLength(); left > 0; left--) {
            writes.add(new Write(in.readNumber(0, size), in.readBytes()));
        }
        logged.add(new Batch(writes, size));
    }

    /**
     * Opens the file on the disk, if there is one, and says whether it has more than the log accounts for.
     *
     * @throws DamagedFileException if it has less
     */
    boolean opensAheadOfLog() throws IOException {
        isOnDisk = folder.list().contains(name);
        long onDisk = isOnDisk ? opened().size() : 0;
        if (onDisk < smallestOnDisk) {
            throw new DamagedFileException(
                    isOnDisk
                            ? "it has " + onDisk + " bytes, and the journal relies on " + smallestOnDisk
                            : "it is missing");
        }
        return onDisk > largestOnDisk;
    }

    private StorageVolume.File opened() throws IOException {
        if (opened == null) {
            opened = folder.open(name);
        }
        return opened;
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
        endBatch();
    }

    private void endBatch() {
        logged.add(new Batch(unlogged, size));
        unlogged = new ArrayList<>();
        loggedSize = size;
    }

    /** What makes the changes of all checkpoints but the latest durable. Run it before the latest one is stored. */
    StorageVolume.Access applying() {
        long earlier = appliedBatches + logged.size() - 1;
        return () -> {
            while (appliedBatches < earlier) {
                applyOldest();
            }
        };
    }

    /** Makes all changes durable without a log. That is safe only while no checkpoint names the file. */
    void writeThrough() throws IOException {
        endBatch();
        applyOldest();
    }

    private void applyOldest() throws IOException {
        Batch batch = logged.get(0);
        if (!batch.writes().isEmpty()) {
            // a start may have read a checkpoint whose name was not yet durable
            folder.sync();
            // opening it anew shows whether it has been deleted
            close();
            if (!isOnDisk) {
                opened = folder.create(name);
                isOnDisk = true;
            }
            StorageVolume.File file = opened();
            for (Write write : batch.writes()) {
                file.write(write.position, ByteBuffer.wrap(write.bytes));
            }
            file.truncate(batch.size());
            file.force();
            folder.sync();
        }
        logged.remove(0);
        appliedBatches++;
    }

    /** Gives the file on the disk this name, durably, in place of any other file. */
    void rename(String to) throws IOException {
        if (!name.equals(to)) {
            folder.rename(name, to);
            name = to;
        }
        folder.sync();
    }

    @Override
    public byte[] read(long position, int length) throws IOException {
        byte[] part = new byte[length];
        List<Write> staged = Stream.concat(logged.stream().flatMap(it -> it.writes().stream()), unlogged.stream())
                .toList();
        if (isOnDisk && staged.stream().noneMatch(it -> it.covers(position, length))) {
            readDisk(part, position);
        }
        staged.forEach(it -> it.copyInto(part, position));
        return part;
    }

    /** Leaves zeros beyond the end. An interrupt closes the file, so the read is then repeated. */
    private void readDisk(byte[] part, long position) throws IOException {
        while (true) {
            try {
                long length = Math.min(part.length, opened().size() - position);
                if (length > 0) {
                    opened().read(position, ByteBuffer.wrap(part, 0, (int) length));
                }
                return;
            } catch (ClosedByInterruptException e) {
                close();
            }
        }
    }

    @Override
    public void write(long position, byte[] bytes) {
        unlogged.add(new Write(position, bytes));
        size = Math.max(size, position + bytes.length);
    }

    @Override
    public void truncate(long smaller) {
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

    /** Frees the descriptor. The next access takes another. */
    @Override
    public void close() throws IOException {
        StorageVolume.File file = opened;
        opened = null;
        if (file != null) {
            file.close();
        }
    }
}
