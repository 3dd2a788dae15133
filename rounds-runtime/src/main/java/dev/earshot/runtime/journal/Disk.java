package dev.earshot.runtime.journal;

import java.io.IOException;
import java.util.Optional;

/** One file whose content outlasts a crash. Its {@code toString} names it in errors. */
public interface Disk extends AutoCloseable {
    /** A crash leaves each aligned piece of so many bytes as it was, or as it was to become. */
    int SECTOR = 512;

    /** The whole file, if there is one. */
    Optional<byte[]> read() throws IOException;

    /** Overwrites whole sectors within the file, and returns when they are durable. */
    void write(int offset, byte[] sectors) throws IOException;

    /** Replaces the file, at once or not at all, by one of this size: these sectors and then zeros. Returns when that is durable. */
    void replace(byte[] sectors, int size) throws IOException;

    @Override
    void close();
}
