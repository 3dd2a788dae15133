package dev.earshot.benchmarks.peers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import io.microraft.model.log.LogEntry;
import io.microraft.model.log.RaftGroupMembersView;
import io.microraft.model.log.SnapshotChunk;
import io.microraft.model.persistence.RaftEndpointPersistentState;
import io.microraft.model.persistence.RaftTermPersistentState;
import io.microraft.persistence.RaftStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The writing half of a store for MicroRaft: records are buffered, and a flush appends them with a checksum and syncs.
 * Each snapshot starts a segment and deletes those that it covers. Nothing reads the files.
 */
final class MicroRaftFileStore implements RaftStore {
    private enum Kind {
        ENDPOINT,
        MEMBERS,
        TERM,
        ENTRY,
        SNAPSHOT,
        TRUNCATION,
        SNAPSHOT_DELETED
    }

    private record Segment(Path file, long lastIndex) {}

    private static final byte[] NOTHING = {};

    private final Path directory;
    private final Deque<Segment> closed = new ArrayDeque<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 21);
    private FileChannel channel;
    private int segment;
    private long lastIndex;

    MicroRaftFileStore(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        channel = FileChannel.open(directory.resolve("0"), CREATE_NEW, WRITE);
    }

    @Override
    public void persistAndFlushLocalEndpoint(RaftEndpointPersistentState endpoint) throws IOException {
        add(Kind.ENDPOINT, 0, 0, endpoint.toString().getBytes(UTF_8));
        flush();
    }

    @Override
    public void persistAndFlushInitialGroupMembers(RaftGroupMembersView members) throws IOException {
        add(Kind.MEMBERS, 0, 0, members.toString().getBytes(UTF_8));
        flush();
    }

    @Override
    public void persistAndFlushTerm(RaftTermPersistentState term) throws IOException {
        add(Kind.TERM, 0, term.getTerm(), String.valueOf(term.getVotedFor()).getBytes(UTF_8));
        flush();
    }

    @Override
    public void persistLogEntries(List<LogEntry> entries) throws IOException {
        for (LogEntry entry : entries) {
            add(Kind.ENTRY, entry.getIndex(), entry.getTerm(), (byte[]) entry.getOperation());
            lastIndex = entry.getIndex();
        }
    }

    @Override
    public void persistSnapshotChunk(SnapshotChunk chunk) throws IOException {
        flush();
        channel.close();
        closed.add(new Segment(directory.resolve(String.valueOf(segment)), lastIndex));
        channel = FileChannel.open(directory.resolve(String.valueOf(++segment)), CREATE_NEW, WRITE);
        add(Kind.SNAPSHOT, chunk.getIndex(), chunk.getTerm(), (byte[]) chunk.getOperation());
    }

    @Override
    public void truncateLogEntriesFrom(long index) throws IOException {
        add(Kind.TRUNCATION, index, 0, NOTHING);
    }

    @Override
    public void truncateLogEntriesUntil(long index) throws IOException {
        while (!closed.isEmpty() && closed.getFirst().lastIndex() <= index) {
            Files.delete(closed.removeFirst().file());
        }
    }

    @Override
    public void deleteSnapshotChunks(long index, int count) throws IOException {
        add(Kind.SNAPSHOT_DELETED, index, 0, NOTHING);
    }

    @Override
    public void flush() throws IOException {
        write();
        channel.force(false);
    }

    private void add(Kind kind, long index, int term, byte[] bytes) throws IOException {
        if (buffer.remaining() < 32 + bytes.length) {
            write();
        }
        buffer.put((byte) kind.ordinal())
                .putLong(index)
                .putInt(term)
                .putInt(bytes.length)
                .put(bytes);
    }

    private void write() throws IOException {
        if (buffer.position() == 0) {
            return;
        }
        CRC32C crc = new CRC32C();
        crc.update(buffer.slice(0, buffer.position()));
        buffer.putInt((int) crc.getValue()).flip();
        while (buffer.hasRemaining()) {
            channel.write(buffer);
        }
        buffer.clear();
    }
}
