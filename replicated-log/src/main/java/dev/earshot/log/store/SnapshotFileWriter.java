package dev.earshot.log.store;

import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** Writes a {@link SnapshotFile} under another name, and renames it when it is durable. */
final class SnapshotFileWriter extends OutputStream implements LogStore.Draft {
    private final SnapshotStore snapshots;
    private final StorageVolume volume;
    private final String draft;
    private final String name;
    private final String key;
    private final long slot;
    private final CRC32C content = new CRC32C();
    private final ByteBuffer piece = ByteBuffer.allocate(SnapshotFile.STRIDE + SnapshotFile.TRAILER);
    private StorageVolume.@Nullable File file;
    private @Nullable IOException ended;
    private long pieces;
    private long size;
    private int summed;

    SnapshotFileWriter(SnapshotStore snapshots, StorageVolume volume, String draft, String key, long slot) {
        this.snapshots = snapshots;
        this.draft = draft;
        this.volume = volume;
        this.name = SnapshotStore.name(key, slot);
        this.key = key;
        this.slot = slot;
    }

    @Override
    public OutputStream out() {
        return this;
    }

    @Override
    public int checksum() {
        content.update(piece.array(), summed, piece.position() - summed);
        size += piece.position() - summed;
        summed = piece.position();
        return (int) content.getValue();
    }

    @Override
    public void write(int value) throws IOException {
        room().put((byte) value);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int part = Math.min(length - done, SnapshotFile.PIECE - room().position());
            piece.put(bytes, offset + done, part);
            done += part;
        }
    }

    private ByteBuffer room() throws IOException {
        if (piece.position() >= SnapshotFile.PIECE) {
            attempt(() -> writePiece(false));
        }
        return piece;
    }

    private StorageVolume.File writePiece(boolean isLast) throws IOException {
        int checksum = checksum();
        if (piece.position() > 0) {
            piece.putInt(SnapshotFile.checksum(name, pieces, piece.slice(0, piece.position())));
        }
        if (isLast) {
            int start = piece.position();
            piece.putLong(size).putInt(checksum);
            piece.putInt(SnapshotFile.checksum(name, -1, piece.slice(start, piece.position() - start)));
        }
        if (file == null) {
            file = volume.create(draft);
        }
        file.write(pieces++ * SnapshotFile.STRIDE, piece.slice(0, piece.position()));
        piece.clear();
        summed = 0;
        return file;
    }

    @Override
    public void commit() throws IOException {
        attempt(() -> {
            try (StorageVolume.File whole = writePiece(true)) {
                whole.force();
            }
            volume.rename(draft, name);
            volume.sync();
            snapshots.publish(key, slot);
        });
        ended = new IOException(name + " is committed");
    }

    /** After a failure nothing is tried again, even if a state machine has swallowed the exception. */
    private void attempt(SnapshotStore.Action action) throws IOException {
        if (ended != null) {
            throw ended;
        }
        try {
            snapshots.whileOpen(action);
        } catch (IOException e) {
            ended = new IOException(DiskStore.explain(volume, e).getMessage(), e);
            throw ended;
        }
    }

    @Override
    public void discard() {
        ended = new IOException(name + " is discarded");
        try {
            if (file != null) {
                file.close();
                snapshots.whileOpen(() -> volume.delete(draft));
            }
        } catch (IOException e) {
            // the next start deletes it
        }
    }
}
