package dev.earshot.runtime.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/** A folder of files, which a simulation can replace. Any thread may call it. Its {@code toString} names it. */
public interface StorageVolume extends Closeable {
    /** This folder of the file system. Nothing is touched before {@link #lock}. */
    static StorageVolume of(Path folder) {
        return new FolderVolume(folder, true);
    }

    /** This folder of the file system, with its files opened only to read. */
    static StorageVolume toRead(Path folder) {
        return new FolderVolume(folder, false);
    }

    /** Creates the folder if it is missing, and takes it until {@link #close}; false if somebody else has it. */
    boolean lock() throws IOException;

    /** A number that a renaming of the locked folder keeps, and that most copies do not; 0 if there is none. */
    default long place() {
        return 0;
    }

    /** When the file's inode last changed, in nanoseconds. No copy can keep this time. It is 0 if there is none. */
    default long changedAt(String name) throws IOException {
        return 0;
    }

    /**
     * A hash of the file's time of birth, time of modification and size; 0 if the birth is unknown. No copy can keep it,
     * but another owner, other rights and a further hard link do.
     */
    default long birthStamp(String name) throws IOException {
        return 0;
    }

    /** Whether its files have inodes or times by which a copy differs from them. */
    default boolean revealsCopies() {
        return true;
    }

    /** The names of the files, sorted; none if the folder is missing. It needs no lock. */
    List<String> list() throws IOException;

    /** Creates an empty file under a name that is free. */
    File create(String name) throws IOException;

    /** Opens a file to read and write. */
    File open(String name) throws IOException;

    /** Renames a file atomically, replacing any that has the new name. */
    void rename(String from, String to) throws IOException;

    /** Deletes a file if it exists. It stays readable where it is open. */
    void delete(String name) throws IOException;

    /** Makes creations, renamings and deletions durable. Until then a crash may undo any of them. */
    void sync() throws IOException;

    /** Work on files. */
    interface Access {
        void run() throws IOException;
    }

    /** An open file. */
    interface File extends Closeable {
        long size() throws IOException;

        /** Fills the rest of the buffer from this position; throws {@link java.io.EOFException} if the file ends. */
        void read(long position, ByteBuffer into) throws IOException;

        /** Writes the rest of the buffer at this position. */
        void write(long position, ByteBuffer bytes) throws IOException;

        /** Cuts off what lies beyond this size. */
        void truncate(long size) throws IOException;

        /** Makes content and size durable. Until then a crash may undo the writing of any sector. */
        void force() throws IOException;
    }
}
