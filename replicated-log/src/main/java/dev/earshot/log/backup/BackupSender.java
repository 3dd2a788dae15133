package dev.earshot.log.backup;

import dev.earshot.log.replica.Replica;
import dev.earshot.log.store.LogStore;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.storage.ReadFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A member's side of one client's backups. A request names a backup and an offset. The answer is empty while the
 * snapshot is being written, and then has its slot, size and checksum, and a piece. Only the host's thread calls it.
 */
public final class BackupSender implements AutoCloseable {
    static final int HEAD = 2 * Long.BYTES + Integer.BYTES;
    private static final int REQUEST = 2 * Long.BYTES;
    private static final int PIECE = 1 << 17;
    private static final byte[] NOT_YET = {};

    private long backup;
    private long least;
    private LogStore.@Nullable Snapshot snapshot;

    static byte[] request(long backup, long offset) {
        return ByteBuffer.allocate(REQUEST).putLong(backup).putLong(offset).array();
    }

    /** Whether the request is not the first of its backup. The first is answered within a linearizable read. */
    public boolean continues(byte[] request) {
        return request.length == REQUEST && ByteBuffer.wrap(request).getLong() == backup;
    }

    /**
     * Answers a request.
     *
     * @throws RefusedException if it is malformed, or no snapshot can be written
     */
    public byte[] answer(Replica replica, byte[] request) {
        if (request.length != REQUEST) {
            throw new RefusedException("the request for a backup is malformed");
        }
        ByteBuffer in = ByteBuffer.wrap(request);
        if (!continues(request)) {
            close();
            backup = in.getLong(0);
            least = replica.position().slot();
        }
        LogStore.Snapshot open = snapshot == null ? replica.snapshot(least) : snapshot;
        snapshot = open;
        if (open == null) {
            return NOT_YET;
        }
        long offset = Math.max(0, Math.min(in.getLong(Long.BYTES), open.size()));
        int length = (int) Math.min(PIECE, open.size() - offset);
        ByteBuffer out = ByteBuffer.allocate(HEAD + length);
        try {
            out.putLong(open.slot())
                    .putLong(open.size())
                    .putInt(open.checksum())
                    .put(open.read(offset, length));
        } catch (IOException e) {
            close();
            if (ReadFailure.of(e).isOfFile()) {
                replica.snapshotUnreadable();
            }
            return NOT_YET;
        }
        if (offset + length == open.size()) {
            close();
        }
        return out.array();
    }

    @Override
    public void close() {
        if (snapshot != null) {
            snapshot.close();
            snapshot = null;
        }
    }
}
