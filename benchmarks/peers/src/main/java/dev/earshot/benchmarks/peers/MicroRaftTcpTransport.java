package dev.earshot.benchmarks.peers;

import io.microraft.RaftEndpoint;
import io.microraft.model.RaftModelFactory;
import io.microraft.model.impl.DefaultRaftModelFactory;
import io.microraft.model.log.LogEntry;
import io.microraft.model.message.AppendEntriesRequest;
import io.microraft.model.message.AppendEntriesSuccessResponse;
import io.microraft.model.message.RaftMessage;
import io.microraft.transport.Transport;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/**
 * A TCP transport for MicroRaft, which has none. The node's thread writes each message with one call, and a thread for
 * each connection reads. The two messages of a steady state have a binary format; the rare ones are serialized by Java.
 */
final class MicroRaftTcpTransport implements Transport {
    private static final RaftModelFactory MODELS = new DefaultRaftModelFactory();
    private static final byte APPEND = 0;
    private static final byte APPENDED = 1;
    private static final byte OTHER = 2;

    private final RaftEndpoint self;
    private final Map<RaftEndpoint, SocketChannel> connections = new HashMap<>();
    private ByteBuffer out = ByteBuffer.allocateDirect(1 << 21);

    /** Makes both ends of a connection to each other member; no port stays open. */
    MicroRaftTcpTransport(RaftEndpoint self, List<RaftEndpoint> members, BiConsumer<RaftEndpoint, RaftMessage> deliver)
            throws IOException {
        this.self = self;
        for (RaftEndpoint target : members) {
            if (target.equals(self)) {
                continue;
            }
            try (ServerSocketChannel server =
                    ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
                SocketChannel near = SocketChannel.open(server.getLocalAddress());
                SocketChannel far = server.accept();
                if (!far.getRemoteAddress().equals(near.getLocalAddress())) {
                    throw new IOException("another process connected to " + server.getLocalAddress());
                }
                connections.put(target, near.setOption(StandardSocketOptions.TCP_NODELAY, true));
                new Thread(() -> receive(far, target, deliver), "microraft-reader").start();
            }
        }
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
        return true;
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
        try {
            out.clear().position(Integer.BYTES);
            encode(message);
            out.putInt(0, out.position() - Integer.BYTES).flip();
            SocketChannel connection = Objects.requireNonNull(connections.get(target));
            while (out.hasRemaining()) {
                connection.write(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void encode(RaftMessage message) throws IOException {
        if (message instanceof AppendEntriesRequest request) {
            out.put(APPEND)
                    .putInt(request.getTerm())
                    .putInt(request.getPreviousLogTerm())
                    .putLong(request.getPreviousLogIndex())
                    .putLong(request.getCommitIndex())
                    .putLong(request.getQuerySequenceNumber())
                    .putLong(request.getFlowControlSequenceNumber())
                    .putInt(request.getLogEntries().size());
            for (LogEntry entry : request.getLogEntries()) {
                byte[] command = (byte[]) entry.getOperation();
                if (out.remaining() < 16 + command.length) {
                    out = ByteBuffer.allocateDirect(2 * out.capacity()).put(out.flip());
                }
                out.putLong(entry.getIndex())
                        .putInt(entry.getTerm())
                        .putInt(command.length)
                        .put(command);
            }
        } else if (message instanceof AppendEntriesSuccessResponse response) {
            out.put(APPENDED)
                    .putInt(response.getTerm())
                    .putLong(response.getLastLogIndex())
                    .putLong(response.getQuerySequenceNumber())
                    .putLong(response.getFlowControlSequenceNumber());
        } else {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ObjectOutputStream objects = new ObjectOutputStream(bytes)) {
                objects.writeObject(message);
            }
            out.put(OTHER).putInt(bytes.size()).put(bytes.toByteArray());
        }
    }

    private void receive(SocketChannel connection, RaftEndpoint target, BiConsumer<RaftEndpoint, RaftMessage> deliver) {
        ByteBuffer in = ByteBuffer.allocateDirect(1 << 21);
        try {
            while (connection.read(in) >= 0) {
                in.flip();
                while (in.remaining() >= Integer.BYTES && in.remaining() - Integer.BYTES >= in.getInt(in.position())) {
                    in.position(in.position() + Integer.BYTES);
                    deliver.accept(target, decode(in));
                }
                if (in.position() > 0) {
                    in.compact();
                } else if (in.limit() < in.capacity()) {
                    in.position(in.limit()).limit(in.capacity());
                } else {
                    in = ByteBuffer.allocateDirect(2 * in.capacity()).put(in);
                }
            }
            throw new EOFException();
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("the connection from " + self + " to " + target + " failed", e);
        }
    }

    private RaftMessage decode(ByteBuffer in) throws IOException, ClassNotFoundException {
        return switch (in.get()) {
            case APPEND ->
                MODELS.createAppendEntriesRequestBuilder()
                        .setGroupId(MicroRaftCluster.GROUP)
                        .setSender(self)
                        .setTerm(in.getInt())
                        .setPreviousLogTerm(in.getInt())
                        .setPreviousLogIndex(in.getLong())
                        .setCommitIndex(in.getLong())
                        .setQuerySequenceNumber(in.getLong())
                        .setFlowControlSequenceNumber(in.getLong())
                        .setLogEntries(entries(in))
                        .build();
            case APPENDED ->
                MODELS.createAppendEntriesSuccessResponseBuilder()
                        .setGroupId(MicroRaftCluster.GROUP)
                        .setSender(self)
                        .setTerm(in.getInt())
                        .setLastLogIndex(in.getLong())
                        .setQuerySequenceNumber(in.getLong())
                        .setFlowControlSequenceNumber(in.getLong())
                        .build();
            default -> (RaftMessage) new ObjectInputStream(new ByteArrayInputStream(bytes(in))).readObject();
        };
    }

    private static List<LogEntry> entries(ByteBuffer in) {
        int count = in.getInt();
        List<LogEntry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            entries.add(MODELS.createLogEntryBuilder()
                    .setIndex(in.getLong())
                    .setTerm(in.getInt())
                    .setOperation(bytes(in))
                    .build());
        }
        return entries;
    }

    private static byte[] bytes(ByteBuffer in) {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return bytes;
    }
}
