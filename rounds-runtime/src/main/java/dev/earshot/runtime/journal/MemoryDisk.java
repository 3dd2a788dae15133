package dev.earshot.runtime.journal;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The twin of a disk for simulations. It can fail in the middle of a write, and its bits can be flipped. */
public final class MemoryDisk implements Disk {
    private byte[] content;
    private int writes;
    private int failing = -1;
    private BooleanSupplier arrives;

    /**
     * Lets a later write fail.
     *
     * @param after how many succeed before it
     * @param sectorArrives asked for each sector of that write, or once if it replaces the file
     */
    public void fail(int after, BooleanSupplier sectorArrives) {
        failing = writes + after;
        arrives = sectorArrives;
    }

    /** How many writes have begun. */
    public int writes() {
        return writes;
    }

    /** Flips the bit with this number, counted from the start of the file. */
    public void flip(int bit) {
        content[bit / 8] ^= (byte) (1 << bit % 8);
    }

    @Override
    public Optional<byte[]> read() {
        return Optional.ofNullable(content).map(byte[]::clone);
    }

    @Override
    public void write(int offset, byte[] sectors) throws IOException {
        for (int at = 0; at < sectors.length; at += SECTOR) {
            if (writes != failing || arrives.getAsBoolean()) {
                System.arraycopy(sectors, at, content, offset + at, SECTOR);
            }
        }
        end();
    }

    @Override
    public void replace(byte[] sectors, int size) throws IOException {
        if (writes != failing || arrives.getAsBoolean()) {
            content = Arrays.copyOf(sectors, size);
        }
        end();
    }

    private void end() throws IOException {
        if (writes++ == failing) {
            throw new IOException("the power failed");
        }
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return "in memory";
    }
}
