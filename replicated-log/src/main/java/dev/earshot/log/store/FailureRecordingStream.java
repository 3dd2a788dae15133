package dev.earshot.log.store;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** Remembers a failure of the disk, which a state machine may wrap, swallow or throw by itself. */
public final class FailureRecordingStream extends InputStream {
    private final InputStream in;
    private @Nullable IOException failure;

    /** Watches the content of a snapshot. */
    public FailureRecordingStream(InputStream in) {
        this.in = in;
    }

    @Override
    public int read() throws IOException {
        try {
            return in.read();
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        try {
            return in.read(into, offset, length);
        } catch (IOException e) {
            failure = e;
            throw e;
        }
    }

    /** Throws what a read has thrown, if any has. */
    public void check() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }
}
