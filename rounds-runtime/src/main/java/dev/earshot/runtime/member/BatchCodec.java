package dev.earshot.runtime.member;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.runtime.core.NullMessage;
import dev.earshot.runtime.policy.SynchroniserSignal;
import dev.earshot.runtime.progress.LatenessReport;
import dev.earshot.runtime.progress.PaceReport;
import dev.earshot.runtime.progress.Timestamps;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;

/**
 * Writes and reads the batches of one algorithm as bytes. It is not thread-safe.
 *
 * @hidden
 */
@Internal
public final class BatchCodec {
    /** The version of the format. It is the first byte of a frame. */
    private static final int FORM = 1;

    /** The form of frames with signals, and the tag of a signal in them. */
    private static final int SIGNALS = 2;

    /** The form of frames with silence, and the tag of silence in them. They may hold signals too. */
    private static final int SILENCE = 3;

    private static final Codec<PidSet> PROCESSES = Codec.of(PidSet.class);

    private final MessageCodec messages;
    private final ByteWriter out = new ByteWriter();

    /** Uses this codec for the payloads. */
    public BatchCodec(MessageCodec messages) {
        this.messages = messages;
    }

    /** Writes the batch without its delays. */
    public byte[] write(Batch batch) {
        out.cut(0);
        out.writeByte(FORM);
        out.writeNumber(batch.size);
        long last = 0;
        int form = FORM;
        for (int i = 0; i < batch.size; i++) {
            byte kind = batch.kinds[i];
            out.writeByte(kind);
            out.writeNumber(batch.instances[i] - last);
            last = batch.instances[i];
            if (kind < Batch.DONE) {
                out.writeNumber(batch.rounds[i]);
            }
            if (kind == Batch.TOLD) {
                messages.writeOutput(batch.payloads[i], out);
            } else if (batch.payloads[i] instanceof SynchroniserSignal signal) {
                form = Math.max(form, SIGNALS);
                out.writeByte(SIGNALS);
                out.writeNumber(signal.value());
            } else if (batch.payloads[i] == NullMessage.SILENCE) {
                form = SILENCE;
                out.writeByte(SILENCE);
            } else if (kind < Batch.PRESENT) {
                boolean nothing = batch.payloads[i] == NullMessage.SENT;
                out.writeByte(nothing ? 0 : 1);
                if (!nothing) {
                    messages.write(batch.rounds[i], batch.payloads[i], out);
                }
            }
        }
        byte[] frame = out.take();
        frame[0] = (byte) form;
        return frame;
    }

    /**
     * Reads a batch.
     *
     * @throws MalformedException if any part of the frame is malformed
     */
    public Batch read(byte[] frame) {
        ByteReader in = new ByteReader(frame);
        int form = in.readByte();
        if (form < FORM || form > SILENCE) {
            throw new MalformedException("it is not a frame of this form, " + FORM);
        }
        int size = in.readLength();
        Batch batch = new Batch(Math.max(1, size));
        long instance = 0;
        for (int i = 0; i < size; i++) {
            byte kind = (byte) in.readChoice(Batch.REPORT);
            instance += in.readNumber();
            int round = kind < Batch.DONE ? (int) in.readNumber(0, Integer.MAX_VALUE) : 0;
            Object payload = null;
            if (kind == Batch.TOLD) {
                payload = messages.readOutput(in);
            } else if (kind < Batch.PRESENT) {
                payload = switch (in.readChoice(form)) {
                    case 0 -> NullMessage.SENT;
                    case SIGNALS -> new SynchroniserSignal(in.readNumber());
                    case SILENCE -> NullMessage.SILENCE;
                    default -> messages.read(round, in);
                };
            }
            batch.add(kind, instance, round, payload);
        }
        if (in.remaining() > 0) {
            throw new MalformedException(in.remaining() + " bytes follow its end");
        }
        return batch;
    }

    /** Whether the batch carries a report for the flow control of its receiver. */
    public static boolean hasReport(Batch batch) {
        return batch.report != null;
    }

    /** Writes the report, which the batch must have. */
    public static void writeReport(Batch batch, ByteWriter out) {
        PaceReport report = batch.report;
        out.writeNumber(report.timestamps().sent());
        out.writeNumber(report.timestamps().echo());
        // no bound, and no list of begun instances
        out.writeByte(0);
        out.writeNumber(0);
    }

    /** Gives the batch the report that was written. */
    public static void readReport(Batch batch, ByteReader in) {
        Timestamps timestamps = new Timestamps(in.readNumber(), in.readNumber());
        // a member of 0.9.0 with the rule window says that it is bounded, and lists the instances that it has begun
        in.readChoice(1);
        for (int begun = in.readLength(); begun > 0; begun--) {
            in.readNumber();
        }
        batch.report = new PaceReport(timestamps, null);
    }

    /** Whether the report of the batch speaks of late members. */
    public static boolean hasLateness(Batch batch) {
        return batch.report != null && batch.report.lateness() != null;
    }

    /** Writes what the report says of late members, which it must have. */
    public static void writeLateness(Batch batch, ByteWriter out) {
        LatenessReport lateness = batch.report.lateness();
        out.writeNumber(lateness.timestamps().sent());
        out.writeNumber(lateness.timestamps().echo());
        PROCESSES.write(lateness.complaints(), out);
    }

    /** Adds what was written of late members to the report of the batch. */
    public static void readLateness(Batch batch, ByteReader in) {
        Timestamps timestamps = new Timestamps(in.readNumber(), in.readNumber());
        batch.report = batch.report.with(new LatenessReport(timestamps, PROCESSES.read(in)));
    }

    /** Writes the injected delays. */
    public static void writeDelays(Batch batch, ByteWriter out) {
        for (int i = 0; i < batch.size; i++) {
            out.writeNumber(batch.delay(i));
        }
    }

    /** Gives the messages the delays that were written. */
    public static void readDelays(Batch batch, ByteReader in) {
        batch.delays = new long[batch.kinds.length];
        for (int i = 0; i < batch.size; i++) {
            batch.delays[i] = in.readNumber(0, Long.MAX_VALUE);
        }
    }
}
