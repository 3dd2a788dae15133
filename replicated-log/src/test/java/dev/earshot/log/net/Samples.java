package dev.earshot.log.net;

import dev.earshot.log.data.BatchItem;
import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.log.slot.SlotProtocol;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.util.List;

/** One of each thing that goes over the wire. The frozen bytes are those of these values. */
final class Samples {
    static final RequestChunk CHUNK =
            RequestChunk.of(-7, 3, 5, 4, RequestChunk.Kind.COMMAND, new byte[][] {{1, 2, 3}, {}, {-1}});
    static final RequestChunk CHANGE = RequestChunk.of(9, 0, 1, 0, RequestChunk.Kind.CHANGE, new byte[][] {
        new MembershipChange(MembershipChange.Kind.LEARNER, "p3", "[::1]:7403").bytes()
    });
    static final LogBatch BATCH = new LogBatch(
            1_700_000_000_000L,
            -2,
            "p0",
            List.of(CHUNK, new BatchItem.Takeover("zürich"), new BatchItem.MemberJoined("p2", 11)));
    static final ConfiguredMember VOTER = new ConfiguredMember("p0", "127.0.0.1:7400", 21, ConfiguredMember.Role.VOTER);
    static final ConfiguredMember JOINING =
            new ConfiguredMember("p1", "127.0.0.1:7401", 0, ConfiguredMember.Role.JOINING);
    static final ConfiguredMember LEARNER =
            new ConfiguredMember("p2", "127.0.0.1:7402", -23, ConfiguredMember.Role.LEARNER);
    static final ChunkAnswers ANSWERS = new ChunkAnswers(-7, 5, 90, new byte[][] {{4}, {}, {5, 6}});
    static final ReplicaStatus POSITION = new ReplicaStatus(
            "p0",
            40,
            93,
            92,
            30,
            2,
            List.of(
                    new ReplicaStatus.Member(VOTER, true, 92, false),
                    new ReplicaStatus.Member(LEARNER, false, -1, true)),
            null);

    /** The message of the round Collect, whose type is not visible here: the batch, with the timestamp 1. */
    private static final Object ACCEPTED =
            SlotProtocol.standard().codecs().readMessage(4, new byte[] {1, 0, 2}, List.of(BATCH));

    static final List<ClientReply> REPLIES = List.of(
            new ClientReply.Applied(ANSWERS),
            new ClientReply.Value(12, 92, new byte[] {5}),
            new ClientReply.Described(13, POSITION),
            new ClientReply.Refused(14, "no such key"),
            new ClientReply.Unavailable("closed"));
    static final List<LogMessage> MESSAGES = List.of(
            new LogMessage.RoundMessage(41, 4, ACCEPTED),
            new LogMessage.RoundMessage(41, 5, BATCH),
            new LogMessage.RoundMessage(41, 2, true),
            new LogMessage.Offer(42, BATCH),
            new LogMessage.Wake(43, 4),
            new LogMessage.Ahead(44, 8),
            new LogMessage.Submit(CHANGE, true),
            new LogMessage.Status(true, false),
            new LogMessage.Absent(),
            new LogMessage.PreVote(-45),
            new LogMessage.PreVoteGranted(-46),
            new LogMessage.Probe(47, true),
            new LogMessage.Probed(47, 48, 500_000_000),
            new LogMessage.Fetch(),
            new LogMessage.Fetched(),
            new LogMessage.Genesis(new MembershipConfig(List.of(VOTER, JOINING, LEARNER), "p0", 1)),
            new LogMessage.Decided(49, BATCH),
            new LogMessage.FetchPiece(30, 512),
            new LogMessage.Piece(30, 515, -50, 512, new byte[] {7, 8, 9}),
            new LogMessage.Digest(51, -52),
            new LogMessage.NotFounded(-53, 54),
            new LogMessage.Silence(55, 4));

    private Samples() {}

    static LogFrame frame(List<LogMessage> messages) {
        return new LogFrame(21, -22, true, List.of(new LogPacket("orders", -24, 40, 92, 44, 38, messages)), 0, null);
    }

    /** The bytes of an envelope, which is released. */
    static byte[] bytes(ByteBuf envelope) {
        byte[] bytes = ByteBufUtil.getBytes(EnvelopeFormat.end(envelope));
        envelope.release();
        return bytes;
    }
}
