package dev.earshot.benchmarks.log;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A baseline that runs no log, and does only the work that any log has to do. When the driver waits, its own thread
 * takes all commands in flight as one batch: it copies them to each follower, writes them to a majority's files, syncs
 * those, and applies them at each member. There is no protocol, no checksum, no acknowledgement and no change of
 * threads.
 */
final class BaselineCluster implements BenchmarkCluster {
    private static final int PIECE = 1 << 17;
    private static final int FILE = 64 << 20;

    private record Link(SocketChannel near, SocketChannel far) {}

    private final List<ChecksumStateMachine> machines;
    private final List<Link> links = new ArrayList<>();
    private final List<FileChannel> files = new ArrayList<>();
    private final List<byte[]> commands = new ArrayList<>();
    private final ByteBuffer out = ByteBuffer.allocateDirect(2 * PIECE);
    private final ByteBuffer in = ByteBuffer.allocateDirect(2 * PIECE);
    private Batch batch = new Batch();
    private long position;

    BaselineCluster(ClusterSetup setup, List<ChecksumStateMachine> machines, Path directory) throws IOException {
        this.machines = machines;
        for (int follower = 1; setup.tcp() && follower < setup.members(); follower++) {
            try (ServerSocketChannel server =
                    ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
                SocketChannel near = SocketChannel.open(server.getLocalAddress());
                near.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
                links.add(new Link(near, server.accept()));
            }
        }
        for (int voter = 0; setup.synced() && voter <= setup.members() / 2; voter++) {
            FileChannel file = FileChannel.open(directory.resolve("p" + voter), CREATE_NEW, WRITE);
            // in small writes, so that the page cache does not hold it in units larger than a batch
            while (file.position() < FILE) {
                file.write(out.clear().limit(4096));
            }
            file.force(true);
            files.add(file);
        }
        out.clear();
    }

    @Override
    public CompletableFuture<?> append(byte[] command) {
        commands.add(command);
        return batch;
    }

    private void commit() throws IOException {
        for (byte[] command : commands) {
            for (ChecksumStateMachine machine : links.isEmpty() ? machines : machines.subList(0, 1)) {
                machine.apply(command, 0, command.length);
            }
            if (!links.isEmpty() || !files.isEmpty()) {
                out.putInt(command.length).put(command);
            }
            if (out.position() >= PIECE) {
                pass();
            }
        }
        commands.clear();
        if (out.position() > 0) {
            pass();
        }
        for (FileChannel file : files) {
            file.force(false);
        }
    }

    private void pass() throws IOException {
        out.flip();
        for (int i = 0; i < links.size(); i++) {
            copy(links.get(i), machines.get(i + 1));
        }
        position = position + out.limit() > FILE ? 0 : position;
        for (FileChannel file : files) {
            for (out.rewind(); out.hasRemaining(); ) {
                file.write(out, position + out.position());
            }
        }
        position += out.limit();
        out.clear();
    }

    private void copy(Link link, ChecksumStateMachine machine) throws IOException {
        out.rewind();
        in.clear();
        while (in.position() < out.limit()) {
            if (out.hasRemaining()) {
                link.near().write(out);
            }
            link.far().read(in);
        }
        for (in.flip(); in.hasRemaining(); ) {
            byte[] command = new byte[in.getInt()];
            in.get(command);
            machine.apply(command, 0, command.length);
        }
    }

    private final class Batch extends CompletableFuture<Boolean> {
        @Override
        public Boolean get(long timeout, TimeUnit unit) {
            if (!isDone()) {
                try {
                    commit();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                complete(true);
                batch = new Batch();
            }
            return true;
        }
    }
}
