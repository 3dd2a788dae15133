package dev.earshot.protocols.simulation;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.member.Batch;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.HelloTrailer;
import dev.earshot.runtime.wire.SenderJournalPosition;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.StringJoiner;

/** Reads the entries of a batch that was decoded from the wire. A batch does not show its payloads otherwise. */
final class BatchEntryReader {
    enum Kind {
        MESSAGE,
        PRESENT,
        DONE,
        TOLD,
        GONE,
        REPORT
    }

    interface Reader {
        void entry(Kind kind, long instance, int round, Object payload);
    }

    /** By the byte that stands for them on the wire. */
    private static final Kind[] KINDS = {
        Kind.MESSAGE,
        Kind.MESSAGE,
        Kind.MESSAGE,
        Kind.PRESENT,
        Kind.PRESENT,
        Kind.PRESENT,
        Kind.DONE,
        Kind.TOLD,
        Kind.GONE,
        Kind.REPORT
    };

    private static final VarHandle CODES = field("kinds", byte[].class);
    private static final VarHandle INSTANCES = field("instances", long[].class);
    private static final VarHandle ROUNDS = field("rounds", int[].class);
    private static final VarHandle PAYLOADS = field("payloads", Object[].class);

    private BatchEntryReader() {}

    private static VarHandle field(String name, Class<?> type) {
        try {
            return MethodHandles.privateLookupIn(Batch.class, MethodHandles.lookup())
                    .findVarHandle(Batch.class, name, type);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("a batch has no field " + name, e);
        }
    }

    /** Looks only at the header, since a hello is long and has nothing to check. */
    static boolean isHello(byte[] frame) {
        ByteReader in = new ByteReader(frame);
        int version = in.readByte();
        for (int senderAndToken = 0; senderAndToken < 3; senderAndToken++) {
            in.readNumber();
        }
        return version == 1 && in.remaining() > 0 && in.readByte() == 0;
    }

    static void read(Batch batch, Reader reader) {
        byte[] codes = (byte[]) CODES.get(batch);
        long[] instances = (long[]) INSTANCES.get(batch);
        int[] rounds = (int[]) ROUNDS.get(batch);
        Object[] payloads = (Object[]) PAYLOADS.get(batch);
        for (int i = 0; i < batch.size(); i++) {
            reader.entry(KINDS[codes[i]], instances[i], rounds[i], payloads[i]);
        }
    }

    static String show(Frame frame) {
        StringJoiner text = new StringJoiner("; ");
        for (Frame.Part part : frame.parts()) {
            if (part instanceof Frame.Messages messages) {
                read(
                        messages.batch(),
                        (kind, instance, round, payload) -> text.add(new Name(messages.group(), instance) + " "
                                + (kind == Kind.MESSAGE || kind == Kind.PRESENT ? "round " + round + " " : "")
                                + (kind == Kind.MESSAGE ? "" : Coverage.name(kind) + " ")
                                + (payload == null ? "" : show(payload))));
            } else if (part instanceof Frame.Input input) {
                text.add(new Name(input.group(), input.instance()) + " input " + show(input.value()));
            } else if (part instanceof Frame.Hello hello) {
                text.add("hello of " + tag(hello.incarnation()) + ", accepts " + tag(hello.accepted()) + " above "
                        + hello.floor() + ", shows token " + tag(frame.token().low()) + ", offers "
                        + tag(hello.offered().low()));
            } else if (part instanceof SenderJournalPosition stamp) {
                text.add("journal at " + stamp.position() + " in start " + tag(stamp.id()));
            } else if (part instanceof HelloTrailer trailer) {
                text.add("journal at " + trailer.journal() + ", remembers " + trailer.remembered() + ", confirms "
                        + trailer.confirmed().map(Object::toString).orElse("nothing"));
            } else {
                text.add(part.getClass().getSimpleName());
            }
        }
        return text.toString();
    }

    /** Without the padding of a large value. */
    static String show(Object value) {
        return value.getClass() == Object.class ? "nothing" : value.toString().replace(Clients.PADDING, "");
    }

    private static String tag(long random) {
        return random == 0 ? "none" : Long.toHexString(random >>> 48);
    }
}
