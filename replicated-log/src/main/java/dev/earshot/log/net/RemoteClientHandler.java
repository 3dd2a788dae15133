package dev.earshot.log.net;

import dev.earshot.log.backup.BackupSender;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.ports.ReadCallback;
import dev.earshot.log.replica.Replica;
import dev.earshot.log.session.RequestFailure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A member's end of a client's connection. What exceeds a bound is dropped, and the client repeats it. */
final class RemoteClientHandler implements FramedTcpConnection.Receiver {
    private static final int WAITING_BYTES = 8 << 20;
    private static final int LARGE = 16 << 10;
    private static final ClientQuery.Kind[] KINDS = ClientQuery.Kind.values();

    private final FramedTcpConnection connection;
    private final String member;
    private final String log;
    private final MemberNetwork.Listener listener;
    private final Map<Key, RemoteClientHandler> sessions;
    private final Set<Long> waiting = new HashSet<>();
    private final BackupSender export = new BackupSender();
    private final BooleanSupplier hasRoom;
    private int waitingBytes;
    private @Nullable Key session;

    /** A session of a log. */
    record Key(String log, long session) {}

    /**
     * Serves a client of this log.
     *
     * @param sessions the newest connection of each session at this member
     * @param hasRoom whether the unsent replies of all clients leave room for a large one
     */
    RemoteClientHandler(
            FramedTcpConnection connection,
            String member,
            String log,
            MemberNetwork.Listener listener,
            Map<Key, RemoteClientHandler> sessions,
            BooleanSupplier hasRoom) {
        this.hasRoom = hasRoom;
        this.connection = connection;
        this.member = member;
        this.log = log;
        this.listener = listener;
        this.sessions = sessions;
    }

    @Override
    public int largest() {
        return ClientWireFormat.LARGEST_REQUEST;
    }

    @Override
    public void opened() {
        connection.onClose(this::forget);
        connection.onClose(export::close);
    }

    @Override
    public void receive(byte kind, ByteBuffer in) {
        if (kind == EnvelopeFormat.RELAY) {
            relay(EnvelopeFormat.chunk(in));
        } else if (kind == EnvelopeFormat.QUESTION) {
            ask(in.getLong(), EnvelopeFormat.choice(in, KINDS), EnvelopeFormat.bytes(in, LogLimits.COMMAND));
        } else {
            EnvelopeFormat.require(kind == EnvelopeFormat.PING, EnvelopeFormat.UNKNOWN);
        }
    }

    @Override
    public void drained() {
        listener.wake();
    }

    private void relay(RequestChunk chunk) {
        if (session == null || session.session() != chunk.session()) {
            forget();
            session = new Key(log, chunk.session());
            sessions.put(session, this);
        }
        Replica replica = listener.replica(log);
        if (replica != null && connection.hasRoom()) {
            replica.relay(chunk, answers -> send(new ClientReply.Applied(answers)));
        }
    }

    private void forget() {
        Replica replica = listener.replica(log);
        if (session != null && sessions.remove(session, this) && replica != null) {
            replica.forget(session.session());
        }
    }

    private void ask(long id, ClientQuery.Kind kind, byte[] query) {
        if (!connection.hasRoom()) {
            return;
        }
        Replica replica = listener.replica(log);
        String stopped = replica == null ? null : replica.stopped();
        if (replica == null || stopped != null) {
            send(new ClientReply.Unavailable(stopped != null ? stopped : member + " has no open log '" + log + "'"));
        } else if (kind == ClientQuery.Kind.STATUS) {
            send(new ClientReply.Described(id, replica.position()));
        } else if (kind == ClientQuery.Kind.DIAGNOSIS) {
            String text = switch (query.length == 1 ? query[0] : 0) {
                case ClientQuery.OF_DISK -> replica.diskWarning();
                case ClientQuery.OF_ROUND_TRIPS -> RoundTripText.write(replica.roundTrips());
                default -> replica.diagnosis();
            };
            send(new ClientReply.Value(id, replica.applied(), text.getBytes(StandardCharsets.UTF_8)));
        } else if (kind == ClientQuery.Kind.STALE || (kind == ClientQuery.Kind.BACKUP && export.continues(query))) {
            evaluate(id, kind, replica.applied(), query);
        } else if (waitingBytes < WAITING_BYTES && waiting.add(id)) {
            waitingBytes += query.length + ClientWireFormat.QUERY_OVERHEAD;
            replica.read(kind == ClientQuery.Kind.LEASE, reading(id, kind, query));
        }
    }

    private ReadCallback reading(long id, ClientQuery.Kind kind, byte[] query) {
        return new ReadCallback() {
            @Override
            public void ready(long index) {
                if (end()) {
                    evaluate(id, kind, index, query);
                }
            }

            @Override
            public void failed(RequestFailure failure, String message) {
                end();
                send(new ClientReply.Unavailable(message));
            }

            private boolean end() {
                waiting.remove(id);
                waitingBytes -= query.length + ClientWireFormat.QUERY_OVERHEAD;
                return connection.hasRoom();
            }
        };
    }

    private void evaluate(long id, ClientQuery.Kind kind, long index, byte[] query) {
        ClientReply reply;
        try {
            byte[] value = kind == ClientQuery.Kind.BACKUP
                    ? export.answer(Objects.requireNonNull(listener.replica(log), "the log is closed"), query)
                    : listener.query(log, query);
            reply = value.length <= LogLimits.ANSWERS
                    ? new ClientReply.Value(id, index, value)
                    : new ClientReply.Refused(id, "its answer has " + value.length + " bytes, and the limit is 64 MiB");
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            reply = new ClientReply.Refused(id, e.getMessage() != null ? e.getMessage() : e.toString());
        }
        send(reply);
    }

    private void send(ClientReply reply) {
        Replica replica = listener.replica(log);
        ConfiguredMember leader = replica == null ? null : replica.leader();
        if (connection.hasRoom() && (size(reply) < LARGE || hasRoom.getAsBoolean())) {
            connection.sendSoon(
                    ClientWireFormat.reply(leader != null && leader.name().equals(member), reply));
        }
    }

    private static long size(ClientReply reply) {
        long size = reply instanceof ClientReply.Value value ? value.bytes().length : 0;
        if (reply instanceof ClientReply.Applied applied) {
            for (byte[] answer : applied.answers().answers()) {
                size += answer.length;
            }
        }
        return size;
    }
}
