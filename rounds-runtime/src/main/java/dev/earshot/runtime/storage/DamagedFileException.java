package dev.earshot.runtime.storage;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Bytes that were synced have changed or are gone. */
@NullMarked
public class DamagedFileException extends IOException {
    private static final long serialVersionUID = 1L;

    /** The message says which bytes. */
    public DamagedFileException(String message) {
        super(message);
    }
}
