package dev.earshot.log.store;

import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.zip.CRC32C;

/** An open snapshot: the content in pieces with a checksum each, and then a trailer with its size and checksum. */
record SnapshotFile(StorageVolume volume, String name, StorageVolume.File file, long slot, long size, int checksum)
        implements LogStore.Snapshot {
    static final int PIECE = 1 << 16;
    static final int STRIDE = PIECE + Integer.BYTES;
    static final int TRAILER = 16;

    static SnapshotFile open(StorageVolume volume, String name, long slot) throws IOException {
        StorageVolume.File file;
        try {
            file = volume.open(name);
        } catch (NoSuchFileException e) {
            throw new DamageException(volume, name + " is missing");
        }
        try {
            long end = file.size() - TRAILER;
            if (end < 0) {
                throw new DamageException(volume, name, 0, "is cut off");
            }
            ByteBuffer trailer = new SnapshotFile(volume, name, file, slot, 0, 0).checked(-1, end, TRAILER);
            long size = trailer.getLong();
            if (end != size + (size + PIECE - 1) / PIECE * Integer.BYTES) {
                throw new DamageException(volume, name, end, "states a size that differs from the file's");
            }
            return new SnapshotFile(volume, name, file, slot, size, trailer.getInt());
        } catch (IOException e) {
            file.close();
            throw e;
        }
    }

    /** The checksum of a piece covers its place too. The trailer has the index -1. */
    static int checksum(String name, long index, ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update((name + " " + index).getBytes(StandardCharsets.US_ASCII));
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private ByteBuffer checked(long index, long offset, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        file.read(offset, bytes);
        int end = length - Integer.BYTES;
        if (bytes.getInt(end) != checksum(name, index, bytes.slice(0, end))) {
            throw new DamageException(volume, name, offset, "fails its checksum");
        }
        return bytes.slice(0, end);
    }

    @Override
    public byte[] read(long offset, int length) throws IOException {
        byte[] bytes = new byte[length];
        new Content(Objects.checkFromIndexSize(offset, length, size)).readNBytes(bytes, 0, length);
        return bytes;
    }

    @Override
    public InputStream content() {
        return new Content(0);
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            // it was only read
        }
    }

    private final class Content extends InputStream {
        private ByteBuffer piece = ByteBuffer.allocate(0);
        private long next;

        Content(long offset) {
            next = offset;
        }

        private boolean fill() throws IOException {
            if (!piece.hasRemaining() && next < size) {
                long index = next / PIECE;
                int length = (int) Math.min(PIECE, size - index * PIECE);
                piece = checked(index, index * STRIDE, length + Integer.BYTES).position((int) (next % PIECE));
                next += piece.remaining();
            }
            return piece.hasRemaining();
        }

        @Override
        public int read() throws IOException {
            return fill() ? Byte.toUnsignedInt(piece.get()) : -1;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (length > 0 && !fill()) {
                return -1;
            }
            int part = Math.min(length, piece.remaining());
            piece.get(into, offset, part);
            return part;
        }
    }
}
