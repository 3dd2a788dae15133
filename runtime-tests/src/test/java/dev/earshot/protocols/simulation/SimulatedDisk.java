package dev.earshot.protocols.simulation;

import dev.earshot.protocols.simulation.Coverage.Path;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.storage.StorageVolume;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;

/**
 * A disk that writes blocks of 4 KiB. An interrupted write leaves each of its sectors old or new, and may garble any part
 * of one block that it touches, also outside the written range. Replacing the file is atomic.
 */
final class SimulatedDisk implements Disk {
    private static final int PAGE = 4096;
    private static final int SECTORS = PAGE / SECTOR;

    /** Ends a member in the middle of a write. No member catches an error. */
    static final class PowerCut extends Error {
        private static final long serialVersionUID = 1L;

        PowerCut() {
            super("the power fails", null, false, false);
        }
    }

    /** The content of a file: bytes written over an earlier content. Nobody changes an array that was written. */
    static final class Image {
        private final Image before;
        private final int offset;
        private final byte[] written;
        final int size;

        private Image(Image before, int offset, byte[] written, int size) {
            this.before = before;
            this.offset = offset;
            this.written = written;
            this.size = size;
        }

        static Image of(byte[] bytes, int size) {
            return new Image(null, 0, bytes, size);
        }

        Image with(int at, byte[] bytes) {
            return new Image(this, at, bytes, size);
        }

        byte[] bytes() {
            if (before == null) {
                return Arrays.copyOf(written, size);
            }
            byte[] all = before.bytes();
            System.arraycopy(written, 0, all, offset, written.length);
            return all;
        }
    }

    /** The files of a member's folder. */
    record Copy(Image journal, Map<String, byte[]> others) {}

    private final World world;
    private final SimulatedFolder folder;
    private final Runnable synced;
    /** Null while there is no file. */
    private Image durable;
    /** What a read shows. After a failed sync that is more than what is durable. */
    private Image cached;

    private int lastWrite;
    private Fault coming;
    private Fault comingInFolder;
    private int writesBefore;
    private long fullUntil;
    private boolean failed;
    private boolean acceptsLoss;

    /** @param synced runs after each write that succeeds */
    SimulatedDisk(World world, Runnable synced) {
        this.world = world;
        this.synced = synced;
        this.folder = new SimulatedFolder(world, this);
    }

    /** Lets a power cut or a failed sync hit the write after so many others. */
    void arm(Fault fault, int writes) {
        coming = fault;
        writesBefore = writes;
    }

    /** Lets it hit the next sync of another file of the folder. */
    void armFolder(Fault fault) {
        comingInFolder = fault;
    }

    Fault nextFaultInFolder() {
        Fault fault = comingInFolder == null ? nextFault() : comingInFolder;
        comingInFolder = null;
        return fault;
    }

    void fillUntil(long time) {
        fullUntil = time;
    }

    void repair() {
        coming = null;
        comingInFolder = null;
        fullUntil = 0;
    }

    void dropCache() {
        cached = durable;
        folder.dropCache();
    }

    Copy copy() {
        return new Copy(cached, folder.files());
    }

    void copyFrom(Copy copy) {
        load(copy.journal());
        folder.copyFrom(copy.others());
    }

    void acceptLoss() {
        acceptsLoss = true;
    }

    @Override
    public boolean acceptsLoss() {
        return acceptsLoss;
    }

    @Override
    public Optional<StorageVolume> folder() {
        return world.deployment.keepsAll() ? Optional.of(folder) : Optional.empty();
    }

    /** Whether it has reported an error since the last call. */
    boolean takeFailure() {
        boolean before = failed;
        failed = false;
        return before;
    }

    Image image() {
        return durable;
    }

    /** Puts this file in place; null removes the whole folder. */
    void load(Image image) {
        durable = image;
        cached = image;
        if (image == null) {
            acceptsLoss = false;
            folder.copyFrom(Map.of());
        }
    }

    boolean hasFile() {
        return cached != null;
    }

    /** Damages the file at rest, and says how. */
    String damage() {
        int at = world.dice.below(world.dice.oneIn(4) ? durable.size : Math.min(durable.size, lastWrite + PAGE));
        int block = at / PAGE * PAGE;
        switch (world.dice.below(6)) {
            case 0 -> {
                load(Image.of(durable.bytes(), world.dice.oneIn(2) ? at : block));
                return "the file is cut to " + durable.size + " bytes";
            }
            case 1 -> {
                load(durable.with(at / SECTOR * SECTOR, new byte[SECTOR]));
                return "sector " + at / SECTOR + " is zeroed";
            }
            case 2 -> {
                load(durable.with(block, new byte[durable.size - block]));
                return "the file is zeroed from byte " + block;
            }
            default -> {
                // most records are short, so a uniform offset would mostly hit padding
                int hit = world.dice.oneIn(2) ? at : block + at % 64;
                load(durable.with(hit, new byte[] {(byte) (durable.bytes()[hit] ^ (1 << world.dice.below(8)))}));
                return "a bit of byte " + hit + " flips";
            }
        }
    }

    @Override
    public Optional<byte[]> read() {
        if (cached != durable) {
            world.count(Path.READ_OF_UNSYNCED_DATA);
        }
        return Optional.ofNullable(cached).map(Image::bytes);
    }

    @Override
    public void write(int offset, byte[] bytes) throws IOException {
        world.transcript.digest(bytes);
        if (bytes.length > PAGE) {
            world.count(Path.WRITE_OF_SEVERAL_BLOCKS);
        }
        lastWrite = offset;
        Image whole = cached.with(offset, bytes);
        Fault fault = nextFault();
        if (fault != null) {
            durable = interrupted(offset, bytes);
            throw failure(fault, whole);
        }
        durable = durable == cached ? whole : durable.with(offset, bytes);
        cached = whole;
        synced.run();
    }

    private Image interrupted(int offset, byte[] bytes) {
        if (world.dice.oneIn(4)) {
            world.count(Path.LOST_WRITE);
            return durable;
        }
        if (world.dice.oneIn(3)) {
            world.count(Path.UNACKNOWLEDGED_WRITE);
            return durable.with(offset, bytes);
        }
        world.count(Path.TORN_WRITE);
        Image torn = durable;
        int arrives = world.dice.among(20, 50, 90);
        for (int at = 0; at < bytes.length; at += SECTOR) {
            if (world.dice.percent(arrives)) {
                torn = torn.with(offset + at, Arrays.copyOfRange(bytes, at, at + SECTOR));
            }
        }
        return world.dice.oneIn(2) ? garbled(torn, (offset + world.dice.below(bytes.length)) / PAGE * PAGE) : torn;
    }

    private Image garbled(Image image, int block) {
        world.count(Path.GARBLED_WRITE);
        int from = world.dice.oneIn(2) ? world.dice.below(PAGE) : world.dice.below(SECTORS) * SECTOR;
        byte[] garbage = new byte[(int) world.dice.spread(1, PAGE - from)];
        world.dice.split().nextBytes(garbage);
        return image.with(block + from, garbage);
    }

    @Override
    public void replace(byte[] bytes, int size) throws IOException {
        world.transcript.digest(bytes);
        Image whole = Image.of(bytes, size);
        Fault fault = nextFault();
        if (fault != null) {
            world.count(Path.INTERRUPTED_CHECKPOINT);
            durable = fault != Fault.FULL_DISK && world.dice.oneIn(2) ? whole : durable;
            throw failure(fault, fault == Fault.FULL_DISK ? cached : whole);
        }
        world.count(Path.CHECKPOINT);
        lastWrite = 0;
        load(whole);
        synced.run();
    }

    private Fault nextFault() {
        if (world.agenda.now() < fullUntil) {
            return Fault.FULL_DISK;
        }
        if (coming == null || writesBefore-- > 0) {
            return null;
        }
        Fault fault = coming;
        coming = null;
        return fault;
    }

    /** The failure of a write of another file. */
    IOException failure(Fault fault) {
        return failure(fault, cached);
    }

    private IOException failure(Fault fault, Image intended) {
        world.coverage.count(fault);
        if (fault == Fault.POWER_CUT) {
            dropCache();
            throw new PowerCut();
        }
        cached = world.dice.oneIn(3) ? durable : intended;
        failed = true;
        return new IOException(fault == Fault.FULL_DISK ? "No space left on device" : "Input/output error");
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return "on the simulated disk";
    }
}
