package dev.earshot.log.processes;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;

/** Forwards TCP connections on loopback. Each direction passes a {@link Valve}. */
final class Proxy implements Closeable {
    /** One direction between two members. While it is shut, bytes wait, as they do in a partition. */
    static final class Valve {
        private boolean isShut;

        synchronized void shut(boolean shut) {
            isShut = shut;
            notifyAll();
        }

        private synchronized void pass() throws InterruptedException {
            while (isShut) {
                wait();
            }
        }
    }

    private final ServerSocket server;
    private final Set<Socket> sockets = new HashSet<>();

    /**
     * Listens on this port, or on any for 0.
     *
     * @param target gives the port to forward to, or 0 while its member is down
     */
    Proxy(int port, IntSupplier target, Valve there, Valve back) throws IOException {
        server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        spawn(() -> {
            while (!server.isClosed()) {
                forward(target, there, back);
            }
        });
    }

    String address() {
        return FreePorts.address(server.getLocalPort());
    }

    private void forward(IntSupplier target, Valve there, Valve back) {
        Socket near = null;
        try {
            near = kept(server.accept());
            int port = target.getAsInt();
            if (port == 0) {
                drop(near);
                return;
            }
            Socket far = kept(new Socket(InetAddress.getLoopbackAddress(), port));
            pump(near, far, there);
            pump(far, near, back);
        } catch (IOException refusedOrClosed) {
            if (near != null) {
                drop(near);
            }
        }
    }

    private void pump(Socket from, Socket to, Valve valve) {
        spawn(() -> {
            byte[] buffer = new byte[1 << 14];
            try {
                to.setTcpNoDelay(true);
                for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                    valve.pass();
                    to.getOutputStream().write(buffer, 0, count);
                }
                valve.pass();
            } catch (IOException | InterruptedException ended) {
                // either end has gone
            } finally {
                drop(from);
                drop(to);
            }
        });
    }

    private static void spawn(Runnable work) {
        Thread thread = new Thread(work, "proxy");
        thread.setDaemon(true);
        thread.start();
    }

    private synchronized Socket kept(Socket socket) {
        sockets.add(socket);
        return socket;
    }

    private synchronized void drop(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // nothing is left to release
        }
    }

    @Override
    public synchronized void close() throws IOException {
        server.close();
        List.copyOf(sockets).forEach(this::drop);
    }
}
