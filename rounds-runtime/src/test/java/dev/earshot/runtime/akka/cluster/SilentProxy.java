package dev.earshot.runtime.akka.cluster;

import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Daemons;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Forwards a port of one loopback address to another. A connection that was cut stays open and swallows everything for
 * ever, as one in TCP's backoff does for minutes.
 */
final class SilentProxy implements AutoCloseable {
    static final class Pipe {
        private final Socket near;
        private final Socket far = new Socket();
        private volatile boolean cut;
        private volatile boolean abandoned;
        /** Without TLS, Artery's fifth byte: 1 for the control stream, and 2 for the message stream. */
        volatile int stream;

        private Pipe(Socket near) {
            this.near = near;
        }
    }

    private final ServerSocket server;
    private final String target;
    private final List<Pipe> pipes = new CopyOnWriteArrayList<>();
    private boolean cut;

    /** What each new connection waits before it forwards. */
    volatile long delayMillis;

    /** What is added each time that bytes are forwarded, in either direction. */
    volatile long latencyMillis;

    volatile int bytesPerSecond = Integer.MAX_VALUE;

    SilentProxy(String address, int port, String target) throws IOException {
        this.server = new ServerSocket(port, 128, InetAddress.getByName(address));
        this.target = target;
        Daemons.start("proxy", this::accept);
    }

    /** Cuts all connections, and new ones until {@link #restore}. */
    synchronized void cut() {
        cut = true;
        cut(pipe -> true);
    }

    void cut(Predicate<Pipe> which) {
        pipes.stream().filter(which).forEach(pipe -> pipe.cut = true);
    }

    synchronized void restore() {
        cut = false;
    }

    int accepted() {
        return pipes.size();
    }

    /** The connections that the connecting side has not closed. */
    long held() {
        return pipes.stream().filter(pipe -> !pipe.abandoned).count();
    }

    private void accept() {
        try {
            while (true) {
                Pipe pipe = new Pipe(server.accept());
                synchronized (this) {
                    pipe.cut = cut;
                    pipes.add(pipe);
                }
                Daemons.start("proxy", () -> serve(pipe));
            }
        } catch (IOException closed) {
            Connection.drop(server);
        }
    }

    private void serve(Pipe pipe) {
        try {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(delayMillis));
            if (!pipe.cut) {
                pipe.far.connect(new InetSocketAddress(target, server.getLocalPort()));
                Daemons.start("proxy", () -> copy(pipe, pipe.far, pipe.near));
            }
            copy(pipe, pipe.near, pipe.far);
        } catch (IOException refused) {
            Connection.drop(pipe.near);
        }
        pipe.abandoned = true;
    }

    private void copy(Pipe pipe, Socket from, Socket to) {
        byte[] bytes = new byte[8192];
        try {
            long seen = 0;
            for (int length; (length = from.getInputStream().read(bytes)) >= 0; seen += length) {
                if (seen <= 4 && seen + length > 4) {
                    pipe.stream = bytes[(int) (4 - seen)];
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(latencyMillis)
                        + TimeUnit.SECONDS.toNanos(length) / bytesPerSecond);
                if (!pipe.cut) {
                    to.getOutputStream().write(bytes, 0, length);
                }
                // a reset discards what the sender's kernel holds, which on loopback is here already
                if (bytesPerSecond < Integer.MAX_VALUE) {
                    from.sendUrgentData(0);
                }
            }
        } catch (IOException reset) {
            Connection.drop(from);
        }
        if (!pipe.cut) {
            Connection.drop(to);
        }
    }

    @Override
    public void close() {
        Connection.drop(server);
        for (Pipe pipe : pipes) {
            Connection.drop(pipe.near);
            Connection.drop(pipe.far);
        }
    }
}
