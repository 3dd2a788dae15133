package dev.earshot.runtime.journal;

import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** A layer between the B-tree of the archive and the disk. */
@NullMarked
interface ByteFile {
    long size();

    /** Returns bytes that lie within the file. */
    byte[] read(long position, int length) throws IOException;

    /** Writes within the file or at its end. Nobody may change the array afterwards. */
    void write(long position, byte[] bytes) throws IOException;

    /** Cuts off what lies beyond this size. */
    void truncate(long size);
}
