package dev.earshot.runtime.journal;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A disk in memory whose operations wait between {@link #hang} and {@link #resume}. */
public final class HangingDisk implements Disk {
    private final MemoryDisk memory = new MemoryDisk();
    private volatile CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);

    public void hang() {
        resumed = new CompletableFuture<>();
    }

    public void resume() {
        resumed.complete(null);
    }

    @Override
    public Optional<byte[]> read() {
        resumed.join();
        return memory.read();
    }

    @Override
    public void write(int offset, byte[] sectors) throws IOException {
        resumed.join();
        memory.write(offset, sectors);
    }

    @Override
    public void replace(byte[] sectors, int size) throws IOException {
        resumed.join();
        memory.replace(sectors, size);
    }

    @Override
    public void close() {}
}
