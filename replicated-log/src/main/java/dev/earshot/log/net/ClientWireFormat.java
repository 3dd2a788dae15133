package dev.earshot.log.net;

import dev.earshot.log.data.BatchFormat;
import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.runtime.codec.MalformedException;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The envelopes between a client and a member. */
final class ClientWireFormat {
    /** The largest envelope of a client, in bytes. */
    static final int LARGEST_REQUEST = 2 * LogLimits.COMMAND;

    /** The largest envelope to a client, in bytes. */
    static final int LARGEST_REPLY = LogLimits.ANSWERS + LogLimits.COMMAND;

    /** The bytes that a waiting query counts for beyond its length. */
    static final int QUERY_OVERHEAD = 1024;

    private ClientWireFormat() {}

    static ByteBuf relay(RequestChunk chunk) {
        ByteBuf out = EnvelopeFormat.begin(EnvelopeFormat.RELAY, BatchFormat.size(chunk));
        EnvelopeFormat.write(chunk, out);
        return out;
    }

    static ByteBuf question(long id, ClientQuery.Kind kind, byte[] query) {
        ByteBuf out = EnvelopeFormat.begin(EnvelopeFormat.QUESTION, query.length)
                .writeLong(id)
                .writeByte(kind.ordinal());
        EnvelopeFormat.write(query, out);
        return out;
    }

    /** An envelope that begins with whether its sender leads. */
    static ByteBuf reply(boolean leads, ClientReply reply) {
        ByteBuf out = EnvelopeFormat.begin(EnvelopeFormat.REPLY, 0).writeBoolean(leads);
        if (reply instanceof ClientReply.Applied applied) {
            write(applied.answers(), out.writeByte(0));
        } else if (reply instanceof ClientReply.Value value) {
            EnvelopeFormat.write(
                    value.bytes(), out.writeByte(1).writeLong(value.id()).writeLong(value.index()));
        } else if (reply instanceof ClientReply.Described described) {
            write(described.position(), out.writeByte(2).writeLong(described.id()));
        } else if (reply instanceof ClientReply.Refused refused) {
            EnvelopeFormat.write(
                    NoticeThrottle.shown(refused.why()), out.writeByte(3).writeLong(refused.id()));
        } else {
            EnvelopeFormat.write(NoticeThrottle.shown(((ClientReply.Unavailable) reply).why()), out.writeByte(4));
        }
        return out;
    }

    /** Reads the rest of such an envelope. */
    static ClientReply reply(ByteBuffer in) {
        return switch (in.get()) {
            case 0 -> new ClientReply.Applied(answers(in));
            case 1 ->
                new ClientReply.Value(
                        in.getLong(), EnvelopeFormat.natural(in), EnvelopeFormat.bytes(in, LogLimits.ANSWERS));
            case 2 -> new ClientReply.Described(in.getLong(), position(in));
            case 3 -> new ClientReply.Refused(in.getLong(), EnvelopeFormat.line(in));
            case 4 -> new ClientReply.Unavailable(EnvelopeFormat.line(in));
            default -> throw new MalformedException("a reply is of an unknown kind");
        };
    }

    /** Writes answers, without those that would take them beyond {@link LogLimits#ANSWERS} bytes. */
    private static void write(ChunkAnswers answers, ByteBuf out) {
        out.writeLong(answers.session()).writeLong(answers.number()).writeLong(answers.index());
        out.writeInt(answers.answers().length);
        int room = LogLimits.ANSWERS;
        for (byte[] answer : answers.answers()) {
            if (answer == ChunkAnswers.OMITTED || answer.length > room) {
                out.writeInt(-1);
            } else {
                room -= answer.length;
                EnvelopeFormat.write(answer, out);
            }
        }
    }

    private static ChunkAnswers answers(ByteBuffer in) {
        ChunkAnswers answers = new ChunkAnswers(
                in.getLong(),
                EnvelopeFormat.natural(in),
                EnvelopeFormat.natural(in),
                new byte[EnvelopeFormat.count(in, LogLimits.BATCH)][]);
        for (int i = 0; i < answers.answers().length; i++) {
            answers.answers()[i] = in.mark().getInt() == -1
                    ? ChunkAnswers.OMITTED
                    : EnvelopeFormat.bytes(in.reset(), LogLimits.ANSWERS);
        }
        return answers;
    }

    private static void write(ReplicaStatus position, ByteBuf out) {
        EnvelopeFormat.write(Objects.requireNonNullElse(position.leader(), ""), out);
        out.writeLong(position.slot()).writeLong(position.commit()).writeLong(position.applied());
        out.writeLong(position.snapshot()).writeLong(position.epoch());
        out.writeInt(position.members().size());
        for (ReplicaStatus.Member member : position.members()) {
            FrameFormat.write(member.seat(), out);
            out.writeBoolean(member.reachable()).writeLong(member.applied()).writeBoolean(member.seated());
        }
    }

    private static ReplicaStatus position(ByteBuffer in) {
        String leader = EnvelopeFormat.name(in);
        return new ReplicaStatus(
                leader.isEmpty() ? null : leader,
                EnvelopeFormat.naturalOrNone(in),
                EnvelopeFormat.naturalOrNone(in),
                EnvelopeFormat.naturalOrNone(in),
                EnvelopeFormat.natural(in),
                EnvelopeFormat.natural(in),
                members(in),
                null);
    }

    private static List<ReplicaStatus.Member> members(ByteBuffer in) {
        List<ReplicaStatus.Member> members = new ArrayList<>();
        for (int left = EnvelopeFormat.count(in, LogLimits.MEMBERS); left > 0; left--) {
            members.add(new ReplicaStatus.Member(
                    FrameFormat.seat(in),
                    EnvelopeFormat.flag(in),
                    EnvelopeFormat.naturalOrNone(in),
                    EnvelopeFormat.flag(in)));
        }
        return members;
    }
}
