package dev.earshot.runtime.storage;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.NullMarked;

/** What a failed read says about a stored file. Only damage is a reason to give up a folder. */
@NullMarked
public enum ReadFailure {
    /** A checksum is wrong, or the file is missing or too short. */
    DAMAGE,

    /** The file is open, and the device does not deliver its bytes. */
    DEVICE,

    /** Nothing is known about the file: the process lacks descriptors or rights, or its thread was interrupted. */
    PROCESS;

    /** Classifies an exception of a {@link StorageVolume}, or of a check of its bytes. */
    public static ReadFailure of(IOException e) {
        if (e instanceof DamagedFileException || e instanceof NoSuchFileException || e instanceof EOFException) {
            return DAMAGE;
        }
        boolean isOfProcess = e instanceof FileSystemException
                || e instanceof ClosedChannelException
                || e instanceof InterruptedIOException;
        return isOfProcess ? PROCESS : DEVICE;
    }

    /** Whether a new file helps, where the content is still at hand. */
    public boolean isOfFile() {
        return this != PROCESS;
    }
}
