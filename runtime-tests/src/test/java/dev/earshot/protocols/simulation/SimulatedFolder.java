package dev.earshot.protocols.simulation;

import dev.earshot.protocols.simulation.Coverage.Path;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The other files beside a simulated journal. Nothing is durable before its sync. An interrupted sync leaves each sector
 * old or new, and may garble one changed block.
 */
final class SimulatedFolder implements StorageVolume {
    private static final int SECTOR = 512;
    private static final int BLOCK = 4096;

    private final World world;
    private final SimulatedDisk disk;

    /** Nobody changes an array in these. */
    private final Map<String, byte[]> cached = new TreeMap<>();

    private final Map<String, byte[]> durable = new TreeMap<>();
    private final Set<String> durableNames = new HashSet<>();
    private long place = 1;

    SimulatedFolder(World world, SimulatedDisk disk) {
        this.world = world;
        this.disk = disk;
    }

    Map<String, byte[]> files() {
        return Map.copyOf(cached);
    }

    /** Replaces the folder by a copy that has these files. */
    void copyFrom(Map<String, byte[]> files) {
        cached.clear();
        cached.putAll(files);
        durable.clear();
        durable.putAll(files);
        durableNames.clear();
        durableNames.addAll(files.keySet());
        place++;
    }

    void dropCache() {
        cached.clear();
        durableNames.forEach(name -> cached.put(name, durable.getOrDefault(name, new byte[0])));
        durable.keySet().retainAll(durableNames);
    }

    @Override
    public long place() {
        return place;
    }

    @Override
    public boolean lock() {
        return true;
    }

    @Override
    public List<String> list() {
        return List.copyOf(cached.keySet());
    }

    @Override
    public File create(String name) {
        cached.put(name, new byte[0]);
        return new Handle(name);
    }

    @Override
    public File open(String name) throws IOException {
        if (!cached.containsKey(name)) {
            throw new NoSuchFileException(name);
        }
        return new Handle(name);
    }

    @Override
    public void rename(String from, String to) {
        throw new UnsupportedOperationException("only the journal is renamed");
    }

    @Override
    public void delete(String name) {
        cached.remove(name);
    }

    @Override
    public void sync() {
        durableNames.clear();
        durableNames.addAll(cached.keySet());
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return "folder";
    }

    private byte[] torn(byte[] old, byte[] intended) {
        byte[] torn = Arrays.copyOf(old, world.dice.oneIn(2) ? old.length : intended.length);
        byte[] before = Arrays.copyOf(old, intended.length);
        boolean garbles = world.dice.oneIn(2);
        for (int at = 0; at < Math.min(torn.length, intended.length); at += SECTOR) {
            if (Arrays.equals(before, at, at + SECTOR, intended, at, at + SECTOR) || world.dice.oneIn(2)) {
                continue;
            }
            System.arraycopy(intended, at, torn, at, SECTOR);
            if (garbles) {
                garbles = false;
                Arrays.fill(torn, at / BLOCK * BLOCK, at + SECTOR, (byte) world.dice.below(256));
            }
        }
        return torn;
    }

    private final class Handle implements File {
        private final String name;

        Handle(String name) {
            this.name = name;
        }

        @Override
        public long size() {
            return cached.get(name).length;
        }

        @Override
        public void read(long position, ByteBuffer into) {
            world.count(Path.READ_OF_ARCHIVE);
            into.put(cached.get(name), (int) position, into.remaining());
        }

        @Override
        public void write(long position, ByteBuffer bytes) {
            byte[] after = Arrays.copyOf(cached.get(name), (int) Math.max(size(), position + bytes.remaining()));
            bytes.get(after, (int) position, bytes.remaining());
            cached.put(name, after);
        }

        @Override
        public void truncate(long size) {
            cached.put(name, Arrays.copyOf(cached.get(name), (int) Math.min(size, size())));
        }

        @Override
        public void force() throws IOException {
            Fault fault = disk.nextFaultInFolder();
            if (fault != null) {
                world.count(Path.INTERRUPTED_ARCHIVE);
                durable.put(name, torn(durable.getOrDefault(name, new byte[0]), cached.get(name)));
                throw disk.failure(fault);
            }
            durable.put(name, cached.get(name));
        }

        @Override
        public void close() {}
    }
}
