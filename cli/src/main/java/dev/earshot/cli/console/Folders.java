package dev.earshot.cli.console;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The folders that one command has exclusive use of. A folder is locked by a file in it, which is removed with the
 * lock. The system releases the lock of a process that dies; the file then stays, but blocks nobody.
 */
public final class Folders implements AutoCloseable {
    private static final String FILE = ".earshot.lock";

    private final List<Held> locks = new ArrayList<>();

    /**
     * A file that is locked, and the same file as others find it. Both stay open: as soon as a process closes one of
     * them, POSIX takes the lock from it.
     */
    private record Held(Path file, FileChannel channel, FileChannel found) {
        void letGo() throws IOException {
            found.close();
            channel.close();
        }
    }

    /**
     * Makes the folder, if there is none, and keeps others from using it.
     *
     * @param option with which the operator named it, for messages
     * @throws InputException if it cannot be written to, or another command is using it
     */
    public void take(Console console, Path folder, String option) {
        Path place = console.resolve(folder);
        try {
            Files.createDirectories(place);
            String sign = ProcessHandle.current().pid() + " " + console.clock().getAsLong() + "\n";
            Optional<Held> held = Optional.empty();
            while (held.isEmpty()) {
                FileChannel channel = open(place.resolve(FILE));
                if (!isAlone(channel)) {
                    channel.close();
                    throw new InputException("another earshot command is writing to '" + folder
                            + "'; wait for it to end, or name another folder with " + option);
                }
                held = signed(place.resolve(FILE), channel, sign.getBytes(StandardCharsets.US_ASCII));
            }
            locks.add(held.get());
        } catch (IOException e) {
            throw Recordings.unwritable("output", folder, e, option);
        }
    }

    /**
     * Waits until no other process has the folder, however that process ends.
     *
     * @throws IOException if the file system has no locks
     */
    public static void awaitRelease(Path folder) throws IOException {
        try (FileChannel channel = FileChannel.open(folder.resolve(FILE), StandardOpenOption.READ)) {
            channel.lock(0, Long.MAX_VALUE, true).release();
        } catch (NoSuchFileException e) {
            // it was removed with the lock
        }
    }

    private static FileChannel open(Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    private static boolean isAlone(FileChannel channel) {
        try {
            return Optional.<FileLock>ofNullable(channel.tryLock()).isPresent();
        } catch (OverlappingFileLockException e) {
            return false;
        } catch (IOException e) {
            // there are file systems without locks
            return true;
        }
    }

    /**
     * The lock, if the file that was locked is the one that others would open: what is written to the one is read from
     * the other. Whoever had the lock before may have removed the file since it was opened.
     */
    private static Optional<Held> signed(Path file, FileChannel channel, byte[] sign) throws IOException {
        channel.truncate(0).write(ByteBuffer.wrap(sign), 0);
        FileChannel found;
        try {
            found = FileChannel.open(file, StandardOpenOption.READ);
        } catch (NoSuchFileException e) {
            channel.close();
            return Optional.empty();
        }
        Held held = new Held(file, channel, found);
        if (isSigned(found, sign)) {
            return Optional.of(held);
        }
        held.letGo();
        return Optional.empty();
    }

    private static boolean isSigned(FileChannel found, byte[] sign) {
        ByteBuffer read = ByteBuffer.allocate(sign.length);
        try {
            return found.read(read, 0) == sign.length && Arrays.equals(read.array(), sign);
        } catch (IOException e) {
            // a file that is locked may not be readable, and cannot be removed then
            return true;
        }
    }

    /** Lets others use them. */
    @Override
    public void close() {
        for (Held lock : locks) {
            try {
                // as long as it is locked, it is this one's
                Files.deleteIfExists(lock.file());
                lock.letGo();
            } catch (IOException e) {
                // the system lets it go with the process
                continue;
            }
        }
        locks.clear();
    }
}
