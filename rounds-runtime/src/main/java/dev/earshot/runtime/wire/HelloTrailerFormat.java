package dev.earshot.runtime.wire;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.PidSet;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The binary form of what follows a hello: entries with a tag and a length, of which unknown ones are skipped. */
@NullMarked
final class HelloTrailerFormat {
    private static final int VERSION = 1;
    private static final int IDENTITY = 2;
    private static final int JOURNAL = 3;
    private static final int REMEMBERED = 4;
    private static final int CONFIRMED = 5;
    private static final int DEMANDED = 6;
    private static final int SILENT = 7;
    private static final int STANDING = 8;
    private static final int REMEMBERS = 1;
    private static final int IN_DOUBT = 2;

    private static final Codec<PidSet> PROCESSES = Codec.of(PidSet.class);

    private final Identity own;
    private final byte[] ownBytes;

    /** @param own what most hellos carry, and so is not parsed each time */
    HelloTrailerFormat(Identity own) {
        this.own = own;
        this.ownBytes = own.bytes();
    }

    void write(HelloTrailer trailer, ByteWriter out) {
        ByteWriter scratch = new ByteWriter();
        entry(VERSION, it -> it.writeNumber(trailer.version()), scratch, out);
        out.writeNumber(IDENTITY);
        out.writeBytes(trailer.identity().bytes());
        entry(JOURNAL, trailer.journal()::write, scratch, out);
        entry(
                REMEMBERED,
                it -> {
                    it.writeNumber(trailer.rememberedOf());
                    trailer.remembered().write(it);
                },
                scratch,
                out);
        trailer.confirmed().ifPresent(mark -> entry(CONFIRMED, mark::write, scratch, out));
        entry(DEMANDED, trailer.demanded()::write, scratch, out);
        if (!trailer.silent().isEmpty()) {
            entry(SILENT, it -> PROCESSES.write(trailer.silent(), it), scratch, out);
        }
        int standing = (trailer.remembers() ? REMEMBERS : 0) | (trailer.isInDoubt() ? IN_DOUBT : 0);
        if (standing != impliedStanding(trailer.demanded())) {
            entry(STANDING, it -> it.writeByte(standing), scratch, out);
        }
    }

    /** What a hello without that entry says. Instances are demanded only of an incarnation that replaces another. */
    private static int impliedStanding(InstanceSet demanded) {
        return demanded.runs() > 0 ? REMEMBERS : 0;
    }

    private static void entry(int tag, Consumer<ByteWriter> value, ByteWriter scratch, ByteWriter out) {
        value.accept(scratch);
        out.writeNumber(tag);
        out.writeBytes(scratch.take());
    }

    /** Reads the rest of the frame. Empty if the sender speaks only wire 1. */
    Optional<HelloTrailer> read(ByteReader in) {
        byte[][] entries = new byte[STANDING + 1][];
        while (in.remaining() > 0) {
            long tag = in.readNumber(0, Long.MAX_VALUE);
            byte[] value = in.readBytes();
            if (tag < entries.length) {
                entries[(int) tag] = value;
            }
        }
        long version = entries[VERSION] == null ? 1 : new ByteReader(entries[VERSION]).readNumber(1, Integer.MAX_VALUE);
        if (version == 1) {
            return Optional.empty();
        }
        byte[] identity = required(entries, IDENTITY);
        ByteReader remembered = new ByteReader(required(entries, REMEMBERED));
        InstanceSet demanded = InstanceSet.read(new ByteReader(required(entries, DEMANDED)));
        int standing =
                entries[STANDING] == null ? impliedStanding(demanded) : new ByteReader(entries[STANDING]).readByte();
        return Optional.of(new HelloTrailer(
                (int) version,
                Arrays.equals(identity, ownBytes) ? own : Identity.read(identity),
                JournalSyncMark.read(new ByteReader(required(entries, JOURNAL))),
                remembered.readNumber(),
                JournalSyncMark.read(remembered),
                Optional.ofNullable(entries[CONFIRMED]).map(it -> JournalSyncMark.read(new ByteReader(it))),
                demanded,
                entries[SILENT] == null ? PidSet.empty() : PROCESSES.read(new ByteReader(entries[SILENT])),
                (standing & REMEMBERS) != 0,
                (standing & IN_DOUBT) != 0));
    }

    private static byte[] required(byte[][] entries, int tag) {
        if (entries[tag] == null) {
            throw new MalformedException("its hello lacks entry " + tag);
        }
        return entries[tag];
    }
}
