package dev.earshot.log.net;

import dev.earshot.log.data.Answers;
import dev.earshot.log.data.BatchFormat;
import dev.earshot.log.data.Chunk;
import dev.earshot.log.data.Limits;
import dev.earshot.log.ports.Position;
import dev.earshot.runtime.codec.MalformedException;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The envelopes between a client and a member. */
final class ClientFormat {
    /** The largest envelope of a client, in bytes. */
    static final int LARGEST_REQUEST = 2 * Limits.COMMAND;

    /** The largest envelope to a client, in bytes. */
    static final int LARGEST_REPLY = Limits.ANSWERS + Limits.COMMAND;

    /** The bytes that a waiting query counts for beyond its length. */
    static final int QUERY_OVERHEAD = 1024;

    private ClientFormat() {}

    static ByteBuf relay(Chunk chunk) {
        ByteBuf out = Wire.begin(Wire.RELAY, BatchFormat.size(chunk));
        Wire.write(chunk, out);
        return out;
    }

    static ByteBuf question(long id, Question.Kind kind, byte[] query) {
        ByteBuf out = Wire.begin(Wire.QUESTION, query.length).writeLong(id).writeByte(kind.ordinal());
        Wire.write(query, out);
        return out;
    }

    /** An envelope that begins with whether its sender leads. */
    static ByteBuf reply(boolean leads, Reply reply) {
        ByteBuf out = Wire.begin(Wire.REPLY, 0).writeBoolean(leads);
        if (reply instanceof Reply.Applied applied) {
            write(applied.answers(), out.writeByte(0));
        } else if (reply instanceof Reply.Value value) {
            Wire.write(value.bytes(), out.writeByte(1).writeLong(value.id()).writeLong(value.index()));
        } else if (reply instanceof Reply.Described described) {
            write(described.position(), out.writeByte(2).writeLong(described.id()));
        } else if (reply instanceof Reply.Refused refused) {
            Wire.write(Notices.shown(refused.why()), out.writeByte(3).writeLong(refused.id()));
        } else {
            Wire.write(Notices.shown(((Reply.Unavailable) reply).why()), out.writeByte(4));
        }
        return out;
    }

    /** Reads the rest of such an envelope. */
    static Reply reply(ByteBuffer in) {
        return switch (in.get()) {
            case 0 -> new Reply.Applied(answers(in));
            case 1 -> new Reply.Value(in.getLong(), Wire.natural(in), Wire.bytes(in, Limits.ANSWERS));
            case 2 -> new Reply.Described(in.getLong(), position(in));
            case 3 -> new Reply.Refused(in.getLong(), Wire.line(in));
            case 4 -> new Reply.Unavailable(Wire.line(in));
            default -> throw new MalformedException("a reply is of an unknown kind");
        };
    }

    /** Writes answers, without those that would take them beyond {@link Limits#ANSWERS} bytes. */
    private static void write(Answers answers, ByteBuf out) {
        out.writeLong(answers.session()).writeLong(answers.number()).writeLong(answers.index());
        out.writeInt(answers.answers().length);
        int room = Limits.ANSWERS;
        for (byte[] answer : answers.answers()) {
            if (answer == Answers.OMITTED || answer.length > room) {
                out.writeInt(-1);
            } else {
                room -= answer.length;
                Wire.write(answer, out);
            }
        }
    }

    private static Answers answers(ByteBuffer in) {
        Answers answers =
                new Answers(in.getLong(), Wire.natural(in), Wire.natural(in), new byte[Wire.count(in, Limits.BATCH)][]);
        for (int i = 0; i < answers.answers().length; i++) {
            answers.answers()[i] = in.mark().getInt() == -1 ? Answers.OMITTED : Wire.bytes(in.reset(), Limits.ANSWERS);
        }
        return answers;
    }

    private static void write(Position position, ByteBuf out) {
        Wire.write(Objects.requireNonNullElse(position.leader(), ""), out);
        out.writeLong(position.slot()).writeLong(position.commit()).writeLong(position.applied());
        out.writeLong(position.snapshot()).writeLong(position.epoch());
        out.writeInt(position.members().size());
        for (Position.Member member : position.members()) {
            FrameFormat.write(member.seat(), out);
            out.writeBoolean(member.reachable()).writeLong(member.applied()).writeBoolean(member.seated());
        }
    }

    private static Position position(ByteBuffer in) {
        String leader = Wire.name(in);
        return new Position(
                leader.isEmpty() ? null : leader,
                Wire.naturalOrNone(in),
                Wire.naturalOrNone(in),
                Wire.naturalOrNone(in),
                Wire.natural(in),
                Wire.natural(in),
                members(in),
                null);
    }

    private static List<Position.Member> members(ByteBuffer in) {
        List<Position.Member> members = new ArrayList<>();
        for (int left = Wire.count(in, Limits.MEMBERS); left > 0; left--) {
            members.add(
                    new Position.Member(FrameFormat.seat(in), Wire.flag(in), Wire.naturalOrNone(in), Wire.flag(in)));
        }
        return members;
    }
}
