package dev.earshot.log.net;

import dev.earshot.log.data.Answers;
import dev.earshot.log.data.Batch;
import dev.earshot.log.data.Change;
import dev.earshot.log.data.Chunk;
import dev.earshot.log.data.Config;
import dev.earshot.log.data.Part;
import dev.earshot.log.data.Seat;
import dev.earshot.log.message.Frame;
import dev.earshot.log.message.Message;
import dev.earshot.log.message.Packet;
import dev.earshot.log.ports.Position;
import dev.earshot.log.slot.SlotProtocol;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.List;

/** One of each thing that goes over the wire. The frozen bytes are those of these values. */
final class Samples {
    static final Chunk CHUNK = Chunk.of(-7, 3, 5, 4, Chunk.Kind.COMMAND, new byte[][] {{1, 2, 3}, {}, {-1}});
    static final Chunk CHANGE = Chunk.of(
            9, 0, 1, 0, Chunk.Kind.CHANGE, new byte[][] {new Change(Change.Kind.LEARNER, "p3", "[::1]:7403").bytes()});
    static final Batch BATCH = new Batch(
            1_700_000_000_000L, -2, "p0", List.of(CHUNK, new Part.Takeover("zürich"), new Part.Seated("p2", 11)));
    static final Seat VOTER = new Seat("p0", "127.0.0.1:7400", 21, Seat.Role.VOTER);
    static final Seat JOINING = new Seat("p1", "127.0.0.1:7401", 0, Seat.Role.JOINING);
    static final Seat LEARNER = new Seat("p2", "127.0.0.1:7402", -23, Seat.Role.LEARNER);
    static final Answers ANSWERS = new Answers(-7, 5, 90, new byte[][] {{4}, {}, {5, 6}});
    static final Position POSITION = new Position(
            "p0",
            40,
            93,
            92,
            30,
            2,
            List.of(new Position.Member(VOTER, true, 92, false), new Position.Member(LEARNER, false, -1, true)),
            null);

    /** The message of the round Collect, whose type is not visible here: the batch, with the timestamp 1. */
    private static final Object ACCEPTED =
            SlotProtocol.standard().codecs().readMessage(4, new byte[] {1, 0, 2}, List.of(BATCH));

    static final List<Reply> REPLIES = List.of(
            new Reply.Applied(ANSWERS),
            new Reply.Value(12, 92, new byte[] {5}),
            new Reply.Described(13, POSITION),
            new Reply.Refused(14, "no such key"),
            new Reply.Unavailable("closed"));
    static final List<Message> MESSAGES = List.of(
            new Message.Said(41, 4, ACCEPTED),
            new Message.Said(41, 5, BATCH),
            new Message.Said(41, 2, true),
            new Message.Offer(42, BATCH),
            new Message.Wake(43, 4),
            new Message.Ahead(44, 8),
            new Message.Submit(CHANGE, true),
            new Message.Status(true, false),
            new Message.Absent(),
            new Message.Canvass(-45),
            new Message.Support(-46),
            new Message.Probe(47, true),
            new Message.Probed(47, 48, 500_000_000),
            new Message.Fetch(),
            new Message.Fetched(),
            new Message.Genesis(new Config(List.of(VOTER, JOINING, LEARNER), "p0", 1)),
            new Message.Decided(49, BATCH),
            new Message.FetchPiece(30, 512),
            new Message.Piece(30, 515, -50, 512, new byte[] {7, 8, 9}),
            new Message.Digest(51, -52),
            new Message.Blank(-53, 54));

    private Samples() {}

    static Frame frame(List<Message> messages) {
        return new Frame(21, -22, true, List.of(new Packet("orders", -24, 40, 92, 44, 38, messages)));
    }

    /** The bytes of an envelope, which is released. */
    static byte[] bytes(ByteBuf envelope) {
        byte[] bytes = ByteBufUtil.getBytes(Wire.end(envelope));
        envelope.release();
        return bytes;
    }
}
