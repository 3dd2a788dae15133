package dev.earshot.log.net;

import dev.earshot.log.backup.Export;
import dev.earshot.log.data.Chunk;
import dev.earshot.log.data.Limits;
import dev.earshot.log.data.Seat;
import dev.earshot.log.ports.Reading;
import dev.earshot.log.replica.Replica;
import dev.earshot.log.session.Failure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** A member's end of a client's connection. What exceeds a bound is dropped, and the client repeats it. */
final class Served implements Connection.Receiver {
    private static final int WAITING_BYTES = 8 << 20;
    private static final int LARGE = 16 << 10;
    private static final Question.Kind[] KINDS = Question.Kind.values();

    private final Connection connection;
    private final String member;
    private final String log;
    private final Network.Listener listener;
    private final Map<Key, Served> sessions;
    private final Set<Long> waiting = new HashSet<>();
    private final Export export = new Export();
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
    Served(
            Connection connection,
            String member,
            String log,
            Network.Listener listener,
            Map<Key, Served> sessions,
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
        return ClientFormat.LARGEST_REQUEST;
    }

    @Override
    public void opened() {
        connection.onClose(this::forget);
        connection.onClose(export::close);
    }

    @Override
    public void receive(byte kind, ByteBuffer in) {
        if (kind == Wire.RELAY) {
            relay(Wire.chunk(in));
        } else if (kind == Wire.QUESTION) {
            ask(in.getLong(), Wire.choice(in, KINDS), Wire.bytes(in, Limits.COMMAND));
        } else {
            Wire.require(kind == Wire.PING, Wire.UNKNOWN);
        }
    }

    @Override
    public void drained() {
        listener.wake();
    }

    private void relay(Chunk chunk) {
        if (session == null || session.session() != chunk.session()) {
            forget();
            session = new Key(log, chunk.session());
            sessions.put(session, this);
        }
        Replica replica = listener.replica(log);
        if (replica != null && connection.hasRoom()) {
            replica.relay(chunk, answers -> send(new Reply.Applied(answers)));
        }
    }

    private void forget() {
        Replica replica = listener.replica(log);
        if (session != null && sessions.remove(session, this) && replica != null) {
            replica.forget(session.session());
        }
    }

    private void ask(long id, Question.Kind kind, byte[] query) {
        if (!connection.hasRoom()) {
            return;
        }
        Replica replica = listener.replica(log);
        String stopped = replica == null ? null : replica.stopped();
        if (replica == null || stopped != null) {
            send(new Reply.Unavailable(stopped != null ? stopped : member + " has no open log '" + log + "'"));
        } else if (kind == Question.Kind.STATUS) {
            send(new Reply.Described(id, replica.position()));
        } else if (kind == Question.Kind.DIAGNOSIS) {
            String text =
                    query.length == 1 && query[0] == Question.OF_DISK ? replica.diskWarning() : replica.diagnosis();
            send(new Reply.Value(id, replica.applied(), text.getBytes(StandardCharsets.UTF_8)));
        } else if (kind == Question.Kind.STALE || (kind == Question.Kind.BACKUP && export.continues(query))) {
            evaluate(id, kind, replica.applied(), query);
        } else if (waitingBytes < WAITING_BYTES && waiting.add(id)) {
            waitingBytes += query.length + ClientFormat.QUERY_OVERHEAD;
            replica.read(kind == Question.Kind.LEASE, reading(id, kind, query));
        }
    }

    private Reading reading(long id, Question.Kind kind, byte[] query) {
        return new Reading() {
            @Override
            public void ready(long index) {
                if (end()) {
                    evaluate(id, kind, index, query);
                }
            }

            @Override
            public void failed(Failure failure, String message) {
                end();
                send(new Reply.Unavailable(message));
            }

            private boolean end() {
                waiting.remove(id);
                waitingBytes -= query.length + ClientFormat.QUERY_OVERHEAD;
                return connection.hasRoom();
            }
        };
    }

    private void evaluate(long id, Question.Kind kind, long index, byte[] query) {
        Reply reply;
        try {
            byte[] value = kind == Question.Kind.BACKUP
                    ? export.answer(Objects.requireNonNull(listener.replica(log), "the log is closed"), query)
                    : listener.query(log, query);
            reply = value.length <= Limits.ANSWERS
                    ? new Reply.Value(id, index, value)
                    : new Reply.Refused(id, "its answer has " + value.length + " bytes, and the limit is 64 MiB");
        } catch (RuntimeException | StackOverflowError | AssertionError e) {
            reply = new Reply.Refused(id, e.getMessage() != null ? e.getMessage() : e.toString());
        }
        send(reply);
    }

    private void send(Reply reply) {
        Replica replica = listener.replica(log);
        Seat leader = replica == null ? null : replica.leader();
        if (connection.hasRoom() && (size(reply) < LARGE || hasRoom.getAsBoolean())) {
            connection.sendSoon(
                    ClientFormat.reply(leader != null && leader.name().equals(member), reply));
        }
    }

    private static long size(Reply reply) {
        long size = reply instanceof Reply.Value value ? value.bytes().length : 0;
        if (reply instanceof Reply.Applied applied) {
            for (byte[] answer : applied.answers().answers()) {
                size += answer.length;
            }
        }
        return size;
    }
}
