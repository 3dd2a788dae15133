package dev.earshot.runtime.storage;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.nio.file.attribute.PosixFilePermission.OTHERS_READ;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A folder of the file system. Only the owner can read the folder and the files that it creates. */
final class FolderVolume implements StorageVolume {
    /** The folders that this JVM has locked: to open and close a lock file a second time would release its lock. */
    private static final Set<Path> LOCKED = ConcurrentHashMap.newKeySet();

    private static final long MIXER = 0x9E3779B97F4A7C15L;

    private final Path folder;
    private final boolean writes;
    private @Nullable Path locked;
    private @Nullable FileChannel lock;

    FolderVolume(Path folder, boolean writes) {
        this.writes = writes;
        this.folder = folder.toAbsolutePath().normalize();
    }

    @Override
    public synchronized boolean lock() throws IOException {
        create(folder, ownerOnly("rwx------"));
        Path real = folder.toRealPath();
        if (!LOCKED.add(real)) {
            return false;
        }
        locked = real;
        lock = FileChannel.open(folder.resolve("lock"), Set.of(CREATE, WRITE), ownerOnly("rw-------"));
        return lock.tryLock() != null;
    }

    /** A copy may be given the inodes that its original has freed, but most tools also split a hard link. */
    @Override
    public long place() {
        Path anchor = folder.resolve(".anchor");
        Path link = folder.resolve(".anchor-link");
        try {
            if (Files.notExists(anchor)) {
                Files.createFile(anchor, ownerOnly("rw-------"));
            }
            if (Files.notExists(link)) {
                Files.createLink(link, anchor);
            }
            long hash = 0;
            for (Path each : List.of(folder, anchor, link)) {
                hash = (hash + (Long) Files.getAttribute(each, "unix:ino")) * MIXER;
            }
            return hash;
        } catch (IOException | UnsupportedOperationException e) {
            return 0;
        }
    }

    @Override
    public long changedAt(String name) throws IOException {
        return revealsCopies()
                ? ((FileTime) Files.getAttribute(folder.resolve(name), "unix:ctime")).to(TimeUnit.NANOSECONDS)
                : 0;
    }

    @Override
    public long birthStamp(String name) throws IOException {
        // Without a time of birth, the JDK gives the time of modification. A new file cannot show that, but its folder
        // can.
        BasicFileAttributes sample = Files.readAttributes(folder, BasicFileAttributes.class);
        BasicFileAttributes file = Files.readAttributes(folder.resolve(name), BasicFileAttributes.class);
        long born = file.creationTime().to(TimeUnit.NANOSECONDS);
        return born <= 0 || sample.creationTime().equals(sample.lastModifiedTime())
                ? 0
                : (((born * MIXER) + file.lastModifiedTime().to(TimeUnit.NANOSECONDS)) * MIXER) + file.size();
    }

    /** Windows has a time of birth, but its tools copy that too. */
    @Override
    public boolean revealsCopies() {
        return folder.getFileSystem().supportedFileAttributeViews().contains("unix");
    }

    /** A parent may be shared with the members of other users, so it gets the usual rights. */
    private static void create(Path directory, FileAttribute<?>... rights) throws IOException {
        Path parent = directory.getParent();
        if (parent != null && !Files.isDirectory(directory)) {
            create(parent);
            Files.createDirectories(directory, rights);
            sync(parent);
        }
    }

    private FileAttribute<?>[] ownerOnly(String rights) {
        return isPosix(folder)
                ? new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(rights))}
                : new FileAttribute<?>[0];
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    @Override
    public List<String> list() throws IOException {
        if (Files.notExists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public File create(String name) throws IOException {
        return new Channel(
                FileChannel.open(folder.resolve(name), Set.of(CREATE_NEW, READ, WRITE), ownerOnly("rw-------")));
    }

    @Override
    public File open(String name) throws IOException {
        Path file = folder.resolve(name);
        if (writes && isPosix(file)) {
            keepToOwner(file);
        }
        return new Channel(FileChannel.open(file, writes ? Set.of(READ, WRITE) : Set.of(READ)));
    }

    /** A stored or copied file may be open to all. Only its owner can change that. */
    private static void keepToOwner(Path file) throws IOException {
        if (Files.getPosixFilePermissions(file).contains(OTHERS_READ)) {
            try {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            } catch (FileSystemException e) {
                // the file of another user is theirs to protect
            }
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Files.move(folder.resolve(from), folder.resolve(to), StandardCopyOption.ATOMIC_MOVE);
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(folder.resolve(name));
    }

    @Override
    public void sync() throws IOException {
        sync(folder);
    }

    private static void sync(Path directory) throws IOException {
        try (FileChannel names = FileChannel.open(directory, READ)) {
            uninterrupted(() -> names.force(true));
        } catch (AccessDeniedException e) {
            // Windows cannot open a directory
            if (isPosix(directory)) {
                throw e;
            }
        }
    }

    /** An interrupt that a state machine or a callback has left on this thread would close the channel. */
    private static void uninterrupted(Access action) throws IOException {
        boolean wasInterrupted = Thread.interrupted();
        try {
            action.run();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
        if (locked != null) {
            LOCKED.remove(locked);
            locked = null;
        }
    }

    @Override
    public String toString() {
        return folder.toString();
    }

    private record Channel(FileChannel channel) implements File {
        @Override
        public long size() throws IOException {
            long[] size = new long[1];
            uninterrupted(() -> size[0] = channel.size());
            return size[0];
        }

        @Override
        public void read(long position, ByteBuffer into) throws IOException {
            uninterrupted(() -> {
                for (long start = position - into.position(); into.hasRemaining(); ) {
                    if (channel.read(into, start + into.position()) < 0) {
                        throw new EOFException("a file ends at offset " + channel.size());
                    }
                }
            });
        }

        @Override
        public void write(long position, ByteBuffer bytes) throws IOException {
            uninterrupted(() -> {
                for (long start = position - bytes.position(); bytes.hasRemaining(); ) {
                    channel.write(bytes, start + bytes.position());
                }
            });
        }

        @Override
        public void truncate(long size) throws IOException {
            uninterrupted(() -> channel.truncate(size));
        }

        @Override
        public void force() throws IOException {
            uninterrupted(() -> channel.force(false));
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
