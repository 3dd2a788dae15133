package dev.earshot.runtime.journal;

import dev.earshot.shaded.h2.store.fs.FileBaseDefault;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileLock;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A file as MVStore needs it. It remembers a failure, which the store may swallow to fall back to an older commit. */
@NullMarked
final class StoreChannel extends FileBaseDefault {
    private final ByteFile file;
    private @Nullable IOException failure;

    StoreChannel(ByteFile file) {
        this.file = file;
    }

    /** Throws the first failure of the file, if it has had one. */
    void check() throws IOException {
        if (failure != null) {
            throw failure;
        }
    }

    @Override
    public synchronized int read(ByteBuffer into, long position) throws IOException {
        check();
        if (position >= file.size()) {
            return -1;
        }
        int length = (int) Math.min(into.remaining(), file.size() - position);
        try {
            into.put(file.read(position, length));
        } catch (IOException e) {
            failure = e;
        }
        check();
        return length;
    }

    @Override
    public synchronized int write(ByteBuffer from, long position) throws IOException {
        check();
        byte[] bytes = new byte[from.remaining()];
        from.get(bytes);
        try {
            file.write(position, bytes);
        } catch (IOException e) {
            failure = e;
        }
        check();
        return bytes.length;
    }

    @Override
    protected void implTruncate(long smaller) {
        file.truncate(smaller);
    }

    @Override
    public long size() {
        return file.size();
    }

    /** The lock of the journal covers this file. */
    @Override
    public FileLock tryLock(long position, long length, boolean shared) {
        return new FileLock(this, position, length, shared) {
            @Override
            public boolean isValid() {
                return true;
            }

            @Override
            public void release() {}
        };
    }
}
