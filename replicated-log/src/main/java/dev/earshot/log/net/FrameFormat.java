package dev.earshot.log.net;

import dev.earshot.log.data.Batch;
import dev.earshot.log.data.BatchFormat;
import dev.earshot.log.data.Config;
import dev.earshot.log.data.Limits;
import dev.earshot.log.data.Mark;
import dev.earshot.log.data.Seat;
import dev.earshot.log.message.Frame;
import dev.earshot.log.message.Message;
import dev.earshot.log.message.Packet;
import dev.earshot.log.message.Stamp;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.codec.ReferenceCodecs;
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

    private final ReferenceCodecs<Batch> codecs;
    private final List<Batch> values = new ArrayList<>();

    FrameFormat(ReferenceCodecs<Batch> codecs) {
        this.codecs = codecs;
    }

    /** Hands over the envelopes of a frame in order, as long as the receiver asks for more. */
    void write(Frame frame, Predicate<ByteBuf> to) {
        ByteBuf out = begin(frame, estimate(frame));
        int items = 0;
        for (Packet packet : frame.packets()) {
            List<Message> messages = packet.messages();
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

    private static ByteBuf begin(Frame frame, int bytes) {
        Stamp stamp = frame.stamp();
        ByteBuf out = Wire.begin(frame.wire() == 1 ? Wire.FRAME : Wire.FRAME_2, bytes);
        if (frame.wire() > 1) {
            out.writeLong(frame.millis()).writeBoolean(stamp != null);
        }
        if (stamp != null) {
            write(stamp.own(), out);
            write(stamp.yours(), out);
            write(stamp.checked(), out);
        }
        return out.writeLong(frame.disk()).writeLong(frame.boot()).writeBoolean(frame.hears());
    }

    /** About the bytes of a frame's first envelope, so that its buffer is seldom copied to grow. */
    private static int estimate(Frame frame) {
        long bytes = 0;
        for (Packet packet : frame.packets()) {
            for (Message message : packet.messages()) {
                Object value = message instanceof Message.Said said
                        ? said.payload()
                        : message instanceof Message.Decided decided ? decided.value() : null;
                bytes += MESSAGE_BYTES + (value instanceof Batch batch ? batch.weight() : 0);
            }
        }
        return (int) Math.min(bytes, 2 * FILLED);
    }

    /** Writes the messages from the first on that fit, and counts them. Only the last part has the sender's commit. */
    private int write(Packet packet, int first, int most, ByteBuf out) {
        Wire.write(packet.log(), out);
        int position = out.writeLong(packet.lineage()).writerIndex();
        out.writeZero(POSITION_BYTES);
        List<Message> messages = packet.messages();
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

    private void write(Message message, ByteBuf out) {
        if (message instanceof Message.Said said) {
            byte[] payload = codecs.writeMessage(said.round(), said.payload(), values);
            out.writeByte(0).writeLong(said.slot()).writeInt(said.round());
            Wire.write(payload, out);
            out.writeInt(values.size());
            values.forEach(value -> write(value, out));
            values.clear();
        } else if (message instanceof Message.Offer offer) {
            write(offer.input(), out.writeByte(1).writeLong(offer.slot()));
        } else if (message instanceof Message.Wake wake) {
            out.writeByte(2).writeLong(wake.slot()).writeInt(wake.round());
        } else if (message instanceof Message.Ahead ahead) {
            out.writeByte(3).writeLong(ahead.slot()).writeInt(ahead.round());
        } else if (message instanceof Message.Submit submit) {
            Wire.write(submit.chunk(), out.writeByte(4));
            out.writeBoolean(submit.relayed());
        } else if (message instanceof Message.Status status) {
            out.writeByte(5).writeBoolean(status.quorate()).writeBoolean(status.asks());
        } else if (message instanceof Message.Absent) {
            out.writeByte(6);
        } else if (message instanceof Message.Canvass canvass) {
            out.writeByte(7).writeLong(canvass.nonce());
        } else if (message instanceof Message.Support support) {
            out.writeByte(8).writeLong(support.nonce());
        } else if (message instanceof Message.Probe probe) {
            out.writeByte(9).writeLong(probe.number()).writeBoolean(probe.lease());
        } else if (message instanceof Message.Probed probed) {
            out.writeByte(10)
                    .writeLong(probed.number())
                    .writeLong(probed.touched())
                    .writeLong(probed.promise());
        } else if (message instanceof Message.Fetch) {
            out.writeByte(11);
        } else if (message instanceof Message.Fetched) {
            out.writeByte(12);
        } else if (message instanceof Message.Genesis genesis) {
            write(genesis.config(), out.writeByte(13));
        } else if (message instanceof Message.Decided decided) {
            write(decided.value(), out.writeByte(14).writeLong(decided.slot()));
        } else if (message instanceof Message.FetchPiece fetch) {
            out.writeByte(15).writeLong(fetch.slot()).writeLong(fetch.offset());
        } else if (message instanceof Message.Piece piece) {
            out.writeByte(16).writeLong(piece.slot()).writeLong(piece.size()).writeInt(piece.checksum());
            Wire.write(piece.bytes(), out.writeLong(piece.offset()));
        } else if (message instanceof Message.Digest digest) {
            out.writeByte(17).writeLong(digest.slot()).writeLong(digest.digest());
        } else {
            Message.Blank blank = (Message.Blank) message;
            out.writeByte(18).writeLong(blank.founders()).writeLong(blank.echo());
        }
    }

    private static void write(Batch batch, ByteBuf out) {
        BatchFormat.write(batch, Wire.reserve(out, BatchFormat.size(batch)));
    }

    private static void write(Config config, ByteBuf out) {
        out.writeInt(config.seats().size());
        config.seats().forEach(seat -> write(seat, out));
        Wire.write(config.leader(), out);
        out.writeLong(config.epoch());
    }

    static void write(Seat seat, ByteBuf out) {
        Wire.write(seat.name(), out);
        Wire.write(seat.address(), out);
        out.writeLong(seat.disk()).writeByte(seat.role().ordinal());
    }

    /** Reads the body of an envelope, to its end. */
    Frame read(ByteBuffer in) {
        Frame frame = new Frame(in.getLong(), in.getLong(), Wire.flag(in), new ArrayList<>(1));
        int items = ITEMS;
        while (in.hasRemaining()) {
            String log = Wire.name(in);
            long lineage = in.getLong();
            long commit = Wire.naturalOrNone(in);
            long index = Wire.naturalOrNone(in);
            long touched = Wire.naturalOrNone(in);
            long floor = Wire.naturalOrNone(in);
            int count = Wire.count(in, --items);
            items -= count;
            List<Message> messages = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                messages.add(message(in));
            }
            frame.packets().add(new Packet(log, lineage, commit, index, touched, floor, messages));
        }
        return frame;
    }

    private Message message(ByteBuffer in) {
        return switch (in.get()) {
            case 0 -> said(in);
            case 1 -> new Message.Offer(Wire.natural(in), BatchFormat.readBatch(in));
            case 2 -> new Message.Wake(Wire.natural(in), round(in));
            case 3 -> new Message.Ahead(Wire.natural(in), round(in));
            case 4 -> new Message.Submit(Wire.chunk(in), Wire.flag(in));
            case 5 -> new Message.Status(Wire.flag(in), Wire.flag(in));
            case 6 -> new Message.Absent();
            case 7 -> new Message.Canvass(in.getLong());
            case 8 -> new Message.Support(in.getLong());
            case 9 -> new Message.Probe(in.getLong(), Wire.flag(in));
            case 10 -> new Message.Probed(in.getLong(), Wire.naturalOrNone(in), Wire.natural(in));
            case 11 -> new Message.Fetch();
            case 12 -> new Message.Fetched();
            case 13 -> new Message.Genesis(config(in));
            case 14 -> new Message.Decided(Wire.natural(in), BatchFormat.readBatch(in));
            case 15 -> new Message.FetchPiece(Wire.natural(in), Wire.natural(in));
            case 16 -> piece(in);
            case 17 -> new Message.Digest(Wire.natural(in), in.getLong());
            case 18 -> new Message.Blank(in.getLong(), in.getLong());
            default -> throw new MalformedException("a message is of an unknown kind");
        };
    }

    private static int round(ByteBuffer in) {
        return (int) Wire.within(in.getInt(), 0, LAST_ROUND);
    }

    private Message said(ByteBuffer in) {
        long slot = Wire.natural(in);
        int round = round(in);
        byte[] payload = Wire.bytes(in, FILLED);
        Batch[] batches = new Batch[Wire.count(in, ITEMS)];
        for (int i = 0; i < batches.length; i++) {
            batches[i] = BatchFormat.readBatch(in);
        }
        return new Message.Said(slot, round, codecs.readMessage(round, payload, List.of(batches)));
    }

    private static Message piece(ByteBuffer in) {
        Message.Piece piece = new Message.Piece(
                Wire.natural(in), Wire.natural(in), in.getInt(), Wire.natural(in), Wire.bytes(in, Limits.PIECE));
        Wire.require(piece.offset() + piece.bytes().length <= piece.size(), "a piece ends after its snapshot");
        return piece;
    }

    private static Config config(ByteBuffer in) {
        List<Seat> seats = new ArrayList<>();
        for (int left = Wire.count(in, Limits.MEMBERS); left > 0; left--) {
            seats.add(seat(in));
        }
        Config config = new Config(seats, Wire.name(in), Wire.natural(in));
        Seat leader = config.seat(config.leader());
        Wire.require(leader != null && leader.role() == Seat.Role.VOTER, "the leader of a configuration is no voter");
        Wire.require(seats.stream().map(Seat::name).distinct().count() == seats.size(), "a member has two seats");
        return config;
    }

    static Seat seat(ByteBuffer in) {
        return new Seat(Wire.name(in), Wire.name(in), in.getLong(), Wire.choice(in, Seat.Role.values()));
    }

    private static void write(Mark mark, ByteBuf out) {
        out.writeLong(mark.disk()).writeLong(mark.start()).writeLong(mark.position());
    }

    /** Reads the body of an envelope of wire 2, which ends with a frame of wire 1. */
    Frame read2(ByteBuffer in) {
        long millis = in.getLong();
        Stamp stamp = Wire.flag(in) ? new Stamp(mark(in), mark(in), mark(in)) : null;
        Frame rest = read(in);
        return new Frame(rest.disk(), rest.boot(), rest.hears(), rest.packets(), 2, millis, stamp);
    }

    private static Mark mark(ByteBuffer in) {
        return new Mark(in.getLong(), in.getLong(), in.getLong());
    }
}
