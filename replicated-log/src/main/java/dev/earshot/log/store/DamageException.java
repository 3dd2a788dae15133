package dev.earshot.log.store;

import java.io.IOException;

/** Bytes that were synced have changed or are gone. */
final class DamageException extends IOException {
    private static final long serialVersionUID = 1L;

    DamageException(Volume volume, String file, long offset, String how) {
        this(volume, file + " at offset " + offset + " " + how);
    }

    DamageException(Volume volume, String what) {
        super("the log store " + volume + " is damaged: " + what + "; move the folder away and start again, and the"
                + " member is replaced from the others; do not put an older copy in its place");
    }
}
