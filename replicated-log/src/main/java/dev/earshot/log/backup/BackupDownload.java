package dev.earshot.log.backup;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.function.UnaryOperator;

/** The client's side of a backup. The file gets its name only when it is complete, synced and checked. */
public final class BackupDownload {
    private static final long POLL_MILLIS = 20;
    private static final int MOST_ATTEMPTS = 8;

    private BackupDownload() {}

    /**
     * Saves a log in a file, which may replace an earlier backup of that log and nothing else.
     *
     * @param replacesAny whether it may replace any other backup too
     * @param member sends a request to an {@link BackupSender}, and waits for the answer
     */
    public static BackupFile save(String log, Path file, boolean replacesAny, UnaryOperator<byte[]> member)
            throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        if (folder == null || !Files.isDirectory(folder)) {
            throw new RefusedException("there is no folder for the backup " + file + "; create it first");
        }
        if (Files.exists(file) && !BackupFile.isOne(file) && !(Files.isRegularFile(file) && Files.size(file) == 0)) {
            throw new RefusedException(file + " exists, and is not a backup of a log; name another file");
        }
        Path draft = Files.createTempFile(folder, ".backup-", ".part");
        try (StorageVolume names = StorageVolume.of(folder)) {
            for (int attempt = 1; !fetch(log, draft, member); attempt++) {
                if (attempt == MOST_ATTEMPTS) {
                    throw new IOException("the connection broke " + attempt + " times");
                }
            }
            BackupFile whole = BackupFile.read(draft);
            if (!replacesAny && BackupFile.isOne(file)) {
                requireSuperseded(file, whole);
            }
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
            names.sync();
            return new BackupFile(file, log, whole.slot(), whole.size(), whole.checksum());
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    private static void requireSuperseded(Path file, BackupFile by) throws IOException {
        String what;
        try {
            BackupFile old = BackupFile.read(file);
            if (!old.log().equals(by.log()) || !old.lineage().equals(by.lineage())) {
                what = "the backup of another log, or of this one before a restore or recovery";
            } else if (old.slot() > by.slot()) {
                what = "a backup up to slot " + old.slot() + " of a log that now ends at slot " + by.slot();
            } else {
                return;
            }
        } catch (BackupFile.Damaged e) {
            what = "a damaged backup of some log";
        }
        throw new RefusedException(file + " is " + what
                + ", and may be its last copy; name another file, or give earshot log backup --replace");
    }

    /** False if a piece is of another snapshot than the first, as when the client has moved to another member. */
    private static boolean fetch(String log, Path draft, UnaryOperator<byte[]> member) throws IOException {
        long backup = new SecureRandom().nextLong() | 1;
        try (FileChannel channel =
                FileChannel.open(draft, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {

            BackupFile first = null;
            for (long offset = 0; first == null || offset < first.size(); ) {
                ByteBuffer piece = await(member, BackupSender.request(backup, offset));
                BackupFile of = new BackupFile(draft, log, piece.getLong(), piece.getLong(), piece.getInt());
                if (first == null) {
                    first = of;
                    Channels.newOutputStream(channel).write(of.header());
                } else if (!first.equals(of)) {
                    return false;
                }
                while (piece.hasRemaining()) {
                    offset += channel.write(piece);
                }
            }
            channel.force(true);
        }
        return true;
    }

    private static ByteBuffer await(UnaryOperator<byte[]> member, byte[] request) throws IOException {
        byte[] answer = member.apply(request);
        while (answer.length < BackupSender.HEAD) {
            try {
                Thread.sleep(POLL_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("it was interrupted", e);
            }
            answer = member.apply(request);
        }
        return ByteBuffer.wrap(answer);
    }
}
