package dev.earshot.runtime.journal;

import dev.earshot.runtime.core.RefusedException;
import org.jspecify.annotations.NullMarked;

/** Why a journal does not open. The message continues "the journal FILE ". Only damage advises giving it up. */
@NullMarked
final class UnreadableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Where the damage is; -1 if the journal is sound as far as it was read. */
    final int offset;

    private UnreadableException(int offset, String message) {
        super(message);
        this.offset = offset;
    }

    static UnreadableException damaged(int offset, String how) {
        return new UnreadableException(
                offset,
                "is damaged at offset " + offset + ": " + how
                        + "; move it away, and the process joins as a new one; do not put an older copy in its place");
    }

    static UnreadableException ofLaterFormat(int format, String release) {
        return new UnreadableException(
                -1,
                "has format " + format + ", written by Earshot " + release + ", and this Earshot reads formats 1 to "
                        + SectorLayout.FORMAT + "; keep the journal, and use that release or a later one");
    }

    static UnreadableException ofOtherCode(String owner, int offset, String how) {
        return new UnreadableException(
                -1,
                "has the right checksums, but was written by other code: its record at offset " + offset
                        + " does not fit the states and results of these classes (" + how
                        + "); keep the journal, and use the classes of " + owner);
    }

    static UnreadableException withoutArchive() {
        return new UnreadableException(
                -1,
                "has its old results in the file " + ResultArchive.FILE + " of its folder, which this Disk does not"
                        + " offer; keep the journal, and open its folder as a FileDisk");
    }

    static UnreadableException ofUnknownOwner(String how) {
        return new UnreadableException(
                -1,
                "has the right checksums, but this Earshot cannot tell whose it is (" + how
                        + "); keep the journal, and use the program that wrote it");
    }

    static UnreadableException ofOtherProcess(String owner, String opener) {
        return new UnreadableException(
                -1,
                "belongs to " + owner + ", not to " + opener
                        + "; keep the journal, and start the process that wrote it, or name the right folder");
    }

    static UnreadableException ofOtherIdentity(String owner, String difference) {
        return new UnreadableException(
                -1, "belongs to " + owner + ", and does not fit this process (keep the journal): " + difference);
    }

    RefusedException of(Object file) {
        return new RefusedException("the journal " + file + " " + getMessage());
    }
}
