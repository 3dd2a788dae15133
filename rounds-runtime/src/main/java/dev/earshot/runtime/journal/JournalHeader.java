package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.Codec;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.identity.ReleaseVersion;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The beginning of a checkpoint.
 *
 * @param release of the Earshot that wrote it; empty in format 1
 * @param identity in format 1 without shapes and behaviour
 */
@NullMarked
record JournalHeader(int format, String release, int process, Identity identity) {
    private static final int WITH_BAR = 4;
    private static final int WITH_ARCHIVE = 5;

    private static final Pattern OWNER = Pattern.compile("p(\\d{1,9}) of (.*)");
    private static final Codec<String> TEXT = Codec.of(String.class);

    static JournalHeader of(int process, Identity identity) {
        return new JournalHeader(SectorLayout.FORMAT, ReleaseVersion.OWN, process, identity);
    }

    /**
     * Reads a header. An identity that equals the expected one is not parsed.
     *
     * @throws UnreadableException if there is none
     */
    static JournalHeader read(ByteReader in, @Nullable Identity expected) {
        try {
            return parse(in, expected);
        } catch (MalformedException e) {
            throw UnreadableException.ofUnknownOwner(String.valueOf(e.getMessage()));
        }
    }

    private static JournalHeader parse(ByteReader in, @Nullable Identity expected) {
        int format = in.readByte();
        if (format == 1) {
            Matcher owner = OWNER.matcher(readText(in));
            if (!owner.matches()) {
                throw new MalformedException("it names no process");
            }
            return new JournalHeader(format, "", Integer.parseInt(owner.group(1)), Identity.ofText(owner.group(2)));
        }
        String release = readText(in);
        int process = (int) in.readNumber(0, Integer.MAX_VALUE);
        byte[] identity = in.readBytes();
        if (expected != null && Arrays.equals(identity, expected.bytes())) {
            return new JournalHeader(format, release, process, expected);
        }
        return new JournalHeader(format, release, process, Identity.read(identity));
    }

    static String readText(ByteReader in) {
        return TEXT.read(in);
    }

    void write(ByteWriter out) {
        out.writeByte(format);
        TEXT.write(release, out);
        out.writeNumber(process);
        out.writeBytes(identity.bytes());
    }

    boolean hasBar() {
        return format >= WITH_BAR;
    }

    boolean hasArchive() {
        return format >= WITH_ARCHIVE;
    }

    /** Whether only the values in the archive have checksums. */
    boolean hasFormat5Archive() {
        return format == WITH_ARCHIVE;
    }

    String owner() {
        return "p" + process + " of " + identity;
    }

    /**
     * The header with which this process continues the stored journal.
     *
     * @throws UnreadableException if it must not
     */
    JournalHeader after(JournalHeader stored) {
        if (stored.process != process) {
            throw UnreadableException.ofOtherProcess(stored.owner(), owner());
        }
        if (identity.equals(stored.identity)) {
            return this;
        }
        identity.difference(stored.identity).ifPresent(difference -> {
            throw UnreadableException.ofOtherIdentity(stored.owner(), difference);
        });
        return of(process, identity.after(stored.identity));
    }
}
