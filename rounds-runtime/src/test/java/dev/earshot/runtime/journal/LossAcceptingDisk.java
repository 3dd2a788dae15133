package dev.earshot.runtime.journal;

import java.io.IOException;
import java.util.Optional;

/** A disk whose operator accepts each loss of a journal. */
public record LossAcceptingDisk(Disk disk) implements Disk {
    @Override
    public Optional<byte[]> read() throws IOException {
        return disk.read();
    }

    @Override
    public void write(int offset, byte[] sectors) throws IOException {
        disk.write(offset, sectors);
    }

    @Override
    public void replace(byte[] sectors, int size) throws IOException {
        disk.replace(sectors, size);
    }

    @Override
    public boolean acceptsLoss() {
        return true;
    }

    @Override
    public void close() {
        disk.close();
    }

    @Override
    public String toString() {
        return disk.toString();
    }
}
