package dev.earshot.log.backup;

import dev.earshot.runtime.core.RefusedException;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/** A snapshot of one log under a header; see docs/formats/log-backup.md. */
public record BackupFile(Path path, String log, long slot, long size, int checksum) {
    private static final long MAGIC = 0x45617273_6842616bL;
    private static final int FORMAT = 1;

    /** The file is a backup, but not as it was written. */
    public static final class Damaged extends IOException {
        private static final long serialVersionUID = 1;

        Damaged(Path path, String how) {
            super("the backup " + path + " is damaged: " + how + "; use another copy");
        }
    }

    static boolean isOne(Path path) throws IOException {
        if (!Files.isRegularFile(path) || Files.size(path) < Long.BYTES) {
            return false;
        }
        try (DataInputStream in = new DataInputStream(Files.newInputStream(path))) {
            return in.readLong() == MAGIC;
        }
    }

    /**
     * Reads a whole file, and checks it.
     *
     * @throws RefusedException if it is no backup, or of a later format
     */
    public static BackupFile read(Path path) throws IOException {
        if (!isOne(path)) {
            throw new RefusedException(path + (Files.exists(path) ? " is not a backup of a log" : " does not exist")
                    + "; name a file that earshot log backup has written");
        }
        CRC32C crc = new CRC32C();
        try (DataInputStream in = new DataInputStream(new CheckedInputStream(Files.newInputStream(path), crc))) {
            in.skipNBytes(Long.BYTES);
            int format = in.readInt();
            byte[] header = in.readNBytes(in.readUnsignedShort());
            if ((int) crc.getValue() != in.readInt()) {
                throw new Damaged(path, "its header fails its checksum");
            }
            if (format != FORMAT) {
                throw new RefusedException(
                        "the backup " + path + " has format " + format + ", and this Earshot reads format " + FORMAT
                                + "; use the release that wrote it or a later one");
            }
            DataInputStream fields = new DataInputStream(new ByteArrayInputStream(header));
            BackupFile file =
                    new BackupFile(path, fields.readUTF(), fields.readLong(), fields.readLong(), fields.readInt());
            crc.reset();
            long size = in.transferTo(OutputStream.nullOutputStream());
            if (size != file.size) {
                throw new Damaged(path, "its content has " + size + " bytes instead of " + file.size);
            }
            if ((int) crc.getValue() != file.checksum) {
                throw new Damaged(path, "its content fails its checksum");
            }
            return file;
        } catch (EOFException e) {
            throw new Damaged(path, "its header is cut off");
        }
    }

    /** Identifies the bootstrap of its log. In each version of a snapshot, that follows the version's number. */
    ByteBuffer lineage() throws IOException {
        try (DataInputStream in = new DataInputStream(Files.newInputStream(path))) {
            in.skipNBytes((long) header().length + Integer.BYTES);
            return ByteBuffer.wrap(in.readNBytes(Long.BYTES));
        }
    }

    /** All that precedes the content. The name of a log is ASCII. */
    byte[] header() {
        byte[] name = log.getBytes(StandardCharsets.US_ASCII);
        int length = Short.BYTES + name.length + 2 * Long.BYTES + Integer.BYTES;
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + Short.BYTES + 2 * Integer.BYTES + length);
        out.putLong(MAGIC).putInt(FORMAT).putShort((short) length);
        out.putShort((short) name.length).put(name).putLong(slot).putLong(size).putInt(checksum);
        CRC32C crc = new CRC32C();
        crc.update(out.array(), 0, out.position());
        return out.putInt((int) crc.getValue()).array();
    }
}
