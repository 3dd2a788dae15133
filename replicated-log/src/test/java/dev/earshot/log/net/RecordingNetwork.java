package dev.earshot.log.net;

import dev.earshot.log.message.LogFrame;
import dev.earshot.log.replica.Replica;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.runtime.tls.Tls;
import io.netty.channel.EventLoop;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A network on a free port of loopback, without logs, that records what it is told. */
final class RecordingNetwork implements MemberNetwork.Listener {
    static final LogFrame HEARTBEAT = new LogFrame(0, 0, false, List.of(), 0, null);

    /** A frame that is no heartbeat. */
    record Arrival(String from, LogFrame frame) {}

    final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();
    final BlockingQueue<String> connected = new LinkedBlockingQueue<>();
    final BlockingQueue<String> notices = new LinkedBlockingQueue<>();
    final int port;
    final String address;

    private final EventLoop loop;
    private final MemberNetwork network;

    RecordingNetwork(
            EventLoop loop,
            String group,
            String name,
            Duration timeout,
            SlotProtocol protocol,
            Function<NoticeThrottle, Optional<Tls>> tls) {
        this.loop = loop;
        ServerSocketChannel socket = MemberNetwork.listen("127.0.0.1", 0);
        port = socket.socket().getLocalPort();
        address = "127.0.0.1:" + port;
        NoticeThrottle once = new NoticeThrottle(notices::add);
        network = new MemberNetwork(
                loop,
                socket,
                new ConnectionSettings(group, name, address, tls.apply(once), timeout.toNanos(), once),
                protocol,
                this);
        run(MemberNetwork::start);
    }

    /** The next element; only a test that fails waits as long as this may. */
    static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(5, TimeUnit.MINUTES), "nothing came");
    }

    void run(Consumer<MemberNetwork> action) {
        loop.submit(() -> action.accept(network)).syncUninterruptibly();
    }

    /** Sends heartbeats, as a host does, until the future is cancelled. */
    Future<?> beat(String to) {
        return loop.scheduleWithFixedDelay(() -> network.send(to, HEARTBEAT), 0, 10, TimeUnit.MILLISECONDS);
    }

    @Override
    public void receive(String from, LogFrame frame) {
        if (!frame.equals(HEARTBEAT)) {
            arrivals.add(new Arrival(from, frame));
        }
    }

    @Override
    public void reconnected(String peer) {
        connected.add(peer);
    }

    @Override
    public void wake() {}

    @Override
    public @Nullable Replica replica(String log) {
        return null;
    }

    @Override
    public byte[] query(String log, byte[] query) {
        throw new AssertionError("there is no log");
    }
}
