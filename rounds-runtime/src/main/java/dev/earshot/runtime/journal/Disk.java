package dev.earshot.runtime.journal;

import dev.earshot.runtime.storage.StorageVolume;
import dev.earshot.specs.api.Internal;
import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;

/** One file whose content outlasts a crash. Its {@code toString} names it in errors. */
public interface Disk extends AutoCloseable {
    /**
     * The unit of a torn write: after a crash, each aligned sector of this many bytes has its old or its new content. A
     * journal writes aligned blocks of eight sectors, and also survives garbage in one block of the interrupted write.
     */
    int SECTOR = 512;

    /** The whole file, if there is one. */
    Optional<byte[]> read() throws IOException;

    /** Overwrites whole sectors within the file, and returns when they are durable. */
    void write(int offset, byte[] sectors) throws IOException;

    /** Replaces the file atomically by one of this size: these sectors and then zeros. Returns when that is durable. */
    void replace(byte[] sectors, int size) throws IOException;

    /**
     * Whether the operator accepts that the earlier journal of this process is lost. A member asks this only while it
     * waits for that decision. A {@link FileDisk} needs no answer, since the operator creates a file in its folder.
     *
     * @since 0.10.0
     */
    default boolean acceptsLoss() {
        return false;
    }

    /**
     * The folder of the file, for use after {@link #read}. Without one, all results stay in the file and in memory.
     *
     * @hidden
     */
    @Internal
    default Optional<StorageVolume> folder() {
        return Optional.empty();
    }

    /**
     * Changes the folder, in order with the writes of the file.
     *
     * @hidden
     */
    @Internal
    default void perform(StorageVolume.Access change) throws IOException {
        change.run();
    }

    /**
     * Takes a file of the folder, to close it together with this disk.
     *
     * @hidden
     */
    @Internal
    default void closeWith(Closeable file) {}

    @Override
    void close();
}
