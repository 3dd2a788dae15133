package dev.earshot.log.net;

import dev.earshot.log.data.BatchFormat;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.data.SyncPoint;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import dev.earshot.log.message.RollbackStamp;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.codec.OutOfBandValueCodecs;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Frames as envelopes of bounded size. For one thread. */
final class FrameFormat {
    /** The largest envelope, in bytes. */
    static final int LARGEST = 32 << 20;

    /** An envelope has at most this many packets and messages together. */
    static final int ITEMS = 1 << 16;

    /** An envelope of this size takes no further packet. */
    private static final int FILLED = 1 << 20;

    /** An envelope of this size takes no further message. */
    private static final int FULL = 16 << 20;

    private static final int MESSAGE_BYTES = 64;
    private static final int LAST_ROUND = 1 << 30;
    private static final int POSITION_BYTES = 4 * Long.BYTES + Integer.BYTES;

    private final OutOfBandValueCodecs<LogBatch> codecs;
    private final List<LogBatch> values = new ArrayList<>();

    FrameFormat(OutOfBandValueCodecs<LogBatch> codecs) {
        this.codecs = codecs;
    }

    /** Hands over the envelopes of a frame in order, as long as the receiver asks for more. */
    void write(LogFrame frame, Predicate<ByteBuf> to) {
        ByteBuf out = begin(frame, estimate(frame));
        int items = 0;
        for (LogPacket packet : frame.packets()) {
            List<LogMessage> messages = packet.messages();
            int next = 0;
            do {
                if (out.writerIndex() >= FILLED || items >= ITEMS / 2) {
                    if (!to.test(out)) {
                        return;
                    }
                    out = begin(frame, 0);
                    items = 0;
                }
                int count = write(packet, next, ITEMS - ++items, out);
                next += count;
                items += count;
            } while (next < messages.size());
        }
        boolean unused = to.test(out);
    }

    /** The frame for a member that does not know silence, and would close the connection. */
    static LogFrame withoutSilence(LogFrame frame) {
        List<LogPacket> packets =
                frame.packets().stream().map(FrameFormat::withoutSilence).toList();
        return new LogFrame(frame.disk(), frame.boot(), frame.hears(), packets, frame.millis(), frame.stamp());
    }

    private static LogPacket withoutSilence(LogPacket it) {
        List<LogMessage> messages = it.messages().stream()
                .filter(message -> !(message instanceof LogMessage.Silence))
                .toList();
        return new LogPacket(it.log(), it.lineage(), it.commit(), it.index(), it.touched(), it.floor(), messages);
    }

    private static ByteBuf begin(LogFrame frame, int bytes) {
        RollbackStamp stamp = frame.stamp();
        ByteBuf out = EnvelopeFormat.begin(EnvelopeFormat.FRAME, bytes);
        out.writeLong(frame.millis()).writeBoolean(stamp != null);
        if (stamp != null) {
            write(stamp.own(), out);
            write(stamp.yours(), out);
            write(stamp.checked(), out);
        }
        return out.writeLong(frame.disk()).writeLong(frame.boot()).writeBoolean(frame.hears());
    }

    /** About the bytes of a frame's first envelope, so that its buffer is seldom copied to grow. */
    private static int estimate(LogFrame frame) {
        long bytes = 0;
        for (LogPacket packet : frame.packets()) {
            for (LogMessage message : packet.messages()) {
                Object value = message instanceof LogMessage.RoundMessage said
                        ? said.payload()
                        : message instanceof LogMessage.Decided decided ? decided.value() : null;
                bytes += MESSAGE_BYTES + (value instanceof LogBatch batch ? batch.weight() : 0);
            }
        }
        return (int) Math.min(bytes, 2 * FILLED);
    }

    /** Writes the messages from the first on that fit, and counts them. Only the last part has the sender's commit. */
    private int write(LogPacket packet, int first, int most, ByteBuf out) {
        EnvelopeFormat.write(packet.log(), out);
        int position = out.writeLong(packet.lineage()).writerIndex();
        out.writeZero(POSITION_BYTES);
        List<LogMessage> messages = packet.messages();
        int count = 0;
        while (first + count < messages.size() && count < most && out.writerIndex() < FULL) {
            write(messages.get(first + count++), out);
        }
        long cap = first + count == messages.size() ? Long.MAX_VALUE : 0;
        int end = out.writerIndex();
        out.writerIndex(position).writeLong(Math.min(packet.commit(), cap)).writeLong(Math.min(packet.index(), cap));
        out.writeLong(packet.touched()).writeLong(Math.min(packet.floor(), cap));
        out.writeInt(count).writerIndex(end);
        return count;
    }

    private void write(LogMessage message, ByteBuf out) {
        if (message instanceof LogMessage.RoundMessage said) {
            byte[] payload = codecs.writeMessage(said.round(), said.payload(), values);
            out.writeByte(0).writeLong(said.slot()).writeInt(said.round());
            EnvelopeFormat.write(payload, out);
            out.writeInt(values.size());
            values.forEach(value -> write(value, out));
            values.clear();
        } else if (message instanceof LogMessage.Offer offer) {
            write(offer.input(), out.writeByte(1).writeLong(offer.slot()));
        } else if (message instanceof LogMessage.Wake wake) {
            out.writeByte(2).writeLong(wake.slot()).writeInt(wake.round());
        } else if (message instanceof LogMessage.Ahead ahead) {
            out.writeByte(3).writeLong(ahead.slot()).writeInt(ahead.round());
        } else if (message instanceof LogMessage.Submit submit) {
            EnvelopeFormat.write(submit.chunk(), out.writeByte(4));
            out.writeBoolean(submit.relayed());
        } else if (message instanceof LogMessage.Status status) {
            out.writeByte(5).writeBoolean(status.quorate()).writeBoolean(status.asks());
        } else if (message instanceof LogMessage.Absent) {
            out.writeByte(6);
        } else if (message instanceof LogMessage.PreVote canvass) {
            out.writeByte(7).writeLong(canvass.nonce());
        } else if (message instanceof LogMessage.PreVoteGranted support) {
            out.writeByte(8).writeLong(support.nonce());
        } else if (message instanceof LogMessage.Probe probe) {
            out.writeByte(9).writeLong(probe.number()).writeBoolean(probe.lease());
        } else if (message instanceof LogMessage.Probed probed) {
            out.writeByte(10)
                    .writeLong(probed.number())
                    .writeLong(probed.touched())
                    .writeLong(probed.promise());
        } else if (message instanceof LogMessage.Fetch) {
            out.writeByte(11);
        } else if (message instanceof LogMessage.Fetched) {
            out.writeByte(12);
        } else if (message instanceof LogMessage.Genesis genesis) {
            write(genesis.config(), out.writeByte(13));
        } else if (message instanceof LogMessage.Decided decided) {
            write(decided.value(), out.writeByte(14).writeLong(decided.slot()));
        } else if (message instanceof LogMessage.FetchPiece fetch) {
            out.writeByte(15).writeLong(fetch.slot()).writeLong(fetch.offset());
        } else if (message instanceof LogMessage.Piece piece) {
            out.writeByte(16).writeLong(piece.slot()).writeLong(piece.size()).writeInt(piece.checksum());
            EnvelopeFormat.write(piece.bytes(), out.writeLong(piece.offset()));
        } else if (message instanceof LogMessage.Silence silence) {
            out.writeByte(19).writeLong(silence.slot()).writeInt(silence.round());
        } else if (message instanceof LogMessage.Digest digest) {
            out.writeByte(17).writeLong(digest.slot()).writeLong(digest.digest());
        } else {
            LogMessage.NotFounded blank = (LogMessage.NotFounded) message;
            out.writeByte(18).writeLong(blank.founders()).writeLong(blank.echo());
        }
    }

    private static void write(LogBatch batch, ByteBuf out) {
        BatchFormat.write(batch, EnvelopeFormat.reserve(out, BatchFormat.size(batch)));
    }

    private static void write(MembershipConfig config, ByteBuf out) {
        out.writeInt(config.seats().size());
        config.seats().forEach(seat -> write(seat, out));
        EnvelopeFormat.write(config.leader(), out);
        out.writeLong(config.epoch());
    }

    static void write(ConfiguredMember seat, ByteBuf out) {
        EnvelopeFormat.write(seat.name(), out);
        EnvelopeFormat.write(seat.address(), out);
        out.writeLong(seat.disk()).writeByte(seat.role().ordinal());
    }

    /** Reads the body of an envelope, to its end. */
    LogFrame read(ByteBuffer in) {
        long millis = in.getLong();
        RollbackStamp stamp = EnvelopeFormat.flag(in) ? new RollbackStamp(mark(in), mark(in), mark(in)) : null;
        LogFrame frame =
                new LogFrame(in.getLong(), in.getLong(), EnvelopeFormat.flag(in), new ArrayList<>(1), millis, stamp);
        int items = ITEMS;
        while (in.hasRemaining()) {
            String log = EnvelopeFormat.name(in);
            long lineage = in.getLong();
            long commit = EnvelopeFormat.naturalOrNone(in);
            long index = EnvelopeFormat.naturalOrNone(in);
            long touched = EnvelopeFormat.naturalOrNone(in);
            long floor = EnvelopeFormat.naturalOrNone(in);
            int count = EnvelopeFormat.count(in, --items);
            items -= count;
            List<LogMessage> messages = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                messages.add(message(in));
            }
            frame.packets().add(new LogPacket(log, lineage, commit, index, touched, floor, messages));
        }
        return frame;
    }

    private LogMessage message(ByteBuffer in) {
        return switch (in.get()) {
            case 0 -> said(in);
            case 1 -> new LogMessage.Offer(EnvelopeFormat.natural(in), BatchFormat.readBatch(in));
            case 2 -> new LogMessage.Wake(EnvelopeFormat.natural(in), round(in));
            case 3 -> new LogMessage.Ahead(EnvelopeFormat.natural(in), round(in));
            case 4 -> new LogMessage.Submit(EnvelopeFormat.chunk(in), EnvelopeFormat.flag(in));
            case 5 -> new LogMessage.Status(EnvelopeFormat.flag(in), EnvelopeFormat.flag(in));
            case 6 -> new LogMessage.Absent();
            case 7 -> new LogMessage.PreVote(in.getLong());
            case 8 -> new LogMessage.PreVoteGranted(in.getLong());
            case 9 -> new LogMessage.Probe(in.getLong(), EnvelopeFormat.flag(in));
            case 10 ->
                new LogMessage.Probed(in.getLong(), EnvelopeFormat.naturalOrNone(in), EnvelopeFormat.natural(in));
            case 11 -> new LogMessage.Fetch();
            case 12 -> new LogMessage.Fetched();
            case 13 -> new LogMessage.Genesis(config(in));
            case 14 -> new LogMessage.Decided(EnvelopeFormat.natural(in), BatchFormat.readBatch(in));
            case 15 -> new LogMessage.FetchPiece(EnvelopeFormat.natural(in), EnvelopeFormat.natural(in));
            case 16 -> piece(in);
            case 17 -> new LogMessage.Digest(EnvelopeFormat.natural(in), in.getLong());
            case 18 -> new LogMessage.NotFounded(in.getLong(), in.getLong());
            case 19 -> new LogMessage.Silence(EnvelopeFormat.natural(in), round(in));
            default -> throw new MalformedException("a message is of an unknown kind");
        };
    }

    private static int round(ByteBuffer in) {
        return (int) EnvelopeFormat.within(in.getInt(), 0, LAST_ROUND);
    }

    private LogMessage said(ByteBuffer in) {
        long slot = EnvelopeFormat.natural(in);
        int round = round(in);
        byte[] payload = EnvelopeFormat.bytes(in, LogLimits.PAYLOAD);
        LogBatch[] batches = new LogBatch[EnvelopeFormat.count(in, ITEMS)];
        for (int i = 0; i < batches.length; i++) {
            batches[i] = BatchFormat.readBatch(in);
        }
        return new LogMessage.RoundMessage(slot, round, codecs.readMessage(round, payload, List.of(batches)));
    }

    private static LogMessage piece(ByteBuffer in) {
        LogMessage.Piece piece = new LogMessage.Piece(
                EnvelopeFormat.natural(in),
                EnvelopeFormat.natural(in),
                in.getInt(),
                EnvelopeFormat.natural(in),
                EnvelopeFormat.bytes(in, LogLimits.PIECE));
        EnvelopeFormat.require(
                piece.offset() + piece.bytes().length <= piece.size(), "a piece ends after its snapshot");
        return piece;
    }

    private static MembershipConfig config(ByteBuffer in) {
        List<ConfiguredMember> seats = new ArrayList<>();
        for (int left = EnvelopeFormat.count(in, LogLimits.MEMBERS); left > 0; left--) {
            seats.add(seat(in));
        }
        MembershipConfig config = new MembershipConfig(seats, EnvelopeFormat.name(in), EnvelopeFormat.natural(in));
        ConfiguredMember leader = config.seat(config.leader());
        EnvelopeFormat.require(
                leader != null && leader.role() == ConfiguredMember.Role.VOTER,
                "the leader of a configuration is not a voter");
        EnvelopeFormat.require(
                seats.stream().map(ConfiguredMember::name).distinct().count() == seats.size(),
                "a member has two seats");
        return config;
    }

    static ConfiguredMember seat(ByteBuffer in) {
        return new ConfiguredMember(
                EnvelopeFormat.name(in),
                EnvelopeFormat.name(in),
                in.getLong(),
                EnvelopeFormat.choice(in, ConfiguredMember.Role.values()));
    }

    private static void write(SyncPoint mark, ByteBuf out) {
        out.writeLong(mark.disk()).writeLong(mark.start()).writeLong(mark.position());
    }

    private static SyncPoint mark(ByteBuffer in) {
        return new SyncPoint(in.getLong(), in.getLong(), in.getLong());
    }
}
