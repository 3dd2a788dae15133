package dev.earshot.log.store;

import dev.earshot.runtime.storage.StorageVolume;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A volume in memory with a page cache, and the faults of a disk. The seed decides all. One thread uses it.
 *
 * <p>After {@link #crash} or {@link #kill} it refuses all until the next {@link #lock}. Close the old store then, which
 * changes nothing and disarms its tasks and drafts, and open a new one on the same object.
 */
public final class SimulatedVolume implements StorageVolume {
    private static final int SECTOR = 512;
    private static final int PAGE = 4096;
    private static final long NEVER = Long.MAX_VALUE;

    private final SplittableRandom random;
    private final TreeMap<String, Inode> names = new TreeMap<>();
    private final TreeMap<String, Inode> durableNames = new TreeMap<>();
    private final List<Consumer<Map<String, Inode>>> unsyncedNames = new ArrayList<>();
    private long place;
    private boolean locked;
    private int life;
    private long operations;
    private long failsAt = NEVER;
    private boolean failsOnce;
    private long capacity = NEVER;
    private long written;
    private long growingForces;

    private static final class Inode {
        final BitSet dirty = new BitSet();
        byte[] cache = new byte[0];
        byte[] medium = new byte[0];
        int size;
        int durableSize;

        void writeBack(int sector) {
            System.arraycopy(cache, sector * SECTOR, medium, sector * SECTOR, SECTOR);
        }

        void force() {
            dirty.stream().forEach(this::writeBack);
            dirty.clear();
            durableSize = size;
        }
    }

    public SimulatedVolume(long seed) {
        random = new SplittableRandom(seed);
        place = seed;
    }

    /** The files as they are read now: in an image of the whole disk, or else copied one by one. */
    public SimulatedVolume copy(boolean isImage) {
        SimulatedVolume copy = new SimulatedVolume(random.nextLong());
        copy.place = isImage ? place : copy.place;
        names.forEach((name, inode) -> {
            Inode twin = new Inode();
            twin.cache = inode.cache.clone();
            twin.medium = inode.cache.clone();
            twin.size = inode.size;
            twin.durableSize = inode.size;
            copy.names.put(name, twin);
        });
        copy.durableNames.putAll(copy.names);
        return copy;
    }

    /** Deletes a file, cuts it off, or flips a bit that a checksum covers. */
    public void damage(String name) {
        Inode inode = inode(name);
        inode.force();
        int offset = random.nextInt(name.startsWith("segment") ? WalBlock.HEAD : inode.size);
        switch (random.nextInt(4)) {
            case 0 -> {
                names.remove(name);
                durableNames.remove(name);
            }
            case 1 -> {
                inode.size = offset;
                inode.durableSize = offset;
                Arrays.fill(inode.cache, offset, inode.cache.length, (byte) 0);
                Arrays.fill(inode.medium, offset, inode.medium.length, (byte) 0);
            }
            default -> {
                inode.cache[offset] ^= (byte) (1 << random.nextInt(8));
                inode.medium[offset] = inode.cache[offset];
            }
        }
    }

    @Override
    public long place() {
        return place;
    }

    /** The process dies, and the page cache stays. */
    public void kill() {
        locked = false;
        life++;
    }

    /**
     * The power fails. Any of the unsynced changes of the folder persist, and any of the unsynced sectors; a sector may
     * be garbled, and so may the others of its page.
     */
    public void crash() {
        kill();
        double share = share();
        unsyncedNames.stream().filter(any -> random.nextDouble() < share).forEach(kept -> kept.accept(durableNames));
        unsyncedNames.clear();
        names.clear();
        names.putAll(durableNames);
        for (Inode inode : names.values()) {
            writeBackSome(inode);
            int grown = inode.size - inode.durableSize;
            inode.size = inode.durableSize + (random.nextBoolean() ? grown : random.nextInt(grown + 1));
            inode.durableSize = inode.size;
            Arrays.fill(inode.medium, inode.size, inode.medium.length, (byte) 0);
            System.arraycopy(inode.medium, 0, inode.cache, 0, inode.cache.length);
        }
    }

    private double share() {
        return new double[] {0, 0.5, 0.95, 1}[random.nextInt(4)];
    }

    private void writeBackSome(Inode inode) {
        double share = share();
        int[] dirty = inode.dirty.stream().toArray();
        Arrays.stream(dirty).filter(any -> random.nextDouble() < share).forEach(inode::writeBack);
        if (dirty.length > 0 && random.nextInt(4) == 0) {
            int page = dirty[random.nextInt(dirty.length)] * SECTOR / PAGE * PAGE;
            int from = random.nextBoolean() ? 0 : random.nextInt(PAGE);
            for (int at = from; at < Math.min(PAGE, from + SECTOR); at++) {
                inode.medium[page + at] = (byte) random.nextInt();
            }
        }
        inode.dirty.clear();
    }

    /**
     * After this many further changes (writes, syncs, changes of the folder) all fail, until {@link #heal}. A failing
     * write may be partly done. A failing force marks its sectors clean, as Linux does, whether they are written or not.
     */
    public void failAfter(int changes) {
        failsAt = operations + changes;
        failsOnce = false;
    }

    /** Like {@link #failAfter}, but only one change fails. */
    public void failOnceAfter(int changes) {
        failAfter(changes);
        failsOnce = true;
    }

    /** Files cannot grow beyond this many bytes in all, until {@link #heal}. */
    public void capacity(long bytes) {
        capacity = bytes;
    }

    /** Ends failures and the lack of room. */
    public void heal() {
        failsAt = NEVER;
        capacity = NEVER;
    }

    /**
     * Decay: flips a random bit, half of the time of a byte that is not 0, and returns the file's name, or "" if all are
     * empty. Decay is slower than the page cache, so all is written back first. Call it while the store is open and
     * sound, or after it was closed: damage to the very last block before a power failure passes for a torn write.
     */
    public String flipBit() {
        names.values().forEach(Inode::force);
        List<String> files = new ArrayList<>(names.keySet());
        files.removeIf(name -> inode(name).size == 0);
        if (files.isEmpty()) {
            return "";
        }
        String name = files.get(random.nextInt(files.size()));
        Inode inode = inode(name);
        int offset = random.nextInt(inode.size);
        for (int tries = random.nextBoolean() ? 1000 : 0; tries > 0 && inode.cache[offset] == 0; tries--) {
            offset = random.nextInt(inode.size);
        }
        inode.cache[offset] ^= (byte) (1 << random.nextInt(8));
        inode.medium[offset] = inode.cache[offset];
        return name;
    }

    /** The bytes of all files. */
    public long used() {
        return names.values().stream().mapToLong(inode -> inode.size).sum();
    }

    /** The bytes of all writes so far. */
    public long written() {
        return written;
    }

    /** The changes that were tried so far. */
    public long operations() {
        return operations;
    }

    /** How many forces had to make a new size durable. */
    public long growingForces() {
        return growingForces;
    }

    private Inode inode(String name) {
        return Objects.requireNonNull(names.get(name), name);
    }

    private void check(int lifeOfCaller) throws IOException {
        if (!locked || lifeOfCaller != life) {
            throw new IOException("the process is dead");
        }
    }

    private boolean fails(int lifeOfCaller) throws IOException {
        check(lifeOfCaller);
        long operation = operations++;
        return failsOnce ? operation == failsAt : operation >= failsAt;
    }

    private static IOException failure() {
        return new IOException("Input/output error");
    }

    private void change(Consumer<Map<String, Inode>> change) throws IOException {
        if (fails(life)) {
            throw failure();
        }
        change.accept(names);
        unsyncedNames.add(change);
    }

    @Override
    public boolean lock() {
        boolean wasFree = !locked;
        locked = true;
        return wasFree;
    }

    @Override
    public List<String> list() {
        return List.copyOf(names.keySet());
    }

    @Override
    public File create(String name) throws IOException {
        if (names.containsKey(name)) {
            throw new FileAlreadyExistsException(name);
        }
        Inode inode = new Inode();
        change(folder -> folder.put(name, inode));
        return new Handle(inode);
    }

    @Override
    public File open(String name) throws IOException {
        return new Handle(existing(name));
    }

    private Inode existing(String name) throws IOException {
        check(life);
        Inode inode = names.get(name);
        if (inode == null) {
            throw new NoSuchFileException(name);
        }
        return inode;
    }

    @Override
    public void rename(String from, String to) throws IOException {
        Inode inode = existing(from);
        change(folder -> {
            folder.values().remove(inode);
            folder.put(to, inode);
        });
    }

    @Override
    public void delete(String name) throws IOException {
        if (names.containsKey(name)) {
            change(folder -> folder.remove(name));
        }
    }

    @Override
    public void sync() throws IOException {
        if (fails(life)) {
            throw failure();
        }
        unsyncedNames.clear();
        durableNames.clear();
        durableNames.putAll(names);
    }

    @Override
    public void close() {
        kill();
    }

    @Override
    public String toString() {
        return "(simulated)";
    }

    private final class Handle implements File {
        private final Inode inode;
        private int born = life;

        Handle(Inode inode) {
            this.inode = inode;
        }

        @Override
        public long size() throws IOException {
            check(born);
            return inode.size;
        }

        @Override
        public void read(long position, ByteBuffer into) throws IOException {
            if (position + into.remaining() > size()) {
                throw new EOFException("a file ends at offset " + inode.size);
            }
            into.put(inode.cache, (int) position, into.remaining());
        }

        @Override
        public void write(long position, ByteBuffer bytes) throws IOException {
            boolean fails = fails(born);
            long growth = position + bytes.remaining() - inode.size;
            boolean isFull = capacity != NEVER && growth > 0 && used() + growth > capacity;
            int from = (int) position;
            int length = isFull ? Math.max(0, inode.size - from) : bytes.remaining();
            int to = from + (fails ? random.nextInt(length + 1) : length);
            if (to > inode.cache.length) {
                inode.cache = Arrays.copyOf(inode.cache, Math.max(2 * inode.cache.length, (to + PAGE - 1) & -PAGE));
                inode.medium = Arrays.copyOf(inode.medium, inode.cache.length);
            }
            if (to > from) {
                bytes.get(inode.cache, from, to - from);
                inode.dirty.set(from / SECTOR, (to + SECTOR - 1) / SECTOR);
                inode.size = Math.max(inode.size, to);
                written += to - from;
            }
            if (fails || isFull) {
                throw fails ? failure() : new IOException("No space left on device");
            }
        }

        @Override
        public void truncate(long size) {
            throw new UnsupportedOperationException("the log cuts no file");
        }

        @Override
        public void force() throws IOException {
            if (fails(born)) {
                writeBackSome(inode);
                throw failure();
            }
            growingForces += inode.size == inode.durableSize ? 0 : 1;
            inode.force();
        }

        @Override
        public void close() {
            born = -1;
        }
    }
}
